package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.applied;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.hashes;
import static io.raftwood.raft.jraft.ReplicaCalls.putMany;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.peer.tls.TlsMigrationStage;
import io.raftwood.raft.ReadConsistency;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** All that replicas send each other, over TLS. */
class SecuredReplicationIT {
  @TempDir Path directory;

  @Test
  void aLivingClusterGoesFromPlainToTls() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, JRaftGroupIT.SETTINGS)) {
      int written = 0;
      for (TlsMigrationStage pass :
          List.of(TlsMigrationStage.ACCEPT, TlsMigrationStage.DIAL, TlsMigrationStage.REQUIRE)) {
        cluster.enter(pass);
        for (int number = 0; number < 3; number++) {
          cluster.stop(number);
          putMany(cluster, cluster.awaitLeader(), written, written + 10);
          written += 10;
          cluster.start(number);
          int restarted = number;
          Await.until(
              InProcessCluster.PATIENCE,
              cluster::describe,
              () -> applied(cluster, restarted) >= applied(cluster, cluster.awaitLeader()));
        }
      }
      int leader = cluster.awaitLeader();
      assertThat(get(cluster, leader, "k0", ReadConsistency.LINEARIZABLE)).isEqualTo("v0");
      assertThat(Set.copyOf(hashes(cluster, leader, 7))).hasSize(1);
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void votesEntriesReadIndexesAndSnapshotsTravel() {
    try (InProcessCluster cluster =
        new InProcessCluster(directory, 3, 0, JRaftGroupIT.SETTINGS, TlsMigrationStage.REQUIRE)) {
      int first = cluster.awaitLeader();
      putMany(cluster, first, 0, 100);
      int follower = (first + 1) % 3;
      assertThat(get(cluster, follower, "k99", ReadConsistency.LINEARIZABLE)).isEqualTo("v99");
      cluster.stop(follower);
      for (int part = 1; part < 4; part++) {
        putMany(cluster, first, part * 100, part * 100 + 100);
        cluster.replica(first).control().snapshot().join();
      }
      cluster.start(follower);
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> applied(cluster, follower) >= applied(cluster, first));
      assertThat(directory.resolve("node" + follower).resolve("tablets").resolve("data-0@1"))
          .as("what a snapshot becomes")
          .exists();
      cluster.stop(first);
      int second = cluster.awaitLeader();
      putMany(cluster, second, 400, 500);
      cluster.start(first);
      cluster.awaitLeader();
      assertThat(get(cluster, first, "k499", ReadConsistency.LINEARIZABLE)).isEqualTo("v499");
      assertThat(Set.copyOf(hashes(cluster, cluster.awaitLeader(), 7))).hasSize(1);
      assertThat(cluster.faults).isEmpty();
    }
  }
}
