package io.raftwood.it.api;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.admin.LevelReport;
import io.raftwood.admin.SnapshotReport;
import io.raftwood.fixtures.Checkout;
import io.raftwood.json.Inline;
import io.raftwood.server.response.NodeLocation;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the schemas of the admin API's records into an OpenAPI document. Members, types and
 * what is required come from the records. Descriptions, enums and the formats of strings are
 * written by hand in the document, and stay.
 */
final class ResponseSchemas {
  private static final String SOURCES =
      "api-server/server/src/main/java/io/raftwood/server/response";
  private static final String PREFIX = "#/components/schemas/";
  private static final int WIDTH = 140;

  private static final Map<Type, String> TYPES =
      Map.of(
          String.class, "string",
          boolean.class, "boolean",
          Boolean.class, "boolean",
          int.class, "integer",
          Integer.class, "integer",
          long.class, "integer",
          Long.class, "integer",
          Double.class, "number");

  private final JSONObject document;
  private final JSONObject schemas;
  private final Map<String, Class<? extends Record>> records = new LinkedHashMap<>();
  private final List<String> undescribed = new ArrayList<>();

  /** Generates the schemas of all that is named a response, and of the records within. */
  ResponseSchemas(String text) throws IOException, ClassNotFoundException {
    document = JSON.parseObject(text);
    schemas = document.getJSONObject("components").getJSONObject("schemas");
    try (Stream<Path> files = Files.list(Checkout.path(SOURCES))) {
      for (String file : files.map(one -> one.getFileName().toString()).sorted().toList()) {
        if (file.endsWith("Response.java")) {
          String name = NodeLocation.class.getPackageName() + "." + file.replace(".java", "");
          reference(Class.forName(name), true);
        }
      }
    }
    // The store's own reports are sent as they are.
    reference(LevelReport.class, true);
    reference(SnapshotReport.class, true);
  }

  OpenApiDocument document() {
    return new OpenApiDocument(document);
  }

  /** The record to which {@code schema} refers, if it does. */
  Optional<Class<? extends Record>> record(JSONObject schema) {
    return Optional.ofNullable(schema.getString("$ref"))
        .map(reference -> records.get(reference.substring(PREFIX.length())));
  }

  /** The members that have no description, as {@code Schema.member}. */
  List<String> undescribed() {
    return undescribed;
  }

  /** The whole document. */
  String text() {
    return formatted("", "", document) + "\n";
  }

  private JSONObject reference(Class<?> record, boolean present) {
    String name = name(record);
    Class<?> known = records.putIfAbsent(name, record.asSubclass(Record.class));
    if (known == null) {
      schemas.put(
          name, object(record, present, (JSONObject) schemas.getOrDefault(name, new JSONObject())));
    } else if (known != record) {
      throw new IllegalStateException(record + " and " + known + " are both named " + name);
    }
    return JSONObject.of("$ref", PREFIX + name);
  }

  /** Generated clients have a class of each name, so a name never changes. */
  private static String name(Class<?> record) {
    String qualified = record.getName().substring(record.getPackageName().length() + 1);
    return record == NodeLocation.class ? "NodeIdentity" : qualified.replaceAll("Response|\\$", "");
  }

  /** Unless {@code present}, the record is an optional inlined one, and nothing is required. */
  private JSONObject object(Class<?> record, boolean present, JSONObject written) {
    OpenApiDocument api = document();
    List<JSONObject> writtenParts = api.all(written, "allOf");
    JSONObject writtenMembers =
        api.at(writtenParts.isEmpty() ? written : writtenParts.getLast(), "properties");
    List<JSONObject> parts = new ArrayList<>();
    List<String> required = new ArrayList<>();
    JSONObject members = new JSONObject();
    for (RecordComponent component : record.getRecordComponents()) {
      boolean always = component.getType() != Optional.class;
      Type type = always ? component.getGenericType() : element(component.getGenericType());
      String name = component.getName();
      if (component.isAnnotationPresent(Inline.class)) {
        parts.add(reference((Class<?>) type, always));
        continue;
      }
      JSONObject member =
          schema(type, (JSONObject) writtenMembers.getOrDefault(name, new JSONObject()));
      members.put(name, member);
      if (always && present) {
        required.add(name);
      }
      if (!member.containsKey("description")) {
        undescribed.add(name(record) + "." + name);
      }
    }
    JSONObject own = JSONObject.of("type", "object");
    JSONObject whole = parts.isEmpty() ? own : new JSONObject();
    keep(written, whole, "description");
    if (!required.isEmpty()) {
      own.put("required", required);
    }
    own.put("properties", members);
    if (!parts.isEmpty()) {
      parts.add(own);
      whole.put("allOf", parts);
    }
    return whole;
  }

  private JSONObject schema(Type type, JSONObject written) {
    JSONObject schema = new JSONObject();
    if (type instanceof ParameterizedType container && container.getRawType() == Optional.class) {
      // Only an item of a list is written as null.
      schema.putAll(schema(element(type), written));
      schema.put("type", List.of(schema.get("type"), "null"));
    } else if (type instanceof ParameterizedType container) {
      boolean isList = container.getRawType() == List.class;
      String keyword = isList ? "items" : "additionalProperties";
      schema.put("type", isList ? "array" : "object");
      schema.put(
          keyword,
          schema(element(type), (JSONObject) written.getOrDefault(keyword, new JSONObject())));
    } else if (TYPES.containsKey(type)) {
      schema.put("type", TYPES.get(type));
      if (type == long.class || type == Long.class) {
        schema.put("format", "int64");
      } else if (type == String.class) {
        keep(written, schema, "format");
        keep(written, schema, "enum");
      }
    } else {
      schema.putAll(reference((Class<?>) type, true));
    }
    keep(written, schema, "description");
    return schema;
  }

  private static void keep(JSONObject written, JSONObject schema, String keyword) {
    if (written.containsKey(keyword)) {
      schema.put(keyword, written.get(keyword));
    }
  }

  private static Type element(Type container) {
    Type[] arguments = ((ParameterizedType) container).getActualTypeArguments();
    return arguments[arguments.length - 1];
  }

  /** One line if it fits, else a line for each member or item. */
  private static String formatted(String indent, String label, Object value) {
    String line = indent + label + oneLine(value);
    String inner = indent + "  ";
    if (line.length() > WIDTH && value instanceof Map<?, ?> members) {
      return members.entrySet().stream()
          .map(one -> formatted(inner, oneLine(one.getKey()) + ": ", one.getValue()))
          .collect(Collectors.joining(",\n", indent + label + "{\n", "\n" + indent + "}"));
    } else if (line.length() > WIDTH && value instanceof List<?> items) {
      return items.stream()
          .map(item -> formatted(inner, "", item))
          .collect(Collectors.joining(",\n", indent + label + "[\n", "\n" + indent + "]"));
    }
    return line;
  }

  private static String oneLine(Object value) {
    if (value instanceof Map<?, ?> members) {
      return members.entrySet().stream()
          .map(one -> oneLine(one.getKey()) + ": " + oneLine(one.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    } else if (value instanceof List<?> items) {
      return items.stream()
          .map(ResponseSchemas::oneLine)
          .collect(Collectors.joining(", ", "[", "]"));
    }
    return JSON.toJSONString(value);
  }
}
