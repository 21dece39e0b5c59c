package io.raftwood.server.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.change.SharedBudget;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.Formations;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.memory.ByteBudget;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReplicaHostTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);

  private final ServerConfig config =
      ConfigLoader.load(Optional.empty(), Map.of(), List.of()).config();
  private final NodeAddress address = new NodeAddress("127.0.0.1", FreePorts.take(1).get(0));
  private final List<Throwable> faults = new CopyOnWriteArrayList<>();

  @TempDir Path directory;

  @Test
  void aTaskFollowsAReplicaThatIsStartedAnew() {
    AtomicInteger runs = new AtomicInteger();
    try (RocksDbTabletStore tablets =
            new RocksDbTabletStore(directory.resolve("tablets"), RocksDbSettings.DEFAULT);
        JRaftRuntime runtime = new JRaftRuntime(address);
        ReplicaHost host = host(runtime, tablets)) {
      runtime.start();
      host.onApplied(ClusterMap.META_GROUP, runs::incrementAndGet);
      host.start(ClusterMap.META_GROUP, loneMember());
      host.stop(ClusterMap.META_GROUP);
      host.start(ClusterMap.META_GROUP, loneMember());
      JRaftGroup meta = host.replica(ClusterMap.META_GROUP).orElseThrow();
      int before = runs.get();
      Await.until(LIMIT, () -> "it leads", meta::leads);

      meta.propose(
              new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand(), Deadline.after(LIMIT))
          .join();

      Await.until(LIMIT, () -> "the task runs again", () -> runs.get() > before);
    }
    assertThat(faults).isEmpty();
  }

  private ReplicaHost host(JRaftRuntime runtime, RocksDbTabletStore tablets) {
    return new ReplicaHost(
        runtime,
        ConfigTranslation.groups(config.raft(), config.storage()),
        new ReplicaHost.Disk(
            directory.resolve("raft"),
            tablets,
            group -> ReplicaDiskSpace.AMPLE,
            () -> 0,
            new SharedBudget(() -> 0),
            false),
        new GroupMachines(new TreeMetrics(new PrometheusRegistry()), holder -> false),
        new ClusterDirectory(),
        new ByteBudget(config.raft().queueBytesMax()),
        (what, cause) -> faults.add(cause));
  }

  private JoinOutcome.Joined loneMember() {
    String incarnation = Formations.incarnation(1);
    Formation.Member member =
        new Formation.Member("n1", Formations.member(1).http(), address, incarnation);
    return new JoinOutcome.Joined(
        NodeIdentity.fresh("n1", incarnation, 1).formed(new Formation(1, List.of(member)), 0),
        Optional.empty());
  }
}
