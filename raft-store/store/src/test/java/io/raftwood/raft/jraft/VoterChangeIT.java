package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.applied;
import static io.raftwood.raft.jraft.ReplicaCalls.ask;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static io.raftwood.raft.jraft.ReplicaCalls.putMany;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.TestFaultSwitch;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What holds while voters change. */
class VoterChangeIT {
  private static final JRaftGroupSettings SETTINGS = JRaftGroupIT.settings(Duration.ofSeconds(1));

  @TempDir Path directory;

  /**
   * The others may have elected a leader by now: they know nothing of the new voters.
   *
   * @param kept how many of the present voters stay; the fourth replica comes if it is two
   */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aLeaderWithoutTheOldVotersRepliesNoReadWhileTheirReplacementIsOpen(int kept) {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, 1, SETTINGS)) {
      int leader = cluster.awaitLeader();
      put(cluster, leader, "k", "v");
      get(cluster, leader, "k", ReadConsistency.LINEARIZABLE);
      cluster.start(3);
      staysInOffice(cluster.replica(leader));
      List<Integer> others = IntStream.range(0, 3).filter(n -> n != leader).boxed().toList();
      others.forEach(cluster::stop);
      List<PeerId> next =
          kept == 1
              ? List.of(cluster.peer(leader))
              : List.of(cluster.peer(leader), cluster.peer(others.get(0)), cluster.peer(3));
      ReplicaNode node = cluster.replica(leader).node();
      node.changePeers(Peers.configuration(next, List.of()), status -> {});
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> node.getCurrentConf().listPeers().size() == next.size() && holds(node, next));

      assertThatThrownBy(() -> get(cluster, leader, "k", ReadConsistency.LINEARIZABLE))
          .hasCauseInstanceOf(GroupUnavailableException.class);
      Await.until(
          InProcessCluster.PATIENCE,
          () -> "the lease is renewed",
          () -> catchThrowable(ask(cluster, leader, "k", ReadConsistency.LEASE)::join) != null);
      TestFaultSwitch.with(
          TestFault.READS_BY_NEW_VOTERS,
          () -> assertThat(get(cluster, leader, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("v"));
    }
  }

  /** Were it deleted now, the old voters could lose their majority, which an election needs. */
  @Test
  void aLeaderReportsAVoterThatLeavesUntilTheChangeIsCommitted() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, 0, SETTINGS)) {
      int leader = cluster.awaitLeader();
      JRaftGroup group = cluster.replica(leader);
      int staying = (leader + 1) % 3;
      int leaving = (leader + 2) % 3;
      put(cluster, leader, "k", "v");
      staysInOffice(group);
      cluster.stop(staying);
      List<PeerId> next = List.of(cluster.peer(leader), cluster.peer(staying));
      CompletableFuture<Void> change = group.control().changeVoters(next);
      Await.until(
          InProcessCluster.PATIENCE, cluster::describe, () -> group.status().voters().size() == 2);

      assertThat(group.status().learners()).containsExactly(cluster.peer(leaving));

      cluster.start(staying);
      change.join();
      assertThat(group.status().learners()).isEmpty();
    }
  }

  /** Else it would step down before the test has looked. */
  private static void staysInOffice(JRaftGroup leader) {
    leader.node().getOptions().setElectionTimeoutMs((int) InProcessCluster.PATIENCE.toMillis());
  }

  private static boolean holds(ReplicaNode node, List<PeerId> voters) {
    return Peers.fromJRaft(node.getCurrentConf().getPeers()).containsAll(voters);
  }

  /** In a group with one voter, and with nothing written since. */
  @Test
  @Timeout(120)
  void aLearnerThatWasRestartedAppliesItsLogAndStandsForElectionOnceItVotes() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, 1, SETTINGS)) {
      int leader = cluster.awaitLeader();
      cluster.start(1);
      cluster.replica(leader).control().addLearner(cluster.peer(1)).join();
      putMany(cluster, leader, 0, 10);
      awaitApplied(cluster, leader);
      cluster.stop(1);
      cluster.start(1);
      awaitApplied(cluster, leader);

      cluster
          .replica(leader)
          .control()
          .changeVoters(List.of(cluster.peer(0), cluster.peer(1)))
          .join();
      awaitApplied(cluster, leader);
      cluster.stop(leader);
      try (SlowVoter other = new SlowVoter(cluster.peer(leader).port())) {
        assertThat(other.next().request().getServerId())
            .isEqualTo(Peers.toJRaft(cluster.peer(1)).toString());
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  private static void awaitApplied(InProcessCluster cluster, int leader) {
    Await.until(
        InProcessCluster.PATIENCE,
        cluster::describe,
        () -> applied(cluster, 1) >= applied(cluster, leader));
  }
}
