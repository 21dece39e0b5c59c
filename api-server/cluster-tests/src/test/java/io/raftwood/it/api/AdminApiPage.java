package io.raftwood.it.api;

import com.alibaba.fastjson2.JSONObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes {@code docs/reference/admin-api.md} from an OpenAPI document. */
final class AdminApiPage {
  private static final String INTRODUCTION =
      """
      # The admin API

      <!-- Generated from openapi.json by AdminSchemasTest. Do not edit. -->

      HTTP endpoints for health checks, metrics and administration. `raftwood admin`, `user`, `backup`, `export` and
      `import` call them for you.

      ```sh
      curl 'http://127.0.0.1:8082/readyz?verbose'           # 200 or 503, a line for each check
      curl http://127.0.0.1:8082/health                     # JSON: how many nodes may fail
      curl http://127.0.0.1:8082/admin/status               # JSON: cluster map, replicas, alarms
      curl -X POST 'http://127.0.0.1:8082/admin/nodes/drain?node=n2'
      curl -X POST 'http://127.0.0.1:8082/admin/groups/place?group=data-0&voters=n2,n3,n4'
      curl --data-binary @password 'http://127.0.0.1:8082/admin/users/put?name=ann&roles=read,write'
      ```

      With authentication, each operation needs the [role](../api/hustdb.md#authentication) that it names: `free` needs
      no credentials, and `user` any user. Parameters go in the query. Later releases may add members to a response.
      """;

  /** By tag. The document is served without the manual, so the links to that are here. */
  private static final List<Map.Entry<String, String>> SECTIONS =
      List.of(
          Map.entry(
              "service",
              """
              ## Probes and metrics

              [Monitoring](../operations/monitoring.md) explains the checks, alarms and metrics.
              """),
          Map.entry(
              "operators",
              """
              ## Operating a cluster

              See [monitoring](../operations/monitoring.md) for checks, slow requests, hot keys and large keys;
              [failures](../operations/failures.md) for time, disk space and the cache;
              [hash tags](../redis/applications.md#hash-tags);
              the [split guard](../operations/databases.md#before-a-split); and
              [upgrades](../operations/upgrades.md) for the feature level.

              Without `job`, `check` and `snapshot` must finish within `http.request-timeout`. As jobs they have no time
              limit: repeat the request on the same node, and each poll returns within a second. A replica that makes no
              progress for `timeout` seconds is reported without a result. A job that is not polled for a minute is
              cancelled. A node runs four jobs of each kind, and rejects a fifth with 503 `overloaded`.
              """),
          Map.entry(
              "placement",
              """
              ## Nodes and placement

              See [the cluster](../operations/cluster.md), [growth](../operations/growth.md),
              [zones and healing](../operations/zones.md), [pins](../operations/databases.md#pinned-databases) and
              [limits of databases](../operations/databases.md#limits).

              Changes of nodes, placement or leaders are asynchronous and idempotent. They return 200 once accepted, and
              are complete when `GET /admin/groups` reports all groups as `settled`. They can fail with 409
              `change-refused:` and a reason, 409 `change-under-way:` while the same groups are being changed, or 404
              `no-such-cluster-node:`. A dry run takes the same parameters, returns what the change would, and changes
              nothing.
              """),
          Map.entry("slot table", "## The slot table\n"),
          Map.entry(
              "users",
              """
              ## Managing users

              [Security](../operations/security.md) explains roles, confined users and the rotation of passwords.
              """),
          Map.entry(
              "backup",
              """
              ## Backups and imports

              See [backups](../operations/backup.md), [scheduled backups](../operations/scheduled-backups.md) and
              [history](../operations/history.md). The formats describe [pages](../internals/formats/files.md#backups),
              and [items and the rules of an import](../internals/formats/log.md#family-5-restores-and-imports).
              """));

  private static final String DRY_RUNS = "/admin/plan/";

  private final OpenApiDocument api;
  private final JSONObject paths;
  private final StringBuilder page = new StringBuilder(INTRODUCTION);

  /** The schemas that the page links to, and has not described yet. */
  private final TreeSet<String> linked = new TreeSet<>();

  private AdminApiPage(OpenApiDocument api) {
    this.api = api;
    this.paths = api.at(api.root(), "paths");
  }

  static String of(OpenApiDocument api) {
    return new AdminApiPage(api).text();
  }

  private String text() {
    List<String> left = new ArrayList<>(paths.keySet());
    left.removeIf(path -> !path.startsWith("/admin/") && !tag(path).equals("service"));
    left.removeIf(
        path -> path.startsWith(DRY_RUNS) && paths.containsKey(path.replace(DRY_RUNS, "/admin/")));
    for (Map.Entry<String, String> section : SECTIONS) {
      page.append('\n').append(section.getValue());
      List<String> own = left.stream().filter(path -> tag(path).equals(section.getKey())).toList();
      own.forEach(this::describe);
      left.removeAll(own);
    }
    if (!left.isEmpty()) {
      throw new IllegalStateException("no section has the tag of " + left);
    }
    Map<String, String> tables = new TreeMap<>();
    for (String name = linked.pollFirst(); name != null; name = linked.pollFirst()) {
      tables.computeIfAbsent(name, this::table);
    }
    return page
        + "\n## Responses\n\nA member with a question mark may be absent.\n"
        + String.join("", tables.values());
  }

  private String tag(String path) {
    return api.operation(path).getJSONArray("tags").getString(0);
  }

  private void describe(String path) {
    JSONObject operation = api.operation(path);
    String method = api.at(paths, path).keySet().iterator().next().toUpperCase(Locale.ROOT);
    page.append("\n### " + method + " " + path + "\n\n" + operation.getString("summary") + ".")
        .append(description(operation).isEmpty() ? "" : " " + description(operation))
        .append("\n\n* Role: `" + operation.getString("x-role") + "`\n");
    if (operation.containsKey("requestBody")) {
      page.append("* Body: " + description(api.at(operation, "requestBody")) + "\n");
    }
    JSONObject response = api.at(operation, "responses", "200");
    JSONObject schema = api.at(response, "content", "application/json").getJSONObject("schema");
    page.append("* Response: " + description(response))
        .append(schema == null ? "\n" : " JSON: " + type(schema) + "\n");
    String dryRun = path.replace("/admin/", DRY_RUNS);
    if (!dryRun.equals(path) && paths.containsKey(dryRun)) {
      page.append("* Dry run: `GET " + dryRun + "`\n");
    }
    if (operation.containsKey("parameters")) {
      page.append("\n| parameter | values | meaning |\n|---|---|---|\n");
      for (JSONObject parameter : api.all(operation, "parameters")) {
        page.append(row(parameter.getString("name"), values(parameter), description(parameter)));
      }
    }
  }

  private String values(JSONObject parameter) {
    JSONObject schema = api.at(parameter, "schema");
    List<String> facts = new ArrayList<>();
    if (schema.containsKey("enum")) {
      facts.add("`" + String.join("`, `", schema.getList("enum", String.class)) + "`");
    } else if (schema.containsKey("maximum")) {
      facts.add(schema.get("minimum") + " to " + schema.get("maximum"));
    } else {
      facts.add(type(schema));
    }
    Optional.ofNullable(schema.get("maxLength"))
        .ifPresent(most -> facts.add("at most " + most + " bytes"));
    Optional.ofNullable(schema.get("default"))
        .ifPresent(usual -> facts.add("default `" + usual + "`"));
    if (parameter.getBooleanValue("required")) {
      facts.add("required");
    }
    if (parameter.getString("in").equals("header")) {
      facts.add("a header");
    }
    return String.join("; ", facts);
  }

  private String table(String name) {
    JSONObject schema = api.at(api.root(), "components", "schemas", name);
    StringBuilder table = new StringBuilder("\n### " + name + "\n\n");
    table.append(description(schema).isEmpty() ? "" : description(schema) + "\n\n");
    table.append("| member | type | meaning |\n|---|---|---|\n");
    for (JSONObject part :
        schema.containsKey("allOf") ? api.all(schema, "allOf") : List.of(schema)) {
      List<?> required = (List<?>) part.getOrDefault("required", List.of());
      JSONObject members = api.at(part, "properties");
      for (String member : members.keySet()) {
        JSONObject own = members.getJSONObject(member);
        table.append(
            row(member + (required.contains(member) ? "" : "?"), type(own), description(own)));
      }
    }
    return table.toString();
  }

  private String type(JSONObject schema) {
    if (schema.containsKey("$ref")) {
      String name = schema.getString("$ref").replaceFirst(".*/", "");
      linked.add(name);
      return "[" + name + "](#" + name.toLowerCase(Locale.ROOT) + ")";
    } else if (schema.containsKey("oneOf")) {
      return ((List<?>) schema.get("oneOf"))
          .stream().map(one -> type((JSONObject) one)).collect(Collectors.joining(", or "));
    } else if (schema.containsKey("items")) {
      return "array of " + type(schema.getJSONObject("items"));
    } else if (schema.containsKey("additionalProperties")) {
      return "map of " + type(schema.getJSONObject("additionalProperties"));
    }
    return schema.get("type") instanceof List<?> types
        ? types.get(0) + " or " + types.get(1)
        : schema.getString("type");
  }

  private static String row(String name, String type, String meaning) {
    return "| `" + name + "` | " + type + " | " + meaning + " |\n";
  }

  private static String description(JSONObject node) {
    return (String) node.getOrDefault("description", "");
  }
}
