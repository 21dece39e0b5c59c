package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.PeerId;
import io.raftwood.change.ChangeRing;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CommitNoticesIT {
  @TempDir Path directory;

  /** Regular heartbeats are further apart than the test waits. */
  @Test
  void bothFollowersLearnOfAnAwaitedEventWithoutAHeartbeat() {
    JRaftGroupSettings slow = JRaftGroupIT.settings(Duration.ofHours(2));
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, slow)) {
      reachLastFounder(cluster);
      JRaftGroup leader = cluster.replica(cluster.awaitLeader());
      ChangeRing events = leader.events().changes();
      for (long round = 1; round <= 20; round++) {
        long expected = round;
        events.asked();
        var write = leader.propose(ReplicaCalls.command("key", "value"), ReplicaCalls.deadline());
        Await.until(
            InProcessCluster.PATIENCE,
            cluster::describe,
            () -> {
              events.asked();
              return IntStream.range(0, 3)
                  .allMatch(
                      number -> cluster.replica(number).events().changes().changes() == expected);
            });
        write.join();
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** After a stream of writes, one follower lacks entries and both lack the commit index. */
  @Test
  void pacedFollowersServeReadsWithoutAHeartbeat() {
    JRaftGroupSettings slow = JRaftGroupIT.settings(Duration.ofHours(2));
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, slow)) {
      reachLastFounder(cluster);
      JRaftGroup leader = cluster.replica(cluster.awaitLeader());
      long index = 0;
      for (int i = 0; i < 200; i++) {
        index =
            leader
                .propose(ReplicaCalls.command("key", "value"), ReplicaCalls.deadline())
                .join()
                .index();
      }
      for (int number = 1; number < 3; number++) {
        JRaftGroup follower = cluster.replica(number);
        follower.hold(ReplicaCalls.deadline(), Runnable::run).join().close();
        assertThat(follower.status().appliedIndex()).isGreaterThanOrEqualTo(index);
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** The heartbeat of a read tells nothing of an entry that the follower has yet to acknowledge. */
  @Test
  void aLaggingFollowerServesReadsWithoutAHeartbeat() {
    JRaftGroupSettings slow = JRaftGroupIT.settings(Duration.ofHours(2));
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, slow)) {
      reachLastFounder(cluster);
      JRaftGroup leader = cluster.replica(cluster.awaitLeader());
      for (int round = 0; round < 200; round++) {
        var write = leader.propose(ReplicaCalls.command("key", "value"), ReplicaCalls.deadline());
        long index = write.join().index();
        JRaftGroup follower = cluster.replica(1 + round % 2);
        follower.hold(ReplicaCalls.deadline(), Runnable::run).join().close();
        assertThat(follower.status().appliedIndex()).isGreaterThanOrEqualTo(index);
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** It may start after the election, and the leader would try again only in an hour. */
  private static void reachLastFounder(InProcessCluster cluster) {
    ReplicaNode first = cluster.replica(0).node();
    Await.until(InProcessCluster.PATIENCE, cluster::describe, first::isLeader);
    PeerId last = Peers.toJRaft(cluster.peer(2));
    assertThat(first.getRpcService().connect(last.getEndpoint())).isTrue();
    first.renewReplicator(last);
  }
}
