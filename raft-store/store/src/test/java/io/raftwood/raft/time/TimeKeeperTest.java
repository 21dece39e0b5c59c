package io.raftwood.raft.time;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.LocalReplica;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.entry.Entry;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand.StepTime;
import io.raftwood.raft.queue.BatchDelay;
import io.raftwood.raft.queue.ClusterClock;
import io.raftwood.raft.queue.EntrySink;
import io.raftwood.raft.queue.ProposalQueue;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TimeKeeperTest {
  private static final long DAY = 86_400_000;
  private static final long COMMIT_MILLIS = 3_000;

  private long wall = 1_700_000_000_000L;

  @Test
  void aSlowStepDoesNotPassForAnOutageWithTheNextLeader(@TempDir Path directory) {
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        LocalReplica replica = new LocalReplica(store, FeatureLevel.OLDEST_SERVED, List.of())) {
      replica.apply(wall, List.of(new StepTime(0, TimeComparison.MARGIN_MILLIS).toCommand()));
      long beforeOutage = wall;
      wall += DAY;
      ClusterClock clock = new ClusterClock(this::nanos, () -> wall);
      clock.observe(beforeOutage);
      TimeKeeper keeper = keeper(replica, clock);
      lead(keeper);
      long lockTaken = clock.stamp();
      long lockTakenInTheWorld = wall;
      assertThat(lockTaken).isGreaterThan(beforeOutage + DAY - 1_000);

      keeper.leaderStopped();
      lead(keeper);

      long passed = wall - lockTakenInTheWorld;
      assertThat(clock.stamp() - lockTaken)
          .isLessThanOrEqualTo(passed + passed / ClusterClock.SLEW_DIVISOR);
    }
  }

  private static void lead(TimeKeeper keeper) {
    keeper.leaderStarting();
    keeper.leaderStarted();
    keeper.tick();
    assertThat(keeper.settled()).isDone();
  }

  /** Of a single voter whose first entry takes long to commit. */
  private TimeKeeper keeper(LocalReplica replica, ClusterClock clock) {
    long slowUntil = wall + COMMIT_MILLIS;
    EntrySink sink =
        (bytes, outcome) -> {
          wall = Math.max(wall, slowUntil);
          Entry entry = EntryCodec.decode(bytes);
          List<Bytes> results = replica.apply(entry.stampMillis(), entry.commands());
          clock.observe(replica.state().applied().clockMillis());
          outcome.applied(results, replica.state().applied().index());
        };
    PeerService voter = WallClocks.service(() -> wall);
    WallClocks walls =
        new WallClocks(
            (address, kind, request, timeout) -> voter.serve(request),
            () -> List.of(new PeerId("h", 1, 0)),
            this::nanos);
    ProposalQueue proposals =
        new ProposalQueue(
            "g",
            ProposalSettings.DEFAULT,
            new ByteBudget(1 << 20),
            WorkingMemory.UNBOUNDED,
            clock,
            sink,
            BatchDelay.none());
    return new TimeKeeper(
        "g", Optional.of(Duration.ofDays(30)), replica.state(), clock, walls, proposals, sink);
  }

  private long nanos() {
    return Duration.ofMillis(wall).toNanos();
  }
}
