package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.storage.DurableFiles;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The election timeout outlasts these tests: whoever stands for election has not waited for it. */
class FirstElectionIT {
  private static final JRaftGroupSettings SETTINGS = JRaftGroupIT.settings(Duration.ofHours(1));

  @TempDir Path directory;

  /** The first voter starts first, and finds the others not up yet. */
  @Test
  void aNewGroupElectsItsFirstVoterAtOnce() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      awaitFirstVoterLeads(cluster);
      assertThat(cluster.replica(0).status().term()).isEqualTo(1);
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** The worst case: a node that was wiped is another peer and no founder, but this one is both. */
  @Test
  @Timeout(120)
  void aWipedFirstVoterGetsNoPreVoteFromAVoterThatHadALeader() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      awaitFirstVoterLeads(cluster);
      cluster.stop(2);
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> LevelFloor.isReached(cluster.replica(0).level()));
      ReplicaCalls.put(cluster, 0, "k", "v");
      cluster.stop(0);
      DurableFiles.deleteTree(directory.resolve("node0"));
      try (SlowVoter silent = new SlowVoter(cluster.peer(2).port())) {
        cluster.start(0);
        for (int round = 0; round < 10; round++) {
          RequestVoteRequest asked = silent.next().request();
          assertThat(asked.getPreVote()).as("only a pre-vote: %s", asked).isTrue();
        }
      }
      assertThat(cluster.replica(0).status().role()).isEqualTo(Role.FOLLOWER);
    }
  }

  private static void awaitFirstVoterLeads(InProcessCluster cluster) {
    Await.until(
        InProcessCluster.PATIENCE,
        cluster::describe,
        () -> cluster.replica(0).status().role() == Role.LEADER);
  }
}
