package io.raftwood.it;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Groups split while they serve. The tests share a cluster, and each cuts at slots of its own. */
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class SplitTest {
  private static final int OPERATIONS = 4_000;

  private static Cluster cluster;
  private static Splits splits;
  private static List<Integer> redisPorts;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    ClusterSpec spec = ClusterSpec.calm();
    redisPorts = FreePorts.take(spec.nodes());
    for (int i = 0; i < spec.nodes(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", redisPorts.get(i).toString()));
    }
    cluster = EmbeddedCluster.start(spec, directory);
    splits = new Splits(cluster);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void everyResponseIsRightWhileAGroupAndItsChildSplit() throws Exception {
    try (Workloads workloads =
        new Workloads(
            cluster,
            new TreeWorkload(cluster),
            new ModelWorkload(
                cluster, RecordSteps.SPLITTING, OPERATIONS, TestSettings.seed("split")))) {
      workloads.start();
      workloads.awaitProgress(0.1);
      splits.at(512);
      splits.at(768);
      workloads.stopAndVerify();
    }
    assertThat(cluster.awaitEqualReplicas()).hasSize(5);
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void aSplitOutlivesItsCoordinatorAndLeavesNoSeed() throws Exception {
    int leader = cluster.awaitLeader("data-0");
    splits.begin(1);
    cluster.stop(leader);
    cluster.start(leader);
    splits.await(1);

    cluster.awaitEqualReplicas();
    for (int i = 0; i < cluster.size(); i++) {
      assertThat(cluster.node(i).data().resolve("seeds")).isEmptyDirectory();
    }
  }
}
