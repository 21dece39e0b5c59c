package io.raftwood.cli.admin;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.json.RecordJson;
import io.raftwood.server.response.GroupResponse;
import io.raftwood.server.response.GrowthResponse;
import io.raftwood.server.response.HealthResponse;
import io.raftwood.server.response.NodeResponse;
import io.raftwood.server.response.StatusResponse;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The command line reads the responses of each release, as {@code
 * api-server/test/former/record-responses} recorded them. {@code output.txt} has what the command
 * line of 1.2.0 prints for them.
 */
class FormerResponsesTest {
  private static final String RELEASE_1_2 = "428c4672";

  /** The commands, each with the recording that it shows. */
  private static final Map<String, String> COMMANDS =
      new TreeMap<>(
          Map.of(
              "status", "status",
              "nodes list", "nodes",
              "groups list", "groups",
              "grow --dry-run", "growth"));

  private final Map<String, String> responses = new ConcurrentHashMap<>();
  private HttpServer server;

  static List<String> releases() {
    return List.of("ffdbfc6a", "a86e8e2e", RELEASE_1_2);
  }

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/admin/",
        exchange -> {
          String name = exchange.getRequestURI().getPath().substring("/admin/".length());
          byte[] body =
              responses.getOrDefault(name.replace("plan/grow", "growth"), "{}").getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @ParameterizedTest
  @MethodSource("releases")
  void theOutputIsUnchanged(String release) throws IOException {
    serve(release, body -> body);

    assertThat(output()).isEqualTo(recorded(release, "output.txt"));
  }

  @Test
  void unknownMembersAreIgnoredInTablesAndPassedOnAsJson() throws IOException {
    serve(RELEASE_1_2, body -> body.replace("{\n", "{\"later\":{\"name\":[1,null]},\n"));

    assertThat(responses.values()).allMatch(body -> body.contains("later"));
    assertThat(output()).isEqualTo(recorded(RELEASE_1_2, "output.txt"));
    COMMANDS.forEach(
        (command, name) -> assertThat(run(command + " -o json")).isEqualTo(responses.get(name)));
  }

  @Test
  void theRecordsAreWrittenByteForByteAsTheReleaseDid() throws IOException {
    assertRewritten("status.json", StatusResponse.class);
    assertRewritten("health.json", HealthResponse.class);
    assertRewritten("nodes.json", NodeResponse.class);
    assertRewritten("groups.json", GroupResponse.class);
    assertRewritten("growth.json", GrowthResponse.class);
  }

  private static void assertRewritten(String file, Class<? extends Record> type)
      throws IOException {
    String body = recorded(RELEASE_1_2, file);
    Object json = JSON.parse(body);
    Object records =
        json instanceof JSONArray items
            ? items.stream().map(item -> RecordJson.read(item, type)).toList()
            : RecordJson.read(json, type);
    assertThat(RecordJson.write(records).toUtf8() + "\n").isEqualTo(body);
  }

  private void serve(String release, UnaryOperator<String> change) throws IOException {
    for (String name : COMMANDS.values()) {
      responses.put(name, change.apply(recorded(release, name + ".json")));
    }
  }

  private String output() {
    StringBuilder all = new StringBuilder();
    COMMANDS.keySet().forEach(command -> all.append("$ " + command + "\n" + run(command)));
    return all.toString();
  }

  private String run(String command) {
    String line = "admin " + command + " -e 127.0.0.1:" + server.getAddress().getPort();
    CliRun run = CliRun.of(line.split(" ", 0));
    assertThat(run.err()).as(command).isEmpty();
    assertThat(run.exitCode()).as(command).isZero();
    return run.out();
  }

  private static String recorded(String release, String file) throws IOException {
    try (InputStream in =
        FormerResponsesTest.class.getResourceAsStream("former/" + release + "/" + file)) {
      return new String(in.readAllBytes(), UTF_8);
    }
  }
}
