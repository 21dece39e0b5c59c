package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One node has grown to three. The first one loses its disk, and has only itself as a seed. */
@Tag("release")
class SecondClusterIT {
  private static final Duration LIMIT = Duration.ofSeconds(120);
  private static final int EXIT_REFUSED = 4;

  @TempDir Path directory;

  @Test
  void theFirstNodeStopsAndRejoinsByTheSeedsThatItNames() throws Exception {
    ClusterSpec spec = ClusterSpec.threeNodes().withNodes(1).with("cache.enabled", "false");
    try (ProcessCluster cluster = ProcessCluster.start(spec, directory)) {
      PlainHttp http = new PlainHttp(cluster);
      assertThat(http.status(0, "GET", "/put?key=balance&val=100", "", "")).isEqualTo(200);
      grow(cluster);

      cluster.kill(0);
      cluster.node(0).writeConfig(spec, List.of(cluster.node(0)));
      cluster.launch(0);
      assertThat(cluster.process(0).awaitExit(LIMIT)).as(cluster::logs).isEqualTo(EXIT_REFUSED);
      assertThat(cluster.node(0).logLines())
          .anyMatch(line -> line.contains("refused (NO_SEEDS)") && line.contains(",n3="));

      cluster.wipe(0);

      cluster.launch(0, Map.of(PackagedProgram.FOUNDING_WAIT, "1m"));

      assertThat(cluster.process(0).awaitExit(LIMIT)).as(cluster::logs).isEqualTo(EXIT_REFUSED);
      String seeds =
          cluster.node(0).logLines().stream()
              .filter(line -> line.contains("refused (CLUSTER_EXISTS)"))
              .map(line -> line.replaceAll(".*cluster.initial-nodes to ([^;]+);.*", "$1"))
              .findFirst()
              .orElseThrow();
      cluster.launch(0, Map.of("RAFTWOOD_CLUSTER_INITIAL_NODES", seeds));
      Await.until(
          "n1 has the data again",
          LIMIT,
          () ->
              http.ask(0, "GET", "/get?key=balance&consistency=local", "", "").text().equals("100"),
          cluster::logs);
    }
  }

  private void grow(ProcessCluster cluster) throws Exception {
    for (int i = 0; i < 2; i++) {
      CommandsHere commands = new CommandsHere(cluster);
      int added = cluster.prepareNode(directory);
      NodeFiles node = cluster.node(added);
      String http = "127.0.0.1:" + node.httpPort();
      String raft = "127.0.0.1:" + node.raftPort();
      String add = "admin nodes add %s --http %s --raft %s".formatted(node.name(), http, raft);
      if (i == 0) {
        assertThat(commands.run(add).err())
            .contains("names only itself", ",%s=%s/%s".formatted(node.name(), http, raft));
        cluster.node(0).writeConfig(cluster.spec(), List.of(cluster.node(0), node));
      }
      CommandsHere.Ending said = commands.run(add);
      assertThat(said.ok()).contains("accepted");
      assertThat(said.err())
          .contains("Add %s=%s/%s to cluster.initial-nodes".formatted(node.name(), http, raft));
      cluster.start(added);
    }
    PlacementAdmin admin = new PlacementAdmin(cluster);
    admin.change("groups/spread");
    admin.awaitSettled("three nodes");
  }
}
