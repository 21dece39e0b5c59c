package io.raftwood.it.bench;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.load.LoadCommand;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** What {@code raftwood bench} sends is answered, whatever was sent to the cluster before. */
@Tag("cluster")
@Tag("long")
class LoadMixesTest {
  private static final List<String> MIXES =
      List.of(
          "50/50",
          "get2",
          "range",
          "zadd",
          "hset",
          "zadd",
          "cache-put",
          "cache-get",
          "batch",
          "batch-binary",
          "txn",
          "tree-insert",
          "tree-get",
          "tree-seek");

  @Test
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void everyMixIsRespondedWithoutErrors(@TempDir Path directory) throws IOException {
    try (Cluster cluster = EmbeddedCluster.start(ClusterSpec.calm(), directory)) {
      int port = cluster.node(0).http().getPort();
      assertThat(MIXES)
          .allSatisfy(mix ->
              assertThat(report(port, mix))
                  .contains("\"errors\":{}")
                  .doesNotContain("\"operations\":0,"));
    }
  }

  private static String report(int port, String mix) {
    StringWriter out = new StringWriter();
    int code =
        new CommandLine(new LoadCommand())
            .setOut(new PrintWriter(out))
            .execute(
                "--endpoints=127.0.0.1:" + port,
                "--mix=" + mix,
                "--keys=100",
                "--connections=2",
                "--warmup=0s",
                "--duration=1s",
                "-o=json");
    assertThat(code).isZero();
    return out.toString();
  }
}
