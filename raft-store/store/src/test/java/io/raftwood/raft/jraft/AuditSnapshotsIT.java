package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.entry.KernelCommand;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A state that has yet to be compared must not spread by a snapshot. */
class AuditSnapshotsIT {
  @TempDir Path directory;

  @Test
  void aReplicaTakesNoSnapshotByItselfUntilItIsVerified() {
    JRaftGroupSettings usual = JRaftGroupIT.settings(Duration.ofSeconds(1));
    JRaftGroupSettings eager =
        new JRaftGroupSettings(
            usual.electionTimeout(),
            usual.snapshotInterval(),
            usual.snapshotLogMargin(),
            1,
            usual.catchUpMargin(),
            usual.flushInterval(),
            usual.proposals(),
            usual.timeStepMax(),
            usual.snapshots(),
            false);
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, eager)) {
      int leader = cluster.awaitLeader();
      JRaftGroup verified = cluster.replica(leader);
      JRaftGroup doubted = cluster.replica((leader + 1) % 3);
      verified.propose(KernelCommand.Barrier.AUDIT.toCommand(), ReplicaCalls.deadline()).join();
      long audit = write(verified);
      verified.contained().verified(audit);

      for (int round = 0; round < 5; round++) {
        long index = write(verified);
        awaitSnapshot(cluster, verified, index);
      }
      assertThat(doubted.status().snapshotIndex()).isLessThanOrEqualTo(audit);

      doubted.contained().verified(doubted.status().appliedIndex());
      awaitSnapshot(cluster, doubted, audit + 1);
      assertThat(cluster.faults).isEmpty();
    }
  }

  private static long write(JRaftGroup leader) {
    leader.propose(ReplicaCalls.command("key", "value"), ReplicaCalls.deadline()).join();
    return leader.status().commitIndex();
  }

  private static void awaitSnapshot(InProcessCluster cluster, JRaftGroup replica, long index) {
    Await.until(
        InProcessCluster.PATIENCE,
        cluster::describe,
        () -> {
          write(cluster.replica(cluster.awaitLeader()));
          return replica.status().snapshotIndex() >= index;
        });
  }
}
