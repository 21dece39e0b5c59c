package io.raftwood.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line believes only a node, whatever a proxy or another server responds. */
class ForeignResponsesTest {
  private static final String ID = "X-Request-Id";
  private static final String PAGE = "<html>Please sign in</html>";

  private final List<HttpServer> servers = new ArrayList<>();

  /** The idempotency key of each {@code POST}. */
  private final List<String> posts = new CopyOnWriteArrayList<>();

  @TempDir private Path directory;

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @ParameterizedTest
  @CsvSource({
    "kv get k, 3",
    "kv exist k, 3",
    "kv watch k, 3",
    "kv redis get k, 3",
    "admin status, 3",
    "user rm ann, 3",
    "backup save FILE, 3",
    "kv put k v --timeout 2, 6",
    "tree create t --timeout 2, 6",
  })
  void aPageIsNoSuccess(String command, int exitCode) throws IOException {
    CliRun run = run(command, foreign(exchange -> respond(exchange, 200, PAGE)));

    assertThat(run.exitCode()).as(run.err()).isEqualTo(exitCode);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).containsPattern("HTTP 200, but not from a node|may have been executed");
  }

  @Test
  void theResponseToAnotherRequestIsNotBelieved() throws IOException {
    String cache =
        foreign(exchange -> {
          exchange.getResponseHeaders().set(ID, "earlier");
          respond(exchange, 200, "old");
        });

    assertThat(run("kv get k", cache + "," + node("new")).out()).isEqualTo("new");
  }

  /** A proxy may also put its own page in the place of a node's 404, which hides any outcome. */
  @ParameterizedTest
  @ValueSource(ints = {302, 404, 502, 504})
  void afterAProxysResponseAWriteGoesToTheNextEndpointWithItsKey(int status) throws IOException {
    CliRun run = run("kv put k v", losing(status) + "," + node(""));

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(posts).hasSize(2).containsOnly(posts.get(0)).doesNotContainNull();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kv hash incr t f", "kv batch FILE", "kv redis del k"})
  void aWriteThatOnlyAProxyAnswersIsUnknown(String command) throws IOException {
    Files.writeString(file(), "{\"call\":\"del\",\"key\":\"k\"}\n");
    CliRun run = run(command + " --timeout 2", losing(502));

    assertThat(run.exitCode()).as(run.err()).isEqualTo(6);
    assertThat(run.err()).doesNotContain("--idempotency-key  ");
  }

  @ParameterizedTest
  @CsvSource({"502, ''", "500, internal-fault"})
  void anEchoingProxysErrorAndANodesDefectLeaveAWriteUnknown(int status, String error)
      throws IOException {
    HttpServer server = server();
    MockLevel.serve(server);
    MockNode.serve(
        server,
        "/",
        exchange -> {
          if (!error.isEmpty()) {
            exchange.getResponseHeaders().set("Error", error);
          }
          respond(exchange, status, PAGE);
        });
    CliRun run = run("kv put k v --timeout 2", address(server));

    assertThat(run.exitCode()).as(run.err()).isEqualTo(6);
  }

  @Test
  void aChangeThatAProxyAnswersIsNotSentAgain() throws IOException {
    CliRun run = run("user rm ann", losing(502) + "," + losing(502));

    assertThat(run.err()).contains("may have been executed");
    assertThat(posts).hasSize(1);
  }

  @Test
  void aProxyWithoutNodesIsAskedAgainAndGetsNoWrite() throws IOException {
    CliRun run = run("kv put k v --timeout 2", foreign(exchange -> respond(exchange, 502, PAGE)));

    assertThat(run.exitCode()).as(run.err()).isEqualTo(3);
    assertThat(run.err()).contains("nothing was changed", "retry when there is a leader");
    assertThat(posts).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 403, 404})
  void aProxyMayKeepTheMetricsToItself(int status) throws IOException {
    HttpServer proxy = server();
    proxy.createContext("/metrics", exchange -> respond(exchange, status, PAGE));
    MockNode.serve(proxy, "/", exchange -> respond(exchange, 200, "v"));

    assertThat(run("kv put k v", address(proxy)).exitCode()).isZero();
    assertThat(run("kv get k", address(proxy)).out()).isEqualTo("v");
  }

  @Test
  void aValueThatBreaksOffIsNotPrinted() throws IOException {
    HttpServer broken = server();
    MockLevel.serve(broken);
    MockNode.serve(
        broken,
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, "whole".length());
          exchange.getResponseBody().write('w');
          exchange.getResponseBody().flush();
          exchange.close();
        });

    assertThat(run("kv get k", address(broken) + "," + node("whole")).out()).isEqualTo("whole");
  }

  @Test
  void theStreamsOfRelease130LackTheEcho() throws IOException {
    HttpServer old = server();
    MockLevel.serve(old);
    old.createContext("/redis", stream("application/octet-stream", ":1\r\n"));
    old.createContext(
        "/watch",
        stream(
            "application/x-ndjson",
            "{\"op\":\"put\",\"kind\":\"key\",\"key\":\"aw==\",\"val\":\"\",\"ver\":4,"
                + "\"cursor\":\"c\"}\n"));

    assertThat(run("kv redis del k", address(old)).out()).isEqualTo("1\n");
    assertThat(run("kv watch k --limit 1", address(old)).out()).startsWith("put\tkey");
  }

  @Test
  void aNodeThatCannotReadTheHeadIsBelieved() throws IOException {
    try (TestServer node = new TestServer(TestServer.settings())) {
      CliRun run = run("kv put " + "\u00e9".repeat(4000) + " v", "127.0.0.1:" + node.port());

      assertThat(run.exitCode()).as(run.err()).isEqualTo(1);
    }
  }

  private CliRun run(String command, String endpoints) {
    return CliRun.of(
        (command.replace("FILE", file().toString()) + " -e " + endpoints).split(" ", -1));
  }

  private Path file() {
    return directory.resolve("file");
  }

  private HttpHandler stream(String type, String body) {
    return exchange -> {
      exchange.getResponseHeaders().set("Content-Type", type);
      exchange.getResponseHeaders().set("Cache-Control", "no-store");
      respond(exchange, 200, body);
    };
  }

  private String node(String body) throws IOException {
    HttpServer node = server();
    MockLevel.serve(node);
    MockNode.serve(node, "/", exchange -> respond(exchange, 200, body));
    return address(node);
  }

  /** A proxy that passes the probes on, and responds to all else with its own {@code status}. */
  private String losing(int status) throws IOException {
    HttpServer proxy = server();
    MockLevel.serve(proxy);
    MockNode.serve(proxy, "/livez", exchange -> respond(exchange, 200, "ok"));
    proxy.createContext("/", exchange -> respond(exchange, status, PAGE));
    return address(proxy);
  }

  private String foreign(HttpHandler handler) throws IOException {
    HttpServer server = server();
    server.createContext("/", handler);
    return address(server);
  }

  private void respond(HttpExchange exchange, int status, String text) throws IOException {
    if (exchange.getRequestMethod().equals("POST")) {
      posts.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
    }
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    try (exchange) {
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
      exchange.getResponseBody().write(body);
    }
  }

  private HttpServer server() throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    server.start();
    servers.add(server);
    return server;
  }

  private static String address(HttpServer server) {
    return "127.0.0.1:" + server.getAddress().getPort();
  }
}
