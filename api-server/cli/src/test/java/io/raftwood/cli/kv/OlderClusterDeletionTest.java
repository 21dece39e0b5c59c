package io.raftwood.cli.kv;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Deleting a range in a cluster that is not upgraded yet. */
class OlderClusterDeletionTest {
  private final List<String> batches = new CopyOnWriteArrayList<>();

  @ParameterizedTest
  @ValueSource(strings = {"unknown-path", "level-too-low:needs feature level 10"})
  void onlyAPrefixIsDeleted(String refusal) throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(node, "/", exchange -> respond(exchange, refusal));
    MockLevel.serve(node);
    node.start();
    try {
      String command = "kv hash del h --yes --endpoints 127.0.0.1:" + node.getAddress().getPort();
      for (String range : List.of(" --all", " --prefix a --to b")) {
        assertThat(CliRun.of((command + range).split(" ", 0)).exitCode()).isOne();
      }
      assertThat(batches).noneMatch(lines -> lines.contains("hdel"));
      assertThat(CliRun.of((command + " --prefix a").split(" ", 0)).out()).isEqualTo("1\n");
      assertThat(batches.getLast()).contains("hdel", "YQ==");
    } finally {
      node.stop(0);
    }
  }

  private void respond(HttpExchange exchange, String refusal) throws IOException {
    try (exchange) {
      String sent = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String path = exchange.getRequestURI().getPath();
      if (path.equals("/delrange")) {
        exchange.getResponseHeaders().set("Error", refusal);
        exchange.sendResponseHeaders(400, -1);
        return;
      }
      String body = "{\"records\":[{\"key\":\"YQ==\",\"ver\":1}],\"cursor\":null}";
      if (path.equals("/batch")) {
        batches.add(sent);
        body = "{\"status\":200}\n";
      }
      exchange.sendResponseHeaders(200, body.length());
      exchange.getResponseBody().write(body.getBytes(UTF_8));
    }
  }
}
