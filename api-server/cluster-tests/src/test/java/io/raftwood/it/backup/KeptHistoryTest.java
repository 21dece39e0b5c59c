package io.raftwood.it.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.membership.join.DataDirectoryException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Only the second of two nodes keeps history, and requests go to the first. */
@Tag("cluster")
@Tag("long")
class KeptHistoryTest {
  private static final ClusterSpec SPEC =
      ClusterSpec.threeNodes().withNodes(2).with("cache.enabled", "false");

  @TempDir Path directory;

  @Test
  void onlyAnOrderEndsIt() throws Exception {
    try (Cluster cluster = EmbeddedCluster.start(SPEC, directory)) {
      NodeFiles keeper = cluster.node(1);
      restart(cluster, SPEC.with("history.retention", "1h"));
      restart(cluster, SPEC);
      assertThat(new PlainHttp(cluster).ask(1, "GET", "/admin/backup/history", "", "").text())
          .contains("3600000");

      // As release 1.3.0 leaves its data directory.
      cluster.stop(1);
      Path kept = keeper.data().resolve("kept-settings");
      Path aside = Files.move(kept, directory.resolve("aside"));
      assertThatExceptionOfType(DataDirectoryException.class)
          .isThrownBy(() -> cluster.launch(1))
          .withMessageContaining("has history, but history.retention is not set");
      Files.move(aside, kept);
      cluster.start(1);
      cluster.awaitSettled();

      assertRefusals(cluster);
      assertThat(keeper.data().resolve("raft/data-0/history")).exists();
      assertThat(keeper.logLines()).noneMatch(line -> line.contains("deleting the history"));
    }
  }

  private static void assertRefusals(Cluster cluster) throws IOException {
    for (String request :
        List.of(
            "POST /admin/split?group=data-0&slot=512&force=true",
            "POST /admin/grow?groups=2&force=true",
            "GET /admin/plan/grow?groups=2")) {
      String[] parts = request.split(" ", 2);
      assertThat(new PlainHttp(cluster).ask(0, parts[0], parts[1], "", "").header("Error"))
          .hasValueSatisfying(error -> assertThat(error).contains("a split ends the history"));
    }
    CommandsHere commands = new CommandsHere(cluster);
    assertThat(commands.run("admin grow --groups 2 --dry-run --end-history").ok())
        .contains("split data-1 off data-0");

    new PlacementAdmin(cluster).change("groups/place?group=data-0&voters=n2&force=true");
    assertThat(commands.run("admin groups place data-0 n1 --force").err())
        .contains("moving all replicas of data-0 ends the history");
    String plan = "/admin/plan/groups/place?group=data-0&voters=n1&force=true";
    PlainHttp http = new PlainHttp(cluster);
    assertThat(http.status(0, "GET", plan, "", "")).isEqualTo(409);
    assertThat(http.status(0, "GET", plan + "&end-history=true", "", "")).isEqualTo(200);
  }

  private static void restart(Cluster cluster, ClusterSpec spec) throws Exception {
    cluster.stop(1);
    cluster.node(1).writeConfig(spec, List.of(cluster.node(0), cluster.node(1)));
    cluster.start(1);
  }
}
