package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.ask;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FillingIT {
  @TempDir Path directory;

  @Test
  void aReplicaServesLocalReadsOnceItHasCaughtUpAndNotBeforeEvenIfItRestarts() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, 1, JRaftGroupIT.SETTINGS)) {
      put(cluster, cluster.awaitLeader(), "k", "old");
      var files = new ReplicaDirectory(directory.resolve("node1/raft/data-0"));
      cluster.start(1);
      assertThat(files.isUnfilled()).isTrue();
      cluster.replica(0).control().addLearner(cluster.peer(1)).join();
      Await.until(InProcessCluster.PATIENCE, cluster::describe, () -> !files.isUnfilled());
      cluster.stop(0);
      assertThat(get(cluster, 1, "k", ReadConsistency.LOCAL)).isEqualTo("old");

      cluster.stop(1);
      cluster.start(1);
      assertThat(get(cluster, 1, "k", ReadConsistency.LOCAL)).isEqualTo("old");

      // This is what a replica leaves that stops with a part of the log applied.
      cluster.stop(1);
      files.setUnfilled(true);
      cluster.start(1);
      assertThatThrownBy(ask(cluster, 1, "k", ReadConsistency.LOCAL)::join)
          .hasCauseInstanceOf(GroupUnavailableException.class)
          .hasMessageContaining("has not been filled");
      assertThat(cluster.faults).isEmpty();
    }
  }
}
