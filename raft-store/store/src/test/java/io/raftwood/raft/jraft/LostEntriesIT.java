package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.applied;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.jraft.log.DurableLogStorage;
import io.raftwood.recovery.BusyReplica;
import io.raftwood.recovery.LostEntries;
import io.raftwood.recovery.RecoveryRefusedException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Recovery from the only replica that is left, whose log may lack entries that it has applied. */
class LostEntriesIT {
  private static final int LOST = 5;

  @TempDir Path directory;

  @Test
  void noNewEntryIsPassedOverAndWhoJoinsGetsTheWholeState() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, 1, JRaftGroupIT.SETTINGS)) {
      int left = cluster.awaitLeader();
      for (int i = 0; i < 20; i++) {
        put(cluster, left, "k" + i, "v" + i);
      }
      for (int number = 0; number < 3; number++) {
        cluster.stop(number);
      }
      cutLog(directory.resolve("node" + left + "/raft/data-0/log"));
      JRaftGroup replica = cluster.start(left);
      replica.control().voteAlone().join();
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> replica.status().role() == Role.LEADER);

      Deadline deadline = Deadline.after(InProcessCluster.PATIENCE);
      assertThat(LostEntries.pass(replica, deadline)).isTrue();
      assertThat(LostEntries.pass(replica, deadline)).isFalse();
      put(cluster, left, "new", "written");
      assertThat(get(cluster, left, "new", ReadConsistency.LINEARIZABLE)).isEqualTo("written");
      assertThat(get(cluster, left, "k19", ReadConsistency.LINEARIZABLE)).isEqualTo("v19");

      replica.control().snapshot().join();
      replica.control().snapshot().join();
      cluster.start(3);
      replica.control().addLearner(cluster.peer(3)).join();
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> applied(cluster, 3) >= applied(cluster, left));
      assertThat(get(cluster, 3, "k19", ReadConsistency.LINEARIZABLE)).isEqualTo("v19");
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void aSoleVoterIsRecoveredWhileItElectsItself() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, JRaftGroupIT.SETTINGS)) {
      put(cluster, cluster.awaitLeader(), "k", "v");
      for (int i = 0; i < 10; i++) {
        cluster.stop(0);
        JRaftGroup replica = cluster.start(0);
        BusyReplica.whenFree(replica.control()::voteAlone);
      }
      assertThat(get(cluster, cluster.awaitLeader(), "k", ReadConsistency.LINEARIZABLE))
          .isEqualTo("v");
    }
  }

  @Test
  void aSnapshotWaitsForAnother() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, JRaftGroupIT.SETTINGS)) {
      JRaftGroup replica = cluster.replica(cluster.awaitLeader());
      put(cluster, 0, "k", "v");
      long written = applied(cluster, 0);
      replica.node().snapshot(status -> {});
      BusyReplica.whenFree(replica.control()::snapshot);
      assertThat(replica.status().snapshotIndex()).isGreaterThanOrEqualTo(written);
    }
  }

  @Test
  void otherFailuresOfAStepAreNotRetried() {
    Exception failure = new GroupUnavailableException("data-0: cannot write (EIO)");
    assertThatThrownBy(() -> BusyReplica.whenFree(() -> CompletableFuture.failedFuture(failure)))
        .isInstanceOf(RecoveryRefusedException.class)
        .hasMessage(failure.getMessage());
  }

  @Test
  void aQuarantinedReplicaIsNothingToRecoverFrom() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, JRaftGroupIT.SETTINGS)) {
      put(cluster, cluster.awaitLeader(), "k", "v");
    }
    ReplicaDirectory replica = new ReplicaDirectory(directory.resolve("node0/raft/data-0"));
    replica.set(ReplicaDirectory.Mark.DIVERGED, true);
    assertThat(replica.remains("data-0")).isEmpty();
    replica.set(ReplicaDirectory.Mark.DIVERGED, false);
    assertThat(replica.remains("data-0")).isPresent();
  }

  private static void cutLog(Path path) {
    DurableLogStorage log = new DurableLogStorage(path.toString(), new RaftOptions());
    LogStorageOptions options = new LogStorageOptions();
    options.setGroupId("data-0");
    options.setConfigurationManager(new ConfigurationManager());
    options.setLogEntryCodecFactory(LogEntryV2CodecFactory.getInstance());
    assertThat(log.init(options)).isTrue();
    assertThat(log.truncateSuffix(log.getLastLogIndex() - LOST)).isTrue();
    log.shutdown();
  }
}
