package io.raftwood.it.workload;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ProcessCluster;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** One fault after another, of one node at a time. A seed chooses nodes and durations. */
final class FaultSchedule {
  private static final long MILLI = 1_000_000;

  private final Cluster cluster;
  private final int dataGroups;
  private final Random random;
  private final List<String> done = new ArrayList<>();

  /** Kills and pauses need a {@link ProcessCluster}. A pause may outlast an election. */
  enum Fault {
    KILL_LEADER,
    PAUSE_LEADER,
    STOP_LEADER,
    KILL_ANY,
    PAUSE_ANY,
    STOP_ANY
  }

  FaultSchedule(Cluster cluster, int dataGroups, long seed) {
    this.cluster = cluster;
    this.dataGroups = dataGroups;
    this.random = new Random(seed);
  }

  /** Injects and heals each of {@code faults}, after a moment without any. */
  void injectEach(Fault... faults) throws IOException, InterruptedException {
    for (Fault fault : faults) {
      Await.pause((500 + random.nextInt(2500)) * MILLI);
      inject(fault, target(fault));
    }
  }

  /** Injects a fault that the seed chooses. */
  void injectAny() throws IOException, InterruptedException {
    injectEach(Fault.values()[random.nextInt(Fault.values().length)]);
  }

  /** Waits until the cluster can take {@code fault}; its node. The data groups take turns. */
  int target(Fault fault) {
    // The cache is lost if a second node fails before the first has its copy again.
    new CacheWrites(cluster).awaitWhole();
    return switch (fault) {
      case KILL_LEADER, PAUSE_LEADER, STOP_LEADER ->
          cluster.awaitLeader("data-" + done.size() % dataGroups);
      default -> random.nextInt(cluster.size());
    };
  }

  /** Injects {@code fault} at {@code node}, and heals it. */
  void inject(Fault fault, int node) throws IOException, InterruptedException {
    done.add(fault + " " + cluster.node(node).name());
    switch (fault) {
      case PAUSE_LEADER, PAUSE_ANY -> {
        processes().pause(node);
        Await.pause((500 + random.nextInt(4000)) * MILLI);
        processes().resume(node);
      }
      case KILL_LEADER, KILL_ANY -> {
        processes().kill(node);
        restart(node);
      }
      default -> {
        cluster.stop(node);
        restart(node);
      }
    }
  }

  /** What was done so far. */
  List<String> done() {
    return done;
  }

  private ProcessCluster processes() {
    return (ProcessCluster) cluster;
  }

  private void restart(int node) throws IOException {
    Await.pause(random.nextInt(2000) * MILLI);
    cluster.start(node);
  }
}
