package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.PlainHttp;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("long")
class UnusableHistoryTest {
  @TempDir Path directory;

  @Test
  void oneThatCannotOpenRaisesTheAlarmAndAQuarantinedOneIsDeleted() throws Exception {
    ClusterSpec spec =
        ClusterSpec.calm().withNodes(1).withDataGroups(2).with("history.retention", "1h");
    try (Cluster cluster = EmbeddedCluster.start(spec, directory)) {
      assertThat(checks(cluster)).doesNotContain("history:");
      cluster.stop(0);
      Path raft = cluster.node(0).data().resolve("raft");
      try (Stream<Path> clusterIds = Files.list(raft.resolve("data-0/history"))) {
        Path log = clusterIds.findAny().orElseThrow().resolve("log");
        Files.delete(log);
        Files.createFile(log);
      }
      Files.createFile(raft.resolve("data-1/diverged"));
      assertThat(raft.resolve("data-1/history")).exists();

      cluster.launch(0);
      Await.until(
          "the quarantine",
          Cluster.READY_LIMIT,
          () -> checks(cluster).contains("divergence:data-1"),
          cluster::logs);
      SoftAssertions softly = new SoftAssertions();
      softly.assertThat(checks(cluster)).contains("history:n1", "cannot be opened for data-0");
      softly.assertThat(raft.resolve("data-1/history")).doesNotExist();
      softly.assertThat(raft.resolve("data-1/log")).isNotEmptyDirectory();
      softly
          .assertThat(deletions(cluster))
          .hasSize(1)
          .allMatch(line -> line.matches(".*data-1.*quarantined"));

      cluster.stop(0);
      cluster.node(0).writeConfig(spec.with("history.retention", "0"), List.of(cluster.node(0)));
      cluster.launch(0);
      Await.until(
          "the deletion",
          Cluster.READY_LIMIT,
          () -> Files.notExists(raft.resolve("data-0/history")),
          cluster::logs);
      softly
          .assertThat(deletions(cluster))
          .hasSize(2)
          .anyMatch(line -> line.matches(".*data-0.*history.retention is 0"));
      softly.assertAll();
    }
  }

  private static List<String> deletions(Cluster cluster) {
    return cluster.node(0).logLines().stream()
        .filter(line -> line.contains("deleting the history"))
        .toList();
  }

  private static String checks(Cluster cluster) throws IOException {
    return new PlainHttp(cluster).ask(0, "GET", "/readyz?verbose", "", "").text();
  }
}
