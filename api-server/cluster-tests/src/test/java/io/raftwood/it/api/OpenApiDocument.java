package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks values against the schemas of an OpenAPI document. Unlike in JSON Schema, an undeclared
 * field fails: the document itself must allow them, or a new field would break generated clients.
 */
record OpenApiDocument(JSONObject root) {
  /** Any other keyword fails, rather than going unchecked. */
  private static final Set<String> KEYWORDS =
      Set.of(
          ("description type format enum contentEncoding items required properties"
                  + " additionalProperties allOf oneOf discriminator")
              .split(" ", 0));

  private static final Map<Class<?>, String> TYPES =
      Map.of(
          JSONObject.class, "object",
          JSONArray.class, "array",
          String.class, "string",
          Boolean.class, "boolean",
          Integer.class, "integer",
          Long.class, "integer");

  /** The object at {@code steps} below {@code node}, following references; empty if absent. */
  JSONObject at(JSONObject node, String... steps) {
    JSONObject place = node.containsKey("$ref") ? resolve(node.getString("$ref")) : node;
    for (String step : steps) {
      place = place.containsKey(step) ? at(place.getJSONObject(step)) : new JSONObject();
    }
    return place;
  }

  /** The first operation of {@code path}. */
  JSONObject operation(String path) {
    JSONObject methods = at(root, "paths", path);
    return at(methods, methods.keySet().iterator().next());
  }

  /** The schema of the successful JSON response of {@code path}, which has one method. */
  JSONObject response(String path) {
    return at(operation(path), "responses", "200", "content", "application/json", "schema");
  }

  private JSONObject resolve(String reference) {
    return at(root, reference.substring("#/".length()).split("/", 0));
  }

  /** The objects of the array {@code name}, following references. */
  List<JSONObject> all(JSONObject node, String name) {
    return list(node, name).stream().map(item -> at((JSONObject) item)).toList();
  }

  private static List<Object> list(JSONObject node, String name) {
    Object value = node.getOrDefault(name, List.of());
    return value instanceof List<?> items ? List.copyOf(items) : List.of(value);
  }

  /** Fails unless {@code value}, which the message calls {@code where}, matches {@code schema}. */
  void check(String where, Object value, JSONObject schema) {
    assertThat(schema.keySet()).as("the schema of %s", where).isNotEmpty().isSubsetOf(KEYWORDS);
    if (schema.containsKey("oneOf")) {
      check(where, value, variant(value, schema));
    } else if (schema.containsKey("allOf")) {
      checkFields(where, (JSONObject) value, all(schema, "allOf"));
    } else if (schema.containsKey("type")) {
      assertThat(type(value)).as(where).isIn(list(schema, "type"));
      if (value instanceof JSONObject fields) {
        checkFields(where, fields, List.of(schema));
      } else if (value instanceof List<?> items) {
        items.forEach(item -> check(where + "[]", item, at(schema, "items")));
      } else if (schema.containsKey("enum")) {
        assertThat(value).as(where).isIn(list(schema, "enum"));
      } else if (schema.containsKey("contentEncoding")) {
        assertThat((String) value).as(where).isBase64();
      }
    }
  }

  private JSONObject variant(Object value, JSONObject schema) {
    if (!schema.containsKey("discriminator")) {
      return all(schema, "oneOf").stream()
          .filter(one -> type(value).equals(one.getString("type")))
          .findFirst()
          .orElseThrow();
    }
    String tag =
        ((JSONObject) value).getString(at(schema, "discriminator").getString("propertyName"));
    JSONObject variant = resolve(at(schema, "discriminator", "mapping").getString(tag));
    assertThat(all(schema, "oneOf")).contains(variant);
    return variant;
  }

  private void checkFields(String where, JSONObject fields, List<JSONObject> parts) {
    JSONObject declared = new JSONObject();
    for (JSONObject part : parts) {
      assertThat(list(part, "required")).as("required in %s", where).isSubsetOf(fields.keySet());
      declared.putAll(at(part, "properties"));
    }
    JSONObject other = at(parts.get(0), "additionalProperties");
    fields.forEach((name, field) ->
        check(where + "." + name, field, declared.containsKey(name) ? at(declared, name) : other));
  }

  private static String type(Object value) {
    return value == null ? "null" : TYPES.getOrDefault(value.getClass(), "number");
  }
}
