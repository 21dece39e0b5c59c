package io.raftwood.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import io.raftwood.cli.backup.BackupRefusals;
import io.raftwood.level.FeatureLevel;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LevelCheckTest {
  private static final int FLOOR = FeatureLevel.OLDEST_SERVED;

  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> seen = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kv get k",
        "kv put k v",
        "kv keys",
        "kv watch k",
        "kv redis del k",
        "tree create t",
        "user list",
        "admin nodes list",
        "admin snapshot",
        "backup save FILE",
        "export FILE"
      })
  void anOldReleaseIsRefusedAndGetsNoWrite(String command) throws IOException {
    CliRun run = run(command, node(FLOOR - 1, FLOOR - 1, true));

    assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains("supports only feature level " + (FLOOR - 1), "docs/operations/upgrades.md");
    assertThat(seen).allMatch(call -> call.startsWith("GET ") || call.equals("POST /watch"));
    assertThat(directory).isEmptyDirectory();
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin status", "admin level", "admin level raise"})
  void whatAnUpgradeNeedsIsNotChecked(String command) throws IOException {
    run(command + " -o json", node(FLOOR - 1, FLOOR, true));

    assertThat(seen).isNotEmpty().allMatch(call -> call.contains(" /admin/"));
  }

  @Test
  void aClusterThatIsNotRaisedYetIsRefused() throws IOException {
    CliRun run = run("kv put k v", node(FLOOR - 1, FLOOR, true));

    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.err()).contains("is at feature level " + (FLOOR - 1), "raftwood admin level");
    assertThat(seen).doesNotContain("POST /put");
  }

  @Test
  void aBuildWithoutLevelsIsRefused() throws IOException {
    CliRun run = run("kv put k v", node(FeatureLevel.FIRST, FeatureLevel.FIRST, true));

    assertThat(run.err()).contains("supports only feature level 1");
    assertThat(seen).doesNotContain("POST /put");
  }

  @Test
  void aNodeThatHasNotReplayedItsLogIsNotTakenForOld() throws IOException {
    assertThat(run("kv get k", node(FeatureLevel.FIRST, FLOOR, false)).exitCode()).isZero();
  }

  @Test
  void aNodeWithoutTheHeaderIsAskedOnce() throws IOException {
    ApiClient client = client(node(FLOOR, FLOOR, true));
    client.post("/batch", Bytes.EMPTY);
    client.get("/get");

    assertThat(seen).containsExactly("GET /metrics", "POST /batch", "GET /get");
  }

  @Test
  void theHeaderOfAReadSparesTheQuestion() throws IOException {
    ApiClient client = client(node(FLOOR, FLOOR, true, LevelCheckTest::withHeader));
    client.get("/get");
    client.post("/put", Bytes.EMPTY);

    assertThat(seen).containsExactly("GET /get", "POST /put");
  }

  @Test
  void aNodeSendsTheHeaderOnRequest() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      var url = URI.create("http://127.0.0.1:" + server.port() + "/livez").toURL();
      assertThat(url.openConnection(Proxy.NO_PROXY).getHeaderField(LevelCheck.HEADER)).isNull();
      var asking = (HttpURLConnection) url.openConnection(Proxy.NO_PROXY);
      asking.setRequestProperty(LevelCheck.HEADER, "?");
      assertThat(asking.getHeaderFieldInt(LevelCheck.HEADER, 0)).isEqualTo(FLOOR);
    }
  }

  @Test
  void aNewNodeDoesNotVouchForTheOldOneBehindIt() throws IOException {
    String waiting =
        node(
            FeatureLevel.FIRST,
            FeatureLevel.NEWEST,
            false,
            exchange -> {
              withHeader(exchange);
              exchange.getResponseHeaders().set("Error", "not-ready");
            });

    CliRun run = run("kv put k v", waiting + "," + node(FLOOR - 1, FLOOR - 1, true));

    assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
    assertThat(seen).containsExactly("GET /metrics", "POST /put", "GET /metrics");
  }

  private static void withHeader(HttpExchange exchange) {
    exchange.getResponseHeaders().set(LevelCheck.HEADER, Integer.toString(FLOOR));
  }

  private CliRun run(String command, String endpoints) {
    String line = command.replace("FILE", directory.resolve("file").toString());
    return CliRun.of((line + " -e " + endpoints).split(" ", -1));
  }

  private static ApiClient client(String endpoint) {
    return new ApiClient(
        List.of(endpoint),
        new NodeClient().identity(),
        new DataFailover(Duration.ofSeconds(30), new BackupRefusals()));
  }

  private String node(int level, int newest, boolean ready) throws IOException {
    return node(level, newest, ready, exchange -> {});
  }

  private String node(int level, int newest, boolean ready, Consumer<HttpExchange> headers)
      throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    MockNode.serve(
        server,
        "/",
        exchange -> {
          String path = exchange.getRequestURI().getPath();
          seen.add(exchange.getRequestMethod() + " " + path);
          exchange.getRequestBody().readAllBytes();
          headers.accept(exchange);
          if (path.equals("/metrics")) {
            MockLevel.respond(exchange, level, newest);
            return;
          }
          exchange.getResponseHeaders().set("Version", "1");
          exchange.sendResponseHeaders(path.equals("/readyz") && !ready ? 503 : 200, 2);
          exchange.getResponseBody().write("{}".getBytes(StandardCharsets.UTF_8));
          exchange.close();
        });
    server.start();
    servers.add(server);
    return "127.0.0.1:" + server.getAddress().getPort();
  }
}
