package io.raftwood.cli.tree;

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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Ranges that take several requests, against a node with scripted responses. */
class TreeRangePartsTest {
  private final List<String> forms = new CopyOnWriteArrayList<>();
  private final List<String> keys = new CopyOnWriteArrayList<>();

  /** The node answers with {@code data} in turn, and then loses every response. */
  private CliRun tree(String command, String... data) throws IOException {
    HttpServer node = node();
    MockNode.serve(
        node,
        "/dt/",
        exchange -> {
          try (exchange) {
            forms.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            if (forms.size() <= data.length) {
              respond(exchange, data[forms.size() - 1]);
            }
          }
        });
    return run(node, command + " --timeout 2 -e 127.0.0.1:%d");
  }

  private static HttpServer node() throws IOException {
    return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  }

  private static CliRun run(HttpServer node, String command) {
    MockLevel.serve(node);
    node.start();
    try {
      return CliRun.of(("tree " + command).formatted(node.getAddress().getPort()).split(" "));
    } finally {
      node.stop(0);
    }
  }

  private static void respond(HttpExchange exchange, String data) throws IOException {
    String envelope = "{'status':'success','code':0,'data':" + data + "}";
    byte[] body = envelope.replace('\'', '"').getBytes(UTF_8);
    try (exchange) {
      exchange.sendResponseHeaders(200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** A second copy would go on after the first has answered, and nobody would count its keys. */
  @Test
  void aSlowDeletionIsNotSentToAnotherNodeMeanwhile() throws IOException {
    HttpServer node = node();
    node.setExecutor(Thread::startVirtualThread);
    MockNode.serve(node, "/livez", exchange -> respond(exchange, "null"));
    CompletableFuture<String> data = new CompletableFuture<>();
    MockNode.serve(
        node,
        "/dt/delrange",
        exchange -> {
          keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          respond(exchange, data.completeOnTimeout("7,'more':false", 2, TimeUnit.SECONDS).join());
        });
    CliRun run = run(node, "delete-range t --all -e 127.0.0.1:%1$d,localhost:%1$d");
    assertThat(run.out()).as(run.err()).isEqualTo("7\n");
    assertThat(keys).hasSize(1);
  }

  @Test
  void aDeletionRepeatsWithNewKeysUntilNothingIsLeft() throws IOException {
    CliRun run = tree("delete-range t --to m", "7,'more':true", "0,'more':true", "2,'more':false");
    assertThat(run.out()).isEqualTo("9\n");
    assertThat(forms).containsOnly("tree_id=t&all=false&to=m");
    assertThat(keys).hasSize(3).doesNotHaveDuplicates();
  }

  @Test
  void anInterruptedDeletionSaysHowFarItCame() throws IOException {
    CliRun run = tree("delete-range t --all", "7,'more':true");
    assertThat(run.exitCode()).isEqualTo(6);
    assertThat(run.out()).isEmpty();
    assertThat(run.err())
        .contains("at least 7 keys are deleted")
        .doesNotContain("--idempotency-key");
  }

  @Test
  void aCountGoesOnAfterItsLastKey() throws IOException {
    CliRun run =
        tree("count t --prefix p --from p1", "7,'more':true,'last':'p8'", "2,'more':false");
    assertThat(run.out()).isEqualTo("9\n");
    assertThat(forms).containsExactly("tree_id=t&prefix=p&from=p1", "tree_id=t&prefix=p&from=p8");
  }

  @Test
  void aNodeThatIgnoresThePrefixIsNoticed() throws IOException {
    CliRun run = tree("range t --prefix p", "[['a','1'],['p','2']],'more':false");
    assertThat(run.exitCode()).isEqualTo(1);
    assertThat(run.out()).isEmpty();
    assertThat(run.err()).contains("ignores --prefix");
  }
}
