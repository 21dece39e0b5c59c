package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.ask;
import static io.raftwood.raft.jraft.ReplicaCalls.command;
import static io.raftwood.raft.jraft.ReplicaCalls.deadline;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static io.raftwood.raft.jraft.ReplicaCalls.query;
import static io.raftwood.raft.jraft.ReplicaCalls.value;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResultCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.object.FoundKey;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.Family;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.queue.ProposalQueue;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What a leader may answer from its own state, while its lease holds. */
class LeaseReadIT {
  /**
   * The lease lasts nearly as long, so that it holds until the end of a test. No entry stores the
   * lag: a write would wait behind it while the leader is held.
   */
  private static final JRaftGroupSettings SETTINGS =
      JRaftGroupIT.settings(Duration.ofSeconds(5), Optional.empty());

  @TempDir Path directory;

  /** A follower can be faster: the leader applies an entry no earlier than others. */
  @Test
  void aLeaseReadIsNotOlderThanWhatAFollowerHasShown() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      // So long, and known to be so cheap, that it does not wait for the answer to the one before.
      String fresh = "new".repeat(ProposalQueue.BYTES_PER_ENTRY / 8);
      for (int i = 0; i < 8; i++) {
        put(cluster, leader, "k", fresh);
      }
      put(cluster, leader, "k", "old");
      int follower = (leader + 1) % 3;
      // It has a value to show from here on; the put may have needed the other one only.
      get(cluster, follower, "k", ReadConsistency.LINEARIZABLE);
      get(cluster, leader, "k", ReadConsistency.LINEARIZABLE);
      assertThat(ask(cluster, leader, "k", ReadConsistency.LEASE)).as("has a lease").isDone();
      CompletableFuture<Void> held = new CompletableFuture<>();
      CompletableFuture<Void> goOn = new CompletableFuture<>();
      cluster
          .replica(leader)
          .onApplied(() -> {
            held.complete(null);
            goOn.join();
          });
      try {
        write(cluster, leader, "other", "x");
        held.join();
        CompletableFuture<Committed> written = write(cluster, leader, "k", fresh);
        Await.until(
            InProcessCluster.PATIENCE,
            cluster::describe,
            () -> get(cluster, follower, "k", ReadConsistency.LOCAL).equals(fresh));
        CompletableFuture<QueryResult> read = ask(cluster, leader, "k", ReadConsistency.LEASE);
        assertThat(read).isNotDone();
        assertThat(written).isNotDone();
        goOn.complete(null);
        assertThat(value(read.join())).isEqualTo(fresh);
      } finally {
        goOn.complete(null);
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** The disks have no room for a purge, so only reads can move the time. */
  @Test
  void whatHasEndedByTheLeadersClockIsNotShownAndDoesNotComeBack() {
    // Entries are counted, so none may store the lag.
    JRaftGroupSettings settings =
        JRaftGroupIT.settings(JRaftGroupIT.SETTINGS.electionTimeout(), Optional.empty());
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, settings)) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      put(cluster, leader, "plain", "v");
      putFor(cluster, leader, "long", 3600).join();
      assertThat(linearizable(cluster, follower, "plain")).isEqualTo(ReadConsistency.LINEARIZABLE);
      assertThat(linearizable(cluster, follower, "long")).isEqualTo(ReadConsistency.LINEARIZABLE);

      CompletableFuture<Committed> admitted = putFor(cluster, leader, "short", 2);
      cluster.leave(DiskSpace.EXHAUSTED);
      long written = admitted.join().index();
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> linearizable(cluster, follower, "short") == ReadConsistency.LOCAL);
      assertThat(
              ((KvResult.Expiring) result(cluster, leader, "long", ReadConsistency.LEASE))
                  .millisLeft())
          .isLessThanOrEqualTo(3_598_000);
      assertThat(result(cluster, leader, "short", ReadConsistency.LOCAL))
          .isInstanceOf(KvResult.Expiring.class);
      assertThat(
              cluster
                  .replica(leader)
                  .queryByLease(state -> FoundKey.find(state, Bytes.utf8("short"))))
          .isEmpty();
      assertThat(query(cluster, leader, "long", ReadConsistency.LINEARIZABLE).appliedIndex())
          .as("nothing was written")
          .isEqualTo(written);

      assertThat(result(cluster, leader, "short", ReadConsistency.LEASE))
          .isEqualTo(new KvResult.Absent());
      assertThat(result(cluster, follower, "short", ReadConsistency.LINEARIZABLE))
          .isEqualTo(new KvResult.Absent());
      assertThat(query(cluster, leader, "short", ReadConsistency.LINEARIZABLE).appliedIndex())
          .isEqualTo(written + 1);
      assertThat(cluster.faults).isEmpty();
    }
  }

  private static CompletableFuture<Committed> putFor(
      InProcessCluster cluster, int leader, String key, long seconds) {
    KvCommand put = new KvCommand.Put(RecordId.key(Bytes.utf8(key)), Bytes.utf8("v"), seconds, 0);
    Command command = Command.of(Family.KV.id(), KvCommandCodec.encode(put));
    return cluster.replica(leader).propose(command, deadline());
  }

  /** The guarantee that a linearizable read of this replica gets. */
  private static ReadConsistency linearizable(InProcessCluster cluster, int number, String key) {
    return query(cluster, number, key, ReadConsistency.LINEARIZABLE).consistency();
  }

  private static KvResult result(
      InProcessCluster cluster, int number, String key, ReadConsistency consistency) {
    return KvResultCodec.decode(query(cluster, number, key, consistency).result());
  }

  private static CompletableFuture<Committed> write(
      InProcessCluster cluster, int leader, String key, String value) {
    return cluster.replica(leader).propose(command(key, value), deadline());
  }
}
