package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.SmallDisks;
import io.raftwood.it.workload.CacheWrites;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Other files fill the file system of a follower's cache to the last byte, under cache writes. */
class CacheDirectoryFullIT {
  private static final int FOLLOWER = 2;
  private static final String VALUE = "v".repeat(100_000);

  private ProcessCluster cluster;
  private int written;

  @Test
  void theReplicaOfTheCacheWaitsForRoomAndTheNodeGoesOn(@TempDir Path directory) throws Exception {
    Optional<String> objection = SmallDisks.objection(directory);
    assumeTrue(objection.isEmpty(), () -> objection.orElse(""));
    Path small = directory.resolve("small");
    try (SmallDisks disks = SmallDisks.mount(List.of(small), 330);
        CacheFiles others = CacheFiles.create(directory);
        ProcessCluster started =
            ProcessCluster.start(
                others
                    .in(ClusterSpec.threeNodes())
                    .withEnvironment(
                        FOLLOWER, Map.of("RAFTWOOD_CACHE_DIRECTORY", small.toString())),
                directory)) {
      cluster = started;
      new CacheWrites(cluster).awaitWhole();

      disks.fill(small, 0);
      await("the replica stops", () -> writes() && hasLogged("stopping the cache's replica"));
      await("data through that node", () -> ask(FOLLOWER, "/put?key=data", "v").status() == 200);
      await("a write that the replica misses", this::writes);
      disks.empty(small);

      String last = "/cache/get?consistency=local&key=k" + written;
      await("the replica has caught up", () -> ask(FOLLOWER, last, "").status() == 200);
      new CacheWrites(cluster).awaitWhole();
      assertThat(hasLogged("FAULT")).isFalse();
    }
  }

  private boolean writes() throws IOException {
    written++;
    return ask(0, "/cache/put?key=k" + written, VALUE).status() == 200;
  }

  private boolean hasLogged(String text) {
    return cluster.node(FOLLOWER).logLines().stream().anyMatch(line -> line.contains(text));
  }

  private void await(String what, Await.Condition condition) {
    Await.until(what, Cluster.READY_LIMIT, condition, cluster::logs);
  }

  private HttpReply ask(int node, String target, String body) throws IOException {
    return new PlainHttp(cluster).ask(node, "POST", target, "", body);
  }
}
