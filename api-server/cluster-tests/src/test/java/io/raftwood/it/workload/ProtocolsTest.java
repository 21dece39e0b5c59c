package io.raftwood.it.workload;

import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.TestSettings;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients of hustdb, DT and Redis work through all nodes while the leader is restarted. */
@Tag("cluster")
class ProtocolsTest {
  private static final int OPERATIONS = 5_000;

  @Test
  void everyResponseIsRightAndNothingIsLost(@TempDir Path directory) throws Exception {
    long seed = TestSettings.seed("protocols");
    ClusterSpec spec = ClusterSpec.calm().withFourIoThreads();
    List<Integer> redisPorts = FreePorts.take(spec.nodes());
    for (int i = 0; i < spec.nodes(); i++) {
      spec = spec.withEnvironment(i, Map.of("RAFTWOOD_REDIS_PORT", redisPorts.get(i).toString()));
    }
    try (Cluster cluster = EmbeddedCluster.start(spec, directory);
        Workloads workloads =
            new Workloads(
                cluster,
                new TreeWorkload(cluster),
                new RedisWorkload(redisPorts),
                new ModelWorkload(cluster, 1, OPERATIONS, seed))) {
      workloads.startAndInjectTwice(
          new FaultSchedule(cluster, 1, seed), FaultSchedule.Fault.STOP_LEADER);
      workloads.stopAndVerify();
    }
  }
}
