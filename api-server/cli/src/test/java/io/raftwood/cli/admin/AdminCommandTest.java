package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockNode;
import io.raftwood.cli.client.ClusterStatus;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AdminCommandTest {
  private static final String STATUS =
      """
      {"cluster": {"id": "abc", "epoch": 4, "future": [],
        "nodes": [{"name": "n1", "http": "127.0.0.1:8082", "raft": "127.0.0.1:9082", "index": 1,
          "version": "1.2.3", "diskFreeBytes": 13421772800, "diskTotalBytes": 53687091200,
          "diskRoom": "short", "ageMillis": 420},
          {"name": "n2", "http": "127.0.0.1:8083", "raft": "127.0.0.1:9083",
           "ageMillis": 25300}],
        "groups": []},
       "replicas": [
        {"node": "n1", "group": "data-0", "role": "LEADER", "leader": "n1", "term": 3,
         "commitIndex": 20, "appliedIndex": 20, "revision": 17},
        {"node": "n2", "group": "data-0", "role": "LEADER", "leader": "n2", "term": 2,
         "commitIndex": 18, "appliedIndex": 15, "ageMillis": 25300}]}
      """;

  private HttpServer server;
  private String endpoint;

  @BeforeEach
  void startServer() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.start();
    endpoint = "127.0.0.1:" + server.getAddress().getPort();
  }

  @AfterEach
  void stopServer() {
    server.stop(0);
  }

  @Test
  void statusShowsRolesAndLagAndNoDeadLeader() {
    respond("/admin/status", "GET", 200, STATUS);

    CliRun run = CliRun.of("admin", "status", "--endpoints", endpoint);

    assertThat(run.exitCode()).isZero();
    assertThat(run.out().lines().map(line -> line.replaceAll(" +", " ")))
        .containsExactly(
            "cluster abc, epoch 4",
            "NODE VERSION HTTP RAFT INCARNATION STANDING DISK FREE STATE",
            "n1 1.2.3 127.0.0.1:8082 127.0.0.1:9082 1 - 12.5 GiB (25%), short up",
            "n2 - 127.0.0.1:8083 127.0.0.1:9083 0 - - down for 25s",
            "",
            "GROUP NODE ROLE LEADER TERM COMMIT APPLIED LAG REVISION SNAPSHOT AGE",
            "data-0 n1 leader n1 3 20 20 0 17 0 now",
            "data-0 n2 down - 2 18 15 5 0 0 25s");
  }

  @Test
  void flatStatusIsUnderstoodToo() {
    ClusterStatus report =
        ClusterStatus.parse("{\"clusterId\":\"x\",\"epoch\":2,\"nodes\":[{\"name\":\"a\"}]}");

    assertThat(report.cluster().id()).isEqualTo("x");
    assertThat(report.cluster().nodes()).hasSize(1);
    assertThat(report.response().replicas()).isEmpty();
    assertThat(ClusterStatus.parse("{}").cluster().id()).isEmpty();
  }

  @Test
  void jsonOutputIsTheAnswerItself() {
    respond("/admin/status", "GET", 200, STATUS);

    CliRun run = CliRun.of("admin", "status", "-o", "json", "-e", endpoint);

    assertThat(run.out().strip()).isEqualTo(STATUS.strip());
  }

  @Test
  void nextEndpointIsAskedWhenOneCannotAnswer() throws IOException {
    respond("/admin/status", "GET", 200, STATUS);

    CliRun run = CliRun.of("admin", "status", "-e", "127.0.0.1:" + unusedPort() + "," + endpoint);

    assertThat(run.exitCode()).isZero();
  }

  @Test
  void noAnswerAtAllEndsWith3AndTheReasons() throws IOException {
    respond("/admin/status", "GET", 503, "no leader\nx");
    int unused = unusedPort();

    CliRun run = CliRun.of("admin", "status", "-e", "127.0.0.1:" + unused + "," + endpoint);

    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err())
        .contains("no node could serve the request; retry")
        .contains("127.0.0.1:" + unused + ": ")
        .contains(endpoint + ": HTTP 503 no-quorum no leader");
  }

  @Test
  void answerThatIsNotJsonEndsWith1() {
    respond("/admin/status", "GET", 200, "<html>");

    CliRun run = CliRun.of("admin", "status", "-e", endpoint);

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("not JSON");
  }

  @Test
  void wrongEndpointIsAUsageError() {
    assertThat(CliRun.of("admin", "status", "-e", "a b").exitCode()).isEqualTo(2);
  }

  @Test
  void checkTellsEqualFromUnequalFromUnknown() {
    assertThat(check("[" + group("aa", "aa") + "]").exitCode()).isZero();

    CliRun unequal = check("[" + group("aa", "ab") + "]");
    assertThat(unequal.exitCode()).isEqualTo(1);
    assertThat(unequal.out()).contains("UNEQUAL");

    CliRun unknown =
        check(
            "[{\"group\":\"g\",\"replicas\":[{\"node\":\"n1\",\"hash\":\"aa\"},"
                + "{\"node\":\"n2\",\"detail\":\"unreachable\"}]}]");
    assertThat(unknown.exitCode()).isEqualTo(3);
    assertThat(unknown.out()).contains("unknown: unreachable");
    assertThat(check("[]").exitCode()).isEqualTo(3);
  }

  @Test
  void checkPollsOneJobUntilItHasTheResult() {
    String running = "{\"pending\":[{\"group\":\"data-0\",\"node\":\"n2\",\"bytes\":3145728}]}";
    List<String> queries = new CopyOnWriteArrayList<>();
    MockNode.serve(
        server,
        "/admin/check",
        exchange -> {
          queries.add(exchange.getRequestURI().getQuery());
          String body = queries.size() < 3 ? running : "[" + group("aa", "aa") + "]";
          exchange.sendResponseHeaders(200, body.length());
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(body.getBytes(StandardCharsets.UTF_8));
          }
        });

    CliRun run = CliRun.of("admin", "check", "-e", endpoint, "--timeout", "70", "--progress");

    assertThat(run.exitCode()).isZero();
    assertThat(run.out()).contains("equal");
    assertThat(run.err()).contains(" s: data-0 on n2 3 MiB\n");
    assertThat(queries).hasSize(3).containsOnly(queries.get(0));
    assertThat(queries.get(0)).matches("job=[-0-9a-f]+&timeout=70");
  }

  private CliRun check(String body) {
    respond("/admin/check", "POST", 200, body);
    CliRun run = CliRun.of("admin", "check", "-e", endpoint);
    server.removeContext("/admin/check");
    return run;
  }

  private static String group(String one, String other) {
    return String.format(
        "{\"group\":\"data-0\",\"index\":9,\"replicas\":[{\"node\":\"n1\",\"rows\":5,\"hash\":"
            + "\"%s\"},{\"node\":\"n2\",\"rows\":5,\"hash\":\"%s\"}]}",
        one, other);
  }

  private void respond(String path, String method, int status, String body) {
    MockNode.serve(
        server,
        path,
        exchange -> {
          byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
          boolean right = exchange.getRequestMethod().equals(method);
          if (status == 503) {
            exchange.getResponseHeaders().set("Error", "no-quorum");
          }
          exchange.sendResponseHeaders(right ? status : 405, bytes.length);
          try (OutputStream out = exchange.getResponseBody()) {
            out.write(bytes);
          }
        });
  }

  private static int unusedPort() throws IOException {
    try (ServerSocket socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }
}
