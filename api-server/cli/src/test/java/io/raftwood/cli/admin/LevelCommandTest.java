package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code admin level} against a node on paper. */
class LevelCommandTest {
  private static final String FREE =
      "[{\"name\":\"n1\",\"newest\":2},{\"name\":\"n2\",\"newest\":2}]";
  private static final String HELD =
      "[{\"name\":\"n1\",\"newest\":2},{\"name\":\"n2\",\"newest\":0,\"obstacle\":\"upgrade it\"}]";

  private final Deque<String> responses = new ArrayDeque<>();
  private String refusal = "";
  private HttpServer server;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(
        server,
        "/",
        exchange -> {
          byte[] body = responses.removeFirst().getBytes(StandardCharsets.UTF_8);
          if (!refusal.isEmpty()) {
            exchange.getResponseHeaders().set("Error", refusal);
          }
          exchange.sendResponseHeaders(refusal.isEmpty() ? 200 : 409, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
    server.start();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void showsWhoHoldsTheLevelBack() {
    responses.add(report(1, HELD));
    CliRun run = run("admin", "level");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "feature level 1 of 2",
            "NODE KNOWS UP TO HOLDS THE LEVEL BACK",
            "n1 2 -",
            "n2 - upgrade it");
  }

  @Test
  void saysHowTheLevelIsRaisedOnceNobodyHoldsItBack() {
    responses.add(report(1, FREE));
    assertThat(run("admin", "level").out()).contains("'raftwood admin level raise' raises it");
    responses.add(report(2, FREE));
    assertThat(run("admin", "level").out()).contains("level 2, the newest").doesNotContain("raise");
  }

  @Test
  void raisesAndWaitsUntilItIsDone() {
    responses.addAll(List.of(report(1, FREE), report(1, FREE), report(2, FREE)));
    CliRun run = run("admin", "level", "raise");
    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("feature level 2, the newest");
    assertThat(responses).isEmpty();
  }

  @Test
  void aRefusalEndsWith5AndNamesTheNode() {
    responses.add("");
    refusal = "change-refused:n2: upgrade it";
    CliRun run = run("admin", "level", "raise");
    assertThat(run.exitCode()).isEqualTo(5);
    assertThat(run.err()).contains("n2: upgrade it");
  }

  @Test
  void theStatusTellsAsLongAsTheLevelCouldBeHigher() {
    responses.addAll(List.of(status(1), report(1, HELD)));
    assertThat(run("admin", "status").out())
        .contains("feature level 1 of 2\n  held back by n2: upgrade it\n");
    responses.addAll(List.of(status(1), report(1, FREE)));
    assertThat(run("admin", "status").out()).contains("1 of 2\n  'raftwood admin level raise'");
    responses.add(status(2));
    assertThat(run("admin", "status").out()).doesNotContain("level");
  }

  @Test
  void theStatusTellsHowFarRecordsAreInTheirNewOrder() {
    responses.add(status(2).replaceFirst("\\{", "{\"moves\":{\"data-0\":0.425},"));
    assertThat(run("admin", "status").out())
        .contains("data-0: 43% of the records have been migrated to key order\n");
  }

  private static String status(int level) {
    return "{\"featureLevel\":%d,\"newestFeatureLevel\":2,\"cluster\":{\"id\":\"x\",\"epoch\":1,"
            .formatted(level)
        + "\"nodes\":[{\"name\":\"n1\",\"ageMillis\":0}]},\"replicas\":[]}";
  }

  private static String report(int level, String nodes) {
    return "{\"level\":%d,\"newest\":2,\"nodes\":%s}".formatted(level, nodes);
  }

  private CliRun run(String... arguments) {
    String[] all = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "-e";
    all[arguments.length + 1] = "127.0.0.1:" + server.getAddress().getPort();
    return CliRun.of(all);
  }
}
