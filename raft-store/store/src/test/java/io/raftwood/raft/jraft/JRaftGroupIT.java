package io.raftwood.raft.jraft;

import static io.raftwood.raft.jraft.ReplicaCalls.applied;
import static io.raftwood.raft.jraft.ReplicaCalls.get;
import static io.raftwood.raft.jraft.ReplicaCalls.put;
import static io.raftwood.raft.jraft.ReplicaCalls.putMany;
import static io.raftwood.raft.jraft.ReplicaCalls.query;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import io.raftwood.kv.KvResult;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.ReplicationException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replicas over real JRaft and RocksDB. */
class JRaftGroupIT {
  /** Elections come late: most tests count on there being none while the machine stands still. */
  static final JRaftGroupSettings SETTINGS = settings(Duration.ofSeconds(3));

  @TempDir Path directory;

  static JRaftGroupSettings settings(Duration electionTimeout) {
    return settings(electionTimeout, JRaftGroupSettings.DEFAULT.timeStepMax());
  }

  static JRaftGroupSettings settings(Duration electionTimeout, Optional<Duration> timeStepMax) {
    return new JRaftGroupSettings(
        electionTimeout,
        Duration.ofMinutes(5),
        0,
        1L << 30,
        1000,
        Duration.ofSeconds(30),
        ProposalSettings.DEFAULT,
        timeStepMax,
        JRaftGroupSettings.DEFAULT.snapshots(),
        false);
  }

  @Test
  void oneReplicaAloneServes() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 1, SETTINGS)) {
      int leader = cluster.awaitLeader();
      assertThat(put(cluster, leader, "k", "v")).isEqualTo(new KvResult.Stored(1));
      assertThat(get(cluster, leader, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("v");
      cluster.stop(leader);
      cluster.start(leader);
      assertThat(cluster.awaitLeader()).isEqualTo(leader);
      assertThat(get(cluster, leader, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("v");
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void largeEntriesReachAFollowerFromMemoryAndFromTheLogOfALeaderThatHasRestarted() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      int behind = (leader + 1) % 3;
      cluster.stop(behind);
      // Around the size from which JRaft gets a placeholder, and side by side with small ones.
      List<Integer> sizes = new ArrayList<>(List.of(3 << 20, 3 << 20, 1, 12 << 20, 1));
      IntStream.range(0, 12).forEach(i -> sizes.add(ProposalSettings.ENTRY_BYTES + 4 - 6 * i));
      for (int i = 0; i < sizes.size(); i++) {
        put(cluster, leader, "k" + i, "v".repeat(sizes.get(i)));
      }
      cluster.stop(leader);
      cluster.stop(3 - leader - behind);

      cluster.start(leader);
      cluster.start(behind);
      cluster.awaitLeader();

      for (int i = 0; i < sizes.size(); i++) {
        assertThat(get(cluster, behind, "k" + i, ReadConsistency.LINEARIZABLE).length())
            .isEqualTo(sizes.get(i));
      }
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** JRaft queues 1,024 commits for the apply thread. */
  @Test
  void aFollowerWhoseApplyWaitsStillMakesAMajority() {
    CompletableFuture<Void> released = new CompletableFuture<>();
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      int follower = (leader + 1) % 3;
      cluster.stop((leader + 2) % 3);
      cluster.replica(follower).onApplied(released::join);
      try {
        IntStream.range(0, 1200).forEach(i -> put(cluster, leader, "k", "v" + i));
      } finally {
        released.complete(null);
      }

      assertThat(get(cluster, follower, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("v1199");
    }
  }

  @Test
  void everyReplicaAnswersLinearizableReadsAndOnlyTheLeaderProposes() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      assertThat(put(cluster, leader, "k", "one")).isEqualTo(new KvResult.Stored(1));
      assertThat(put(cluster, leader, "k", "two")).isEqualTo(new KvResult.Stored(2));
      for (int number = 0; number < 3; number++) {
        assertThat(get(cluster, number, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("two");
      }
      int follower = (leader + 1) % 3;
      assertThatThrownBy(() -> put(cluster, follower, "k", "three"))
          .isInstanceOf(CompletionException.class)
          .cause()
          .isInstanceOfSatisfying(
              NotLeaderException.class, e -> assertThat(e.leader()).contains("node" + leader));
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void leaseReadsAreAnsweredAtOnceAfterAReadIndexAndNotAfterATransfer() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      put(cluster, leader, "k", "v");
      get(cluster, leader, "k", ReadConsistency.LINEARIZABLE);
      QueryResult reply = query(cluster, leader, "k", ReadConsistency.LEASE);
      assertThat(reply.consistency()).isEqualTo(ReadConsistency.LEASE);

      int target = (leader + 1) % 3;
      Await.until(
          InProcessCluster.PATIENCE, cluster::describe, () -> handedOver(cluster, leader, target));
      put(cluster, target, "k", "w");
      assertThat(cluster.awaitLeader()).isEqualTo(target);
      assertThatThrownBy(() -> query(cluster, leader, "k", ReadConsistency.LEASE))
          .hasCauseInstanceOf(NotLeaderException.class);
      assertThat(get(cluster, leader, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("w");
      assertThat(cluster.faults).isEmpty();
    }
  }

  @Test
  void aStalledLeaderGivesWayAndServesNoReadUntilItHasRejoined() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int old = cluster.awaitLeader();
      put(cluster, old, "k", "old");
      get(cluster, old, "k", ReadConsistency.LINEARIZABLE);
      List<Integer> others = List.of((old + 1) % 3, (old + 2) % 3);
      DiskWatch disk = cluster.runtime(old).disk();
      NodeAddress one = cluster.runtime(others.get(0)).address();
      disk.conclude(new DiskWatch.Verdict(true, Set.of(one)));
      assertThat(get(cluster, old, "k", ReadConsistency.LEASE)).isEqualTo("old");

      NodeAddress other = cluster.runtime(others.get(1)).address();
      disk.conclude(new DiskWatch.Verdict(true, Set.of(one, other)));
      assertThat(cluster.replica(old).status().role()).isEqualTo(Role.STOPPED);
      assertThat(cluster.replica(old).queryByLease(rows -> true)).isEmpty();
      assertThatThrownBy(() -> query(cluster, old, "k", ReadConsistency.LEASE))
          .hasCauseInstanceOf(NotLeaderException.class);
      assertThatThrownBy(() -> put(cluster, old, "k", "refused"))
          .hasCauseInstanceOf(NotLeaderException.class);
      int successor =
          Await.value(
              InProcessCluster.PATIENCE,
              cluster::describe,
              () -> others.stream().filter(node -> cluster.replica(node).leads()).findFirst());
      put(cluster, successor, "k", "new");

      disk.conclude(new DiskWatch.Verdict(false, Set.of()));
      cluster.awaitLeader();
      assertThat(get(cluster, old, "k", ReadConsistency.LINEARIZABLE)).isEqualTo("new");
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** In some rounds both followers have the entry, and their replies reach no replicator. */
  @Test
  void anEntryInFlightCommitsAlthoughItsReplicatorsAreRenewed() throws Exception {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int number = cluster.awaitLeader();
      JRaftGroup leader = cluster.replica(number);
      for (int round = 0; round < 100; round++) {
        var write = leader.propose(ReplicaCalls.command("k", "v"), ReplicaCalls.deadline());
        LockSupport.parkNanos(round * 10_000L);
        leader.stalled.renew(Peers.toJRaft(cluster.peer((number + 1) % 3)));
        leader.stalled.renew(Peers.toJRaft(cluster.peer((number + 2) % 3)));
        assertThat(write.get().index()).isPositive();
      }
    }
  }

  @Test
  void aPlannedTransferLeavesNoOutcomeUnknown() throws InterruptedException {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      Writers writers = new Writers(cluster, 32);
      for (int transfer = 0; transfer < 10; transfer++) {
        int from = leader;
        int target = (leader + 1) % 3;
        writers.awaitMore(500);
        Await.until(
            InProcessCluster.PATIENCE, cluster::describe, () -> handedOver(cluster, from, target));
        leader = target;
      }
      writers.awaitMore(500);
      assertThat(writers.stop()).as("failures that are not safe to repeat").isEmpty();
      assertThat(cluster.faults).isEmpty();
    }
  }

  /**
   * Begins a transfer, which is refused while one is under way. JRaft gives it up if the target has
   * not caught up within an election timeout, which a stalled disk is enough for.
   */
  private static boolean handedOver(InProcessCluster cluster, int from, int target) {
    if (cluster.replica(from).status().role() == Role.LEADER) {
      cluster
          .replica(from)
          .control()
          .transferLeadership(cluster.peer(target))
          .exceptionally(inFlight -> null)
          .join();
    }
    return cluster.replica(target).status().role() == Role.LEADER;
  }

  @Test
  void aLearnerJoinsAndReplacesAVoter() {
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, 1, SETTINGS)) {
      int leader = cluster.awaitLeader();
      putMany(cluster, leader, 0, 100);
      int dead = (leader + 1) % 3;
      cluster.stop(dead);
      cluster.start(3);
      cluster.replica(leader).control().addLearner(cluster.peer(3)).join();
      Await.until(
          InProcessCluster.PATIENCE,
          cluster::describe,
          () -> applied(cluster, 3) >= applied(cluster, leader));
      assertThat(cluster.replica(3).status().role()).isEqualTo(Role.LEARNER);
      List<io.raftwood.raft.PeerId> voters = new ArrayList<>();
      for (int number = 0; number < 4; number++) {
        if (number != dead) {
          voters.add(cluster.peer(number));
        }
      }
      cluster.replica(leader).control().changeVoters(voters).join();
      ReplicaStatus status = cluster.replica(leader).status();
      assertThat(status.voters()).containsExactlyInAnyOrderElementsOf(voters);
      assertThat(status.learners()).isEmpty();
      put(cluster, leader, "after", "change");
      assertThat(get(cluster, 3, "after", ReadConsistency.LINEARIZABLE)).isEqualTo("change");
      assertThat(cluster.faults).isEmpty();
    }
  }

  /** JRaft by itself waits for the next entry if the new voter answers before it is waited for. */
  @Test
  void votersComeAndGoInAnIdleGroupOnABusyMachine() throws Exception {
    AtomicBoolean done = new AtomicBoolean();
    int burners = 4 * Runtime.getRuntime().availableProcessors();
    ExecutorService busy = Executors.newFixedThreadPool(burners);
    try (InProcessCluster cluster = new InProcessCluster(directory, 3, SETTINGS)) {
      int leader = cluster.awaitLeader();
      putMany(cluster, leader, 0, 10);
      for (int i = 0; i < burners; i++) {
        busy.submit(() -> {
          while (!done.get()) {
            Thread.onSpinWait();
          }
        });
      }
      List<io.raftwood.raft.PeerId> all =
          List.of(cluster.peer(0), cluster.peer(1), cluster.peer(2));
      List<io.raftwood.raft.PeerId> two = new ArrayList<>(all);
      two.remove(cluster.peer((leader + 1) % 3));
      for (int round = 0; round < 30; round++) {
        changed(cluster, leader, two);
        changed(cluster, leader, all);
      }
    } finally {
      done.set(true);
      busy.shutdown();
    }
  }

  private static void changed(
      InProcessCluster cluster, int leader, List<io.raftwood.raft.PeerId> voters) throws Exception {
    cluster
        .replica(leader)
        .control()
        .changeVoters(voters)
        .get(InProcessCluster.PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
    assertThat(cluster.replica(leader).status().voters())
        .containsExactlyInAnyOrderElementsOf(voters);
  }

  /** Threads that write to whoever leads, and go on after what was certainly not applied. */
  private static final class Writers {
    private final InProcessCluster cluster;
    private final AtomicLong written = new AtomicLong();
    private final List<Throwable> failures = new CopyOnWriteArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private volatile boolean stopped;

    Writers(InProcessCluster cluster, int count) {
      this.cluster = cluster;
      for (int i = 0; i < count; i++) {
        String key = "w" + i;
        Thread thread = new Thread(() -> write(key), key);
        thread.start();
        threads.add(thread);
      }
    }

    private void write(String key) {
      for (int i = 0; !stopped; i++) {
        try {
          put(cluster, i % 3, key, "v" + i);
          written.incrementAndGet();
        } catch (CompletionException e) {
          ReplicationException failure = (ReplicationException) e.getCause();
          if (!failure.certainlyNotApplied()) {
            failures.add(failure);
          }
        }
      }
    }

    void awaitMore(long count) {
      long until = written.get() + count;
      Await.until(InProcessCluster.PATIENCE, cluster::describe, () -> written.get() >= until);
    }

    List<Throwable> stop() throws InterruptedException {
      stopped = true;
      for (Thread thread : threads) {
        thread.join();
      }
      return failures;
    }
  }
}
