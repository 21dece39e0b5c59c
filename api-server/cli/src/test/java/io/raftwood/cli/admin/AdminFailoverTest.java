package io.raftwood.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AdminFailoverTest {
  /** In place of an error: the node closes the connection without a response. */
  private static final String LOST = "lost";

  private final List<HttpServer> servers = new ArrayList<>();
  private final List<String> posts = new CopyOnWriteArrayList<>();

  @AfterEach
  void stop() {
    servers.forEach(server -> server.stop(0));
  }

  @ParameterizedTest
  @ValueSource(strings = {LOST, "outcome-unknown"})
  void aChangeThatMayHaveBeenExecutedIsNotSentAgain(String error) throws IOException {
    String first = node(error);
    CliRun run = CliRun.of("user", "rm", "ann", "-e", first + "," + node(""));

    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err())
        .contains(first + " gave no definite response: /admin/users/remove may have been executed");
    assertThat(posts).containsExactly(first);
  }

  @ParameterizedTest
  @ValueSource(strings = {"hash-tags on", "hash-tags off", "databases pin 1", "databases unpin 1"})
  void aChangeOfTheSlotRuleIsNotSentAgain(String command) throws IOException {
    String first = node(LOST);
    CliRun run = CliRun.of(("admin " + command + " -e " + first + "," + node("")).split(" "));

    assertThat(posts).containsExactly(first);
    assertThat(run.exitCode()).isEqualTo(3);
  }

  @ParameterizedTest
  @ValueSource(strings = {"admin hash-tags off", "user rm ann"})
  void aChangeGoesPastDeadAndFrozenNodes(String command) throws IOException {
    String deadBehindProxy = serve(HttpExchange::close);
    String frozen = serve(exchange -> {});
    String live = node("");
    String nodes = String.join(",", deadBehindProxy, frozen, live);
    CliRun run = CliRun.of((command + " -e " + nodes).split(" "));

    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(posts).containsExactly(live);
  }

  @Test
  void aChangeThatWasNotExecutedGoesToEachNodeOnce() throws IOException {
    List<String> nodes = List.of(node("no-quorum"), node("not-ready"));
    CliRun run = CliRun.of("user", "rm", "ann", "-e", String.join(",", nodes));

    assertThat(run.exitCode()).isEqualTo(3);
    assertThat(run.err()).contains("no node could serve", nodes.get(1) + ": HTTP 503 not-ready");
    assertThat(posts).containsExactlyInAnyOrderElementsOf(nodes);
  }

  @Test
  void aRaiseIsSafeToRepeat() throws IOException {
    String nodes = node(LOST) + "," + node("");

    assertThat(CliRun.of("admin", "level", "raise", "-o", "json", "-e", nodes).exitCode()).isZero();
  }

  /** A live node that fails each {@code POST} with {@code error}, unless that is empty. */
  private String node(String error) throws IOException {
    return serve(exchange -> {
      if (!exchange.getRequestMethod().equals("POST") || error.isEmpty()) {
        exchange.sendResponseHeaders(200, 2);
        exchange.getResponseBody().write(new byte[] {'{', '}'});
      } else if (!error.equals(LOST)) {
        exchange.getResponseHeaders().set("Error", error);
        exchange.sendResponseHeaders(503, -1);
      }
      exchange.close();
    });
  }

  private String serve(HttpHandler handler) throws IOException {
    HttpServer server =
        HttpServer.create(new InetSocketAddress(InetAddress.getByName("127.0.0.1"), 0), 0);
    String endpoint = "127.0.0.1:" + server.getAddress().getPort();
    MockNode.serve(
        server,
        "/",
        exchange -> {
          if (exchange.getRequestMethod().equals("POST")) {
            posts.add(endpoint);
          }
          handler.handle(exchange);
        });
    server.start();
    servers.add(server);
    return endpoint;
  }
}
