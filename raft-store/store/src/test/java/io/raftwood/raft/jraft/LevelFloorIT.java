package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.ask;
import static io.raftwood.raft.jraft.ReplicaCalls.command;
import static io.raftwood.raft.jraft.ReplicaCalls.deadline;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.level.FeatureLevel;
import io.raftwood.peer.tls.TlsMigrationStage;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LevelFloorIT {
  @TempDir Path directory;

  /** A new leader proposes nothing until it knows the time, which keeps the raise back here. */
  @Test
  void anOldGroupServesNothingUntilItsLeaderHasRaisedIt() {
    InProcessCluster.storeAtFirstLevel(
        directory, 3, System.currentTimeMillis(), List.of(command("k", "old")));
    CompletableFuture<Void> clocksReply = new CompletableFuture<>();
    try (InProcessCluster cluster =
        new InProcessCluster(
            directory, 3, 0, JRaftGroupIT.SETTINGS, TlsMigrationStage.OFF, clocksReply)) {
      int first =
          Await.value(
              InProcessCluster.PATIENCE,
              cluster::describe,
              () ->
                  IntStream.range(0, 3)
                      .boxed()
                      .filter(n -> cluster.replica(n).leads())
                      .findFirst());
      assertRefused(cluster.replica(first).propose(command("k", "new"), deadline()));
      for (ReadConsistency consistency : ReadConsistency.values()) {
        assertRefused(ask(cluster, first, "k", consistency));
      }
      assertThat(cluster.replica(first).queryByLease(rows -> true)).isEmpty();

      clocksReply.complete(null);
      int leader = cluster.awaitLeader();
      assertThat(cluster.replica(leader).level()).isEqualTo(FeatureLevel.OLDEST_SERVED);
      assertThat(get(cluster, leader, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("old");
      assertThat(cluster.faults).isEmpty();
    }
  }

  private static void assertRefused(CompletableFuture<?> reply) {
    assertThatThrownBy(reply::join)
        .hasCauseInstanceOf(GroupUnavailableException.class)
        .hasMessageContaining("has not reached feature level");
  }
}
