package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cluster.formation.Formation;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PlainHttp;
import io.raftwood.membership.join.DataDirectory;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.peer.NodeAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("cluster")
@Tag("long")
class InterruptedFoundingTest {
  @TempDir Path directory;

  @Test
  void aClusterGetsItsDefaultsAfterAnInterruptionInEachPhase() throws Exception {
    ClusterSpec spec =
        ClusterSpec.threeNodes().withNodes(1).withDataGroups(2).with("cache.enabled", "false");
    try (Cluster cluster = EmbeddedCluster.start(spec, directory)) {
      NodeFiles node = cluster.node(0);
      cluster.stop(0);
      node.wipe();
      for (int phase = 0; phase < 3; phase++) {
        interruptedStart(node, phase);
      }

      cluster.start(0);

      PlainHttp http = new PlainHttp(cluster);
      assertThat(http.ask(0, "GET", "/admin/hash-tags", "", "").text())
          .containsPattern("\"enabled\": *true");
      assertThat(http.ask(0, "GET", "/admin/json", "", "").text()).containsPattern("\"on\": *true");
      assertThat(http.ask(0, "GET", "/admin/healing", "", "").text()).contains("delayMillis");
      assertThat(http.ask(0, "POST", "/redis?db=15", "", "MSET a 1 zz 2").text()).startsWith("+OK");
      Await.until(
          "the end of the founding",
          Cluster.READY_LIMIT,
          () -> Files.notExists(node.data().resolve("founding")),
          cluster::logs);
    }
  }

  /** Leaves the identity as a start does that ends while it is new, prepared or formed. */
  private static void interruptedStart(NodeFiles node, int phase) {
    try (DataDirectory data = DataDirectory.open(node.data(), node.name(), List.of())) {
      NodeIdentity self = data.current();
      var member =
          new Formation.Member(
              node.name(),
              new NodeAddress("127.0.0.1", node.httpPort()),
              new NodeAddress("127.0.0.1", node.raftPort()),
              self.incarnation());
      Formation formation = new Formation(2, List.of(member));
      data.save(List.of(self, self.prepared(formation), self.formed(formation, 0)).get(phase));
    }
  }
}
