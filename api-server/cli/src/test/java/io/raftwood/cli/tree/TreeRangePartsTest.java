package io.raftwood.cli.tree;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.raftwood.cli.CliRun;
import io.raftwood.cli.MockLevel;
import io.raftwood.cli.MockNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;

/** Ranges that take several requests, against a node with scripted responses. */
class TreeRangePartsTest {
  private final List<String> forms = new CopyOnWriteArrayList<>();
  private final List<String> keys = new CopyOnWriteArrayList<>();

  /** The node answers with {@code data} in turn, and then loses every response. */
  private CliRun tree(String command, String... data) throws IOException {
    HttpServer node =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    MockNode.serve(
        node,
        "/dt/",
        exchange -> {
          try (exchange) {
            forms.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            keys.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
            if (forms.size() <= data.length) {
              String envelope =
                  "{'status':'success','code':0,'data':" + data[forms.size() - 1] + "}";
              byte[] body = envelope.replace('\'', '"').getBytes(UTF_8);
              exchange.sendResponseHeaders(200, body.length);
              exchange.getResponseBody().write(body);
            }
          }
        });
    MockLevel.serve(node);
    node.start();
    try {
      String line = "tree " + command + " --timeout 2 -e 127.0.0.1:" + node.getAddress().getPort();
      return CliRun.of(line.split(" "));
    } finally {
      node.stop(0);
    }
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
