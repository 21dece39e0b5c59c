package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The examples of the pages on batches and transactions are answered as they say. */
class DocumentedBatchesTest {
  private static final Pattern EXAMPLE =
      Pattern.compile(
          "(?m)^curl -X POST --data-binary \\$'([^']*)' 'http://127\\.0\\.0\\.1:808\\d([^']*)'\n"
              + "((?:# .*\n)+)");
  private static final Pattern NODE_ID = Pattern.compile("\"\\d+\\.\\d+\"");

  @TempDir Path directory;

  @Test
  void batchesAreAnsweredAsTheirPageSays() throws Exception {
    assertThat(played("batch.md")).isEqualTo(11);
  }

  @Test
  void transactionsAreAnsweredAsTheirPageSays() throws Exception {
    assertThat(played("txn.md")).isEqualTo(13);
  }

  private int played(String name) throws Exception {
    String page = Files.readString(Checkout.path("docs/api").resolve(name));
    int played = 0;
    try (Cluster cluster = EmbeddedCluster.start(ClusterSpec.calm().withNodes(1), directory);
        HustdbClient client = cluster.client(0, Duration.ofSeconds(15))) {
      Matcher examples = EXAMPLE.matcher(page);
      while (examples.find()) {
        String body = examples.group(1).replace("\\n", "\n");
        HttpReply response =
            client.request("POST", examples.group(2), body.getBytes(StandardCharsets.UTF_8));
        assertThat(said(response))
            .as(examples.group())
            .isEqualTo(examples.group(3).replaceAll("(?m)^# ", ""));
        played++;
      }
    }
    assertThat(played).isEqualTo(page.split("\ncurl ").length - 1);
    return played;
  }

  private static String said(HttpReply response) {
    return response.status() == 200
        ? NODE_ID.matcher(response.text()).replaceAll("\"...\"")
        : response.status() + " " + response.header("Error").orElseThrow() + "\n";
  }
}
