package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.applied;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.hashes;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static io.raftwood.raft.jraft.ReplicaCalls.putMany;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.remoting.rpc.RpcClient;
import com.alipay.remoting.rpc.RpcResponseFuture;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.ErrorResponse;
import com.alipay.sofa.jraft.rpc.RpcRequests.InstallSnapshotRequest;
import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.storage.SnapshotManifest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.Timeout.ThreadMode;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots from a leader to a replica that needs one, over real JRaft and RocksDB. */
class SnapshotTransferIT {
  private static final JRaftGroupSettings SETTINGS = JRaftGroupIT.SETTINGS;

  @TempDir Path directory;

  @Test
  void aReplicaPastLogTruncationCatchesUpBySnapshotAndHashesAreEqual() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      putMany(cluster, leader, 0, 200);
      int follower = (leader + 1) % 3;
      cluster.stop(follower);
      putMany(cluster, leader, 200, 400);
      cluster.replica(leader).control().snapshot().join();
      putMany(cluster, leader, 400, 500);
      // JRaft cuts the log up to the snapshot before the newest one.
      cluster.replica(leader).control().snapshot().join();
      putMany(cluster, leader, 500, 600);
      cluster.start(follower);
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () ->
              cluster.replica(follower).status().snapshotIndex() > 0
                  || applied(cluster, follower) >= applied(cluster, leader));
      assertThat(get(cluster, follower, "k599", ReadConsistency.LINEARIZABLE)).isEqualTo("v599");
      assertThat(get(cluster, follower, "k300", ReadConsistency.LINEARIZABLE)).isEqualTo("v300");
      assertThat(Set.copyOf(hashes(cluster, leader, 7))).hasSize(1);

      Path copied = cluster.replica(follower).directory().lastSnapshot();
      assertThat(copied).exists();
      cluster.replica(follower).control().snapshot().join();
      assertThat(copied).as("once there is a newer snapshot").doesNotExist();
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** As after a change of leaders: the new one begins behind its own, older snapshot. */
  @Test
  void aReplicaWhoseSnapshotIsNewerThanItsLeadersTakesEntries() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      for (int round = 0; round < 2; round++) {
        for (int i = 0; i < 10; i++) {
          put(cluster, leader, "k", round + "v" + i);
        }
        get(cluster, follower, "k", ReadConsistency.LINEARIZABLE);
        cluster.replica(follower).control().snapshot().join();
      }
      long term = cluster.replica(leader).status().term();
      AppendEntriesRequest question =
          AppendEntriesRequest.newBuilder()
              .setGroupId("data-0-0123456789abcdef")
              .setServerId(cluster.peer(leader).toString())
              .setPeerId(cluster.peer(follower).toString())
              .setTerm(term)
              .setPrevLogIndex(5)
              .setPrevLogTerm(term)
              .setCommittedIndex(0)
              .setData(ByteString.EMPTY)
              .build();
      Message reply = cluster.replica(follower).node().handleAppendEntriesRequest(question, null);
      assertThat(((AppendEntriesResponse) reply).getSuccess()).isTrue();
      assertThat(cluster.faults).isEmpty();
    }
  }

  /**
   * As a leader asks whose connection broke. JRaft before 1.4 answered neither this request nor any
   * later one.
   */
  @Test
  void aSnapshotThatIsAskedForAgainWhileItIsCopiedHoldsUpNothing() throws Exception {
    RpcClient client = new RpcClient();
    client.startup();
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS);
        SlowSnapshotSource source = new SlowSnapshotSource()) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      putMany(cluster, leader, 0, 10);
      get(cluster, follower, "k9", ReadConsistency.LINEARIZABLE);
      InstallSnapshotRequest install = install(cluster, leader, follower, source.port());
      String address = cluster.peer(follower).host() + ":" + cluster.peer(follower).port();
      int patience = (int) InProcessCluster.PATIENCE.toMillis();
      RpcResponseFuture first = client.invokeWithFuture(address, install, patience);
      source.awaitAsked();
      RpcResponseFuture second = client.invokeWithFuture(address, install, patience);
      assertThat(first.get(patience))
          .as("replaced by the second")
          .isInstanceOf(ErrorResponse.class);
      source.fail();
      assertThat(second.get(patience)).isInstanceOf(ErrorResponse.class);
      assertThat(client.invokeSync(address, install, patience)).isInstanceOf(ErrorResponse.class);
      assertThat(cluster.faults).isEmpty();
    } finally {
      client.shutdown();
    }
  }

  @Test
  @Timeout(value = 2, unit = TimeUnit.MINUTES, threadMode = ThreadMode.SEPARATE_THREAD)
  void aReplicaStopsWhileItWaitsForAPieceOfASnapshot() throws Exception {
    RpcClient client = new RpcClient();
    client.startup();
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS);
        SlowSnapshotSource source = new SlowSnapshotSource()) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      String address = cluster.peer(follower).host() + ":" + cluster.peer(follower).port();
      int patience = (int) InProcessCluster.PATIENCE.toMillis();
      RpcResponseFuture install =
          client.invokeWithFuture(
              address, install(cluster, leader, follower, source.port()), patience);
      source.awaitAsked();
      cluster.stopReplica(follower);
      assertThat(((ErrorResponse) install.get(patience)).getErrorCode())
          .isEqualTo(RaftError.ECANCELED.getNumber());
      assertThat(cluster.faults).isEmpty();
    } finally {
      client.shutdown();
    }
  }

  /** A frozen process keeps its connections, so the leader offers it a snapshot. */
  @Test
  void aLeaderGoesOnTakingSnapshotsWhileAFollowerIsFrozen() {
    JRaftGroupSettings frequent =
        new JRaftGroupSettings(
            SETTINGS.electionTimeout(),
            Duration.ofSeconds(1),
            0,
            SETTINGS.snapshotLogBytes(),
            SETTINGS.catchUpMargin(),
            SETTINGS.flushInterval(),
            SETTINGS.proposals(),
            SETTINGS.timeStepMax(),
            SETTINGS.snapshots(),
            false);
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, frequent)) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      cluster.stop(follower);
      CompletableFuture<Long> offered = new CompletableFuture<>();
      try (ScriptedServer frozen =
          new ScriptedServer(
              cluster.peer(follower).port(),
              new ScriptedProcessor<>(AppendEntriesRequest.class, (context, request) -> {}),
              new ScriptedProcessor<>(
                  InstallSnapshotRequest.class,
                  (context, request) -> offered.complete(applied(cluster, leader))))) {
        Await.until(
            InProcessCluster.PATIENCE,
            () -> "offered: " + offered.isDone() + ", " + cluster.describe(),
            () -> {
              put(cluster, leader, "k", "v");
              // Far enough that it cannot be a snapshot that was under way at the offer.
              return offered.isDone()
                  && cluster.replica(leader).status().snapshotIndex() > offered.join() + 100;
            });
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** Of a snapshot far ahead, to be had from somebody on loopback. */
  private static InstallSnapshotRequest install(
      InProcessCluster cluster, int leader, int follower, int port) {
    SnapshotMeta.Builder meta =
        SnapshotMeta.newBuilder().setLastIncludedIndex(1_000_000).setLastIncludedTerm(1);
    for (int number = 0; number < 3; number++) {
      meta.addPeers(cluster.peer(number).toString());
    }
    return InstallSnapshotRequest.newBuilder()
        .setGroupId("data-0-0123456789abcdef")
        .setServerId(cluster.peer(leader).toString())
        .setPeerId(cluster.peer(follower).toString())
        .setTerm(cluster.replica(leader).status().term())
        .setMeta(meta)
        .setUri("remote://127.0.0.1:" + port + "/1")
        .build();
  }

  /**
   * JRaft's replicator then waits for ever for a snapshot that it has forgotten ({@link
   * StalledReplicators}); found by {@code torture --seed 35}.
   */
  @Test
  void aFollowerThatRefusesEntriesWhileItGetsASnapshotGetsItAgain() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      putMany(cluster, leader, 0, 10);
      get(cluster, follower, "k9", ReadConsistency.LINEARIZABLE);
      cluster.stop(follower);
      try (RefusingFollower refusing = new RefusingFollower(cluster.peer(follower).port())) {
        putMany(cluster, leader, 10, 20);
        refusing.awaitAppend();
        for (int part = 2; part < 4; part++) {
          putMany(cluster, leader, part * 10, part * 10 + 10);
          cluster.replica(leader).control().snapshot().join();
        }
        refusing.refuseHeartbeats();
        refusing.awaitSnapshots(1);
        refusing.awaitSnapshots(2);
      }
      cluster.start(follower);
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> applied(cluster, follower) >= applied(cluster, leader));
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** In an idle group, where by itself no snapshot would follow the damaged one. */
  @Test
  void aDamagedStoredSnapshotIsRefusedReplacedAndSentAgain() throws IOException {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      cluster.stop(follower);
      for (int part = 0; part < 3; part++) {
        putMany(cluster, leader, part * 100, part * 100 + 100);
        cluster.replica(leader).control().snapshot().join();
      }
      long damaged = cluster.replica(leader).status().snapshotIndex();
      flipBitInStoredSnapshot(leader, ".sst");
      cluster.start(follower);
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> applied(cluster, follower) >= damaged || !cluster.faults.isEmpty());
      assertThat(cluster.faults).isEmpty();
      assertThat(cluster.replica(leader).status().snapshotIndex()).isGreaterThan(damaged);
      assertThat(get(cluster, follower, "k50", ReadConsistency.LINEARIZABLE)).isEqualTo("v50");
      assertThat(Set.copyOf(hashes(cluster, leader, 7))).hasSize(1);
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void aReplicaThatIsAheadOfItsDamagedSnapshotStarts() throws IOException {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, SETTINGS)) {
      cluster.awaitLeader();
      putMany(cluster, 0, 0, 10);
      cluster.replica(0).control().snapshot().join();
      putMany(cluster, 0, 10, 20);
      cluster.stop(0);
      flipBitInStoredSnapshot(0, SnapshotManifest.FILE_NAME);
      cluster.start(0);
      cluster.awaitLeader();
      cluster.replica(0).control().snapshot().join();
      assertThat(get(cluster, 0, "k15", ReadConsistency.LINEARIZABLE)).isEqualTo("v15");
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** In a file of its own: those of a snapshot are also the tablet's as long as it has them. */
  private void flipBitInStoredSnapshot(int number, String suffix) throws IOException {
    Path snapshots = directory.resolve("node" + number + "/raft/data-0/snapshot");
    try (Stream<Path> files = Files.walk(snapshots)) {
      Path struck = files.filter(file -> file.toString().endsWith(suffix)).findAny().orElseThrow();
      byte[] content = Files.readAllBytes(struck);
      content[content.length / 2] ^= 1;
      Files.delete(struck);
      Files.write(struck, content);
    }
  }
}
