package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.json.Inline;
import io.raftwood.server.response.GroupResponse;
import io.raftwood.server.response.GrowthResponse;
import io.raftwood.server.response.HealingResponse;
import io.raftwood.server.response.HealthResponse;
import io.raftwood.server.response.JsonSwitchResponse;
import io.raftwood.server.response.NodeResponse;
import io.raftwood.server.response.StatusResponse;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The schemas of the admin API declare exactly the members of its records. */
class AdminSchemasTest {
  private static final Map<Type, String> TYPES =
      Map.of(
          String.class, "string",
          boolean.class, "boolean",
          Boolean.class, "boolean",
          int.class, "integer",
          Integer.class, "integer",
          long.class, "integer int64",
          Long.class, "integer int64",
          Double.class, "number");

  private final OpenApiDocument api =
      new OpenApiDocument(
          JSON.parseObject(
              getClass().getResource("/io/raftwood/server/http/console/openapi.json")));

  @Test
  void theSchemasMatchTheRecords() {
    compare("status", StatusResponse.class, api.response("/admin/status"));
    compare("health", HealthResponse.class, api.response("/health"));
    compare("healing", HealingResponse.class, api.response("/admin/healing"));
    compare("json", JsonSwitchResponse.class, api.response("/admin/json"));
    compare("nodes", NodeResponse.class, api.at(api.response("/admin/nodes"), "items"));
    compare("groups", GroupResponse.class, api.at(api.response("/admin/groups"), "items"));
    for (String path : List.of("growth", "grow", "plan/grow", "grow/cancel", "split")) {
      compare(path, GrowthResponse.class, api.response("/admin/" + path));
    }
  }

  @Test
  void aDeviationFails() {
    record More(String name, String detail, Optional<String> zone) {}
    record Fewer(String name) {}
    record Absent(String name, Optional<String> detail) {}
    record Other(String name, long detail) {}
    JSONObject alarm = api.at(api.root(), "components", "schemas", "Alarm");

    assertThatThrownBy(() -> compare("$", More.class, alarm)).hasMessageContaining("members of $");
    assertThatThrownBy(() -> compare("$", Fewer.class, alarm)).hasMessageContaining("members of $");
    assertThatThrownBy(() -> compare("$", Absent.class, alarm)).hasMessageContaining("required in");
    assertThatThrownBy(() -> compare("$", Other.class, alarm)).hasMessageContaining("$.detail");
  }

  /** The shared cluster has no node that is down, and does not grow. */
  @ParameterizedTest
  @ValueSource(strings = {"health", "admin/status", "admin/nodes", "admin/groups", "admin/growth"})
  void theResponsesOfADegradedClusterMatchTheSchemas(String path) throws Exception {
    String recorded = "/io/raftwood/cli/admin/former/f0170776/" + path;
    try (var body = getClass().getResourceAsStream(recorded + ".json")) {
      api.check(path, JSON.parse(body.readAllBytes()), api.response("/" + path));
    }
  }

  private void compare(String where, Type type, JSONObject schema) {
    if (type instanceof ParameterizedType container) {
      boolean isList = container.getRawType() == List.class;
      assertThat(schema.getString("type")).as(where).isEqualTo(isList ? "array" : "object");
      compare(
          where + "[]",
          element(container),
          api.at(schema, isList ? "items" : "additionalProperties"));
    } else if (TYPES.containsKey(type)) {
      String width = "int64".equals(schema.getString("format")) ? " int64" : "";
      assertThat(schema.getString("type") + width).as(where).isEqualTo(TYPES.get(type));
    } else {
      compareMembers(where, (Class<?>) type, schema);
    }
  }

  private void compareMembers(String where, Class<?> record, JSONObject schema) {
    JSONObject declared = new JSONObject();
    Set<Object> required = new HashSet<>();
    for (JSONObject part :
        schema.containsKey("allOf") ? api.all(schema, "allOf") : List.of(schema)) {
      assertThat(part.getString("type")).as(where).isEqualTo("object");
      declared.putAll(api.at(part, "properties"));
      required.addAll((List<?>) part.getOrDefault("required", List.of()));
    }
    Map<String, Member> members = members(record, true);
    assertThat(declared).as("members of %s", where).containsOnlyKeys(members.keySet());
    members.forEach(
        (name, member) -> {
          assertThat(required.contains(name))
              .as("%s is required in %s", name, where)
              .isEqualTo(member.required);
          compare(where + "." + name, member.type, api.at(declared, name));
        });
  }

  private record Member(Type type, boolean required) {}

  private static Map<String, Member> members(Class<?> record, boolean required) {
    Map<String, Member> members = new HashMap<>();
    for (RecordComponent component : record.getRecordComponents()) {
      Type type = component.getGenericType();
      Member member =
          component.getType() == Optional.class
              ? new Member(element((ParameterizedType) type), false)
              : new Member(type, required);
      if (component.isAnnotationPresent(Inline.class)) {
        members.putAll(members((Class<?>) member.type, member.required));
      } else {
        members.put(component.getName(), member);
      }
    }
    return members;
  }

  private static Type element(ParameterizedType container) {
    Type[] arguments = container.getActualTypeArguments();
    return arguments[arguments.length - 1];
  }
}
