package io.raftwood.cli.manual;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.sweep.Line;
import io.raftwood.bench.sweep.Port;
import io.raftwood.fixtures.Checkout;
import io.raftwood.redis.machine.CommandTable;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What users can call is timed. Other tests keep the two descriptions of the API complete. */
class SweepCoverageTest {
  private static final String HINT = "each needs a line in the resource lines.txt of bench sweep";
  private static final String OPEN_API =
      "api-server/server/src/main/resources/io/raftwood/server/http/console/openapi.json";
  private static final Set<String> WITHOUT_DATA =
      Set.of("service", "slot table", "operators", "placement", "users", "backup");

  /** The paths and commands that are sent to Raftwood, in lower case. */
  private final Set<String> timed =
      Line.all().stream()
          .flatMap(line ->
              Stream.concat(
                  Stream.of(line.forms().getFirst()),
                  line.needs().stream()
                      .filter(data -> data.amount().equals("listen"))
                      .map(data -> data.forms().getFirst())))
          .flatMap(form -> Port.split(form).stream())
          .map(words -> words.getFirst().replaceAll("^/db/\\d+|\\?.*", "").toLowerCase(Locale.ROOT))
          .collect(Collectors.toSet());

  @Test
  void everyDataRouteHasALine() throws IOException {
    JSONObject paths =
        JSON.parseObject(Files.readString(Checkout.path(OPEN_API))).getJSONObject("paths");
    List<String> routes =
        paths.keySet().stream().filter(path -> hasData(paths.getJSONObject(path))).toList();

    assertThat(routes).contains("/put", "/dt/get");
    assertThat(routes.stream().filter(route -> !timed.contains(route))).as(HINT).isEmpty();
  }

  /** A family is a row of the manual's table that has a command on data. */
  @Test
  void everyFamilyOfRedisCommandsHasALine() throws IOException {
    List<String> onData =
        CommandTable.forms().stream().map(form -> form.name().replaceAll("\\|.*", "")).toList();
    List<List<String>> families =
        Files.readAllLines(Checkout.path("docs/redis/commands.md")).stream()
            .dropWhile(row -> !row.equals("## Commands"))
            .filter(row -> row.startsWith("| `"))
            .map(row -> row.substring("| `".length(), row.indexOf("` |")))
            .map(names -> List.of(names.toLowerCase(Locale.ROOT).split("` `")))
            .filter(family -> !Collections.disjoint(family, onData))
            .toList();

    assertThat(families).hasSizeGreaterThan(20);
    assertThat(families.stream().filter(family -> Collections.disjoint(family, timed)))
        .as(HINT)
        .isEmpty();
  }

  private static boolean hasData(JSONObject path) {
    return path.values().stream()
        .anyMatch(value ->
            value instanceof JSONObject operation
                && !WITHOUT_DATA.containsAll(operation.getJSONArray("tags")));
  }
}
