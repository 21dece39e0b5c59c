package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.option.RpcOptions;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteResponse;
import com.alipay.sofa.jraft.util.Endpoint;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.PeerId;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** When a replica may stand for election. */
class CandidateIT {
  @TempDir Path directory;

  /**
   * As after a pause of leader and voter, when both wake up together. The leader has a lease again,
   * by this replica's answer to its heartbeat.
   */
  @Test
  @Timeout(120)
  void aReplicaThatHearsItsLeaderAgainDoesNotStandForElection() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, JRaftGroupIT.SETTINGS)) {
      int leader = cluster.awaitLeader();
      int voter = (leader + 1) % 3;
      int candidate = (leader + 2) % 3;
      cluster.stop(voter);
      cluster.stop(leader);
      try (SlowVoter slow = new SlowVoter(cluster.peer(voter).port())) {
        SlowVoter.Asked first = slow.next();
        assertThat(first.request().getPreVote()).isTrue();
        assertThat(heartbeat(first.request(), cluster.peer(leader), cluster.peer(candidate)))
            .isTrue();
        first.grant();
        assertThat(slow.next().request().getPreVote()).as("it asks around again").isTrue();
      }
    }
  }

  /** Else both would vote for themselves, and wait for the next election. */
  @Test
  @Timeout(120)
  void ofTwoThatGrantEachOtherAPreVoteTheSecondDoesNotStand() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, 2, JRaftGroupIT.SETTINGS)) {
      cluster.awaitLeader();
      int rival = cluster.peer(0).port() < cluster.peer(1).port() ? 0 : 1;
      cluster.stop(rival);
      try (SlowVoter slow = new SlowVoter(cluster.peer(rival).port())) {
        SlowVoter.Asked first = slow.next();
        RequestVoteRequest asked = first.request();
        RequestVoteRequest crossing =
            asked.toBuilder().setServerId(asked.getPeerId()).setPeerId(asked.getServerId()).build();
        ReplicaNode second = cluster.replica(1 - rival).node();
        assertThat(((RequestVoteResponse) second.handlePreVoteRequest(crossing)).getGranted())
            .isTrue();
        first.grant();
        assertThat(slow.next().request().getPreVote()).as("it asks around again").isTrue();
      }
    }
  }

  /** Else it would wait for one when it stands for election, and the leader's host has vanished. */
  @Test
  void aVoterThatWasRestartedConnectsToItsLeader() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 2, JRaftGroupIT.SETTINGS)) {
      int leader = cluster.awaitLeader();
      int voter = 1 - leader;
      cluster.stop(voter);
      ReplicaNode node = cluster.start(voter).node();
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> node.expectsEntries(Peers.toJRaft(cluster.peer(leader))));
    }
  }

  /** Whether {@code to} takes it. */
  private static boolean heartbeat(RequestVoteRequest asked, PeerId from, PeerId to)
      throws Exception {
    ReplicationClient client = new ReplicationClient();
    client.init(new RpcOptions());
    try {
      AppendEntriesRequest request =
          AppendEntriesRequest.newBuilder()
              .setGroupId(asked.getGroupId())
              .setServerId(Peers.toJRaft(from).toString())
              .setPeerId(Peers.toJRaft(to).toString())
              .setTerm(asked.getTerm() - 1)
              .setPrevLogIndex(0)
              .setPrevLogTerm(0)
              .setCommittedIndex(0)
              .build();
      Object reply =
          client.invokeSync(
              new Endpoint(to.host(), to.port()),
              request,
              null,
              InProcessCluster.PATIENCE.toMillis());
      return ((AppendEntriesResponse) reply).getSuccess();
    } finally {
      client.shutdown();
    }
  }
}
