package io.raftwood.membership.check;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.admin.GroupCheck;
import io.raftwood.admin.GroupCheck.ReplicaHash;
import io.raftwood.admin.JobProgress;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.FakeReplica;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.apply.StateHash;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HashCheckTest {
  private static final ClusterMap MAP = InitialPlacement.of(Formations.of(3, 1));

  private final ScheduledExecutorService scheduler = Executors.newSingleThreadScheduledExecutor();
  private final ClusterDirectory directory = new ClusterDirectory();
  private final Map<NodeAddress, Map<String, FakeReplica>> nodes = new HashMap<>();
  private final Map<NodeAddress, Integer> skips = new ConcurrentHashMap<>();
  private final AtomicLong ids = new AtomicLong();
  private final AtomicLong lostBarriers = new AtomicLong();
  private final List<String> turnedOff = new ArrayList<>();
  private final HashCheck check =
      new HashCheck(
          directory,
          turnedOff::contains,
          this::barrier,
          transport(),
          scheduler,
          ids::incrementAndGet);

  HashCheckTest() {
    directory.offer(MAP);
    for (NodeRecord node : MAP.nodes()) {
      Map<String, FakeReplica> replicas = new ConcurrentHashMap<>();
      MAP.groups().forEach(group -> replicas.put(group.name(), new FakeReplica(group.name())));
      nodes.put(node.raft(), replicas);
    }
  }

  @AfterEach
  void stop() {
    scheduler.shutdownNow();
  }

  @Test
  void equalReplicasOfEveryGroupAreEqual() throws Exception {
    List<GroupCheck> checks = run();
    assertThat(checks).extracting(GroupCheck::group).containsExactly("meta", "data-0");
    assertThat(checks).allMatch(GroupCheck::equal);
    assertThat(checks.get(0).replicas())
        .containsExactly(
            new ReplicaHash("n1", Optional.of("aa"), 7, ""),
            new ReplicaHash("n2", Optional.of("aa"), 7, ""),
            new ReplicaHash("n3", Optional.of("aa"), 7, ""));
  }

  @Test
  void aGroupThatIsTurnedOffIsLeftOut() throws Exception {
    turnedOff.add("data-0");
    assertThat(run()).extracting(GroupCheck::group).containsExactly("meta");
  }

  @Test
  void anUnreachableNodeIsNamed() throws Exception {
    nodes.remove(MAP.nodes().get(2).raft());
    GroupCheck meta = run().get(0);
    assertThat(meta.equal()).isFalse();
    assertThat(meta.replicas().get(2))
        .isEqualTo(new ReplicaHash("n3", Optional.empty(), 0, "unreachable"));
  }

  @Test
  void aReplicaThatSkippedTheBarrierGetsAnother() throws Exception {
    skips.put(MAP.nodes().get(1).raft(), 2);
    assertThat(run().get(0).equal()).isTrue();
    assertThat(ids.get()).isEqualTo(4);
  }

  @Test
  void aReplicaThatSkipsEveryBarrierIsReported() throws Exception {
    skips.put(MAP.nodes().get(1).raft(), 1000);
    GroupCheck meta = run().get(0);
    assertThat(meta.equal()).isFalse();
    assertThat(meta.replicas().get(1).detail()).startsWith("retry: ");
    assertThat(ids.get()).isEqualTo(6);
  }

  @Test
  void aReplicaThatIsNotThereYetIsReported() throws Exception {
    nodes.get(MAP.nodes().get(1).raft()).remove("data-0");
    assertThat(run().get(1).replicas().get(1).detail()).contains("does not run yet");
  }

  @Test
  void aReplicaThatIsBehindIsAwaitedUntilTheDeadline() {
    nodes.get(MAP.nodes().get(1).raft()).get("meta").applied = -1;
    List<GroupCheck> checks =
        check.check(JobProgress.until(Deadline.after(Duration.ofMillis(300)))).join();
    assertThat(checks.get(0).replicas().get(1).detail()).contains("not hashed before the deadline");
  }

  @Test
  void aGroupWithoutLeaderFailsTheCheck() {
    HashCheck without =
        new HashCheck(
            directory,
            turnedOff::contains,
            (group, id, deadline) ->
                CompletableFuture.failedFuture(new GroupUnavailableException("no leader")),
            transport(),
            scheduler,
            ids::incrementAndGet);
    assertThatThrownBy(
            () -> without.check(JobProgress.until(Deadline.after(Duration.ofSeconds(1)))).join())
        .hasCauseInstanceOf(GroupUnavailableException.class);
  }

  @Test
  void aBarrierThatIsLostWithItsLeaderIsFollowedByAnother() throws Exception {
    lostBarriers.set(2);
    assertThat(run()).hasSize(2).allMatch(GroupCheck::equal);
    assertThat(ids.get()).isEqualTo(4);
  }

  @Test
  void aGroupThatLosesEveryBarrierFailsTheCheck() {
    lostBarriers.set(1000);
    JobProgress progress = JobProgress.until(Deadline.after(Duration.ofDays(1)));
    assertThatThrownBy(() -> firstOfMeta(progress))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(ids.get()).isEqualTo(3);
  }

  @Test
  void noBarrierFollowsOneThatTimedOut() {
    lostBarriers.set(1);
    assertThatThrownBy(() -> firstOfMeta(JobProgress.until(Deadline.after(Duration.ZERO))))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(ids.get()).isEqualTo(1);
  }

  @Test
  void aRetryResumesACheckThatTimedOutWhileHashing() throws Exception {
    FakeReplica slow = timeOutAfterHashing(100);
    slow.hashes.get(1L).complete(new StateHash("aa", 7));
    List<GroupCheck> resumed = run();
    assertThat(resumed).extracting(GroupCheck::index).containsExactly(11L, 12L);
    assertThat(resumed.get(0).replicas().get(0).hash()).contains("aa");
    assertThat(run()).extracting(GroupCheck::index).containsExactly(13L, 14L);
  }

  @Test
  void aCheckThatTimedOutOnReplicationLagIsNotResumed() throws Exception {
    timeOutAfterHashing(0);
    assertThat(run()).extracting(GroupCheck::index).containsExactly(13L, 14L);
  }

  @Test
  void aJobResumesNothing() {
    timeOutAfterHashing(100);
    assertThat(check.check(JobProgress.whileAdvancing(Duration.ofDays(1))).join())
        .extracting(GroupCheck::index)
        .containsExactly(13L, 14L);
  }

  @Test
  void aResumedCheckGetsANewBarrierIfAReplicaHasForgottenItsHash() throws Exception {
    timeOutAfterHashing(100).hashes.clear();
    assertThat(run()).extracting(GroupCheck::index).containsExactly(13L, 12L);
  }

  private FakeReplica timeOutAfterHashing(long bytes) {
    FakeReplica slow = replicaThatHashesSlowly();
    slow.hashedBytes = () -> bytes;
    List<GroupCheck> checks = check.check(JobProgress.until(Deadline.after(Duration.ZERO))).join();
    assertThat(checks.get(0).replicas().get(0).detail()).startsWith("retry: not hashed");
    slow.applied = 11;
    return slow;
  }

  /** Each poll finds more hashed, but all of them take far longer than the timeout. */
  @Test
  void aJobWaitsForAReplicaThatAdvances() {
    JobProgress progress = JobProgress.whileAdvancing(Duration.ofMillis(49));
    List<Long> shown = new ArrayList<>();
    FakeReplica slow = replicaThatHashesSlowly();
    slow.hashedBytes =
        () -> {
          shown.add(progress.pending().get(0).bytes());
          if (shown.size() == 4) {
            slow.hashes.get(1L).complete(new StateHash("aa", 7));
          }
          return 100L * shown.size();
        };
    assertThat(firstOfMeta(progress).hash()).contains("aa");
    assertThat(shown).containsExactly(0L, 100L, 200L, 300L);
    assertThat(progress.pending()).isEmpty();
  }

  @Test
  void aJobGivesUpAReplicaThatStalls() {
    replicaThatHashesSlowly().hashedBytes = () -> 100;
    assertThat(firstOfMeta(JobProgress.whileAdvancing(Duration.ofMillis(100))).detail())
        .contains("not hashed before the deadline");
  }

  @Test
  void aCancelledJobStopsPolling() {
    JobProgress progress = JobProgress.whileAdvancing(Duration.ofDays(1));
    replicaThatHashesSlowly();
    progress.cancel();
    assertThat(firstOfMeta(progress).hash()).isEmpty();
  }

  @Test
  void aJobOutlivesALostReply() {
    FakeReplica slow = replicaThatHashesSlowly();
    AtomicLong polls = new AtomicLong();
    slow.hashedBytes =
        () -> {
          if (polls.incrementAndGet() == 2) {
            slow.hashes.get(1L).complete(new StateHash("aa", 7));
            throw new MalformedBytesException("lost");
          }
          return 100;
        };
    assertThat(firstOfMeta(JobProgress.whileAdvancing(Duration.ofDays(1))).hash()).contains("aa");
  }

  @Test
  void aReplicaThatMissesItsFirstRequestsIsNotUnreachable() {
    FakeReplica busy = replicaThatHashesSlowly();
    AtomicLong polls = new AtomicLong();
    busy.hashedBytes =
        () -> {
          if (polls.incrementAndGet() == 2) {
            busy.hashes.get(1L).complete(new StateHash("aa", 7));
          }
          throw new MalformedBytesException("lost");
        };

    assertThat(firstOfMeta(JobProgress.until(Deadline.after(Duration.ofDays(1)))).hash())
        .contains("aa");
  }

  /** The only one that is left of meta; it has applied the first barrier. */
  private FakeReplica replicaThatHashesSlowly() {
    nodes.keySet().retainAll(List.of(MAP.nodes().get(0).raft()));
    FakeReplica replica = nodes.get(MAP.nodes().get(0).raft()).get("meta");
    replica.applied = -1;
    replica.hashes.put(1L, new CompletableFuture<>());
    return replica;
  }

  private ReplicaHash firstOfMeta(JobProgress progress) {
    return check.check(MAP, MAP.group("meta").orElseThrow(), progress).join().replicas().get(0);
  }

  private List<GroupCheck> run() throws Exception {
    return check
        .check(JobProgress.until(Deadline.after(Duration.ofSeconds(20))))
        .get(30, TimeUnit.SECONDS);
  }

  /** Every replica takes the barrier, but those that are behind or skip it. */
  private CompletableFuture<Long> barrier(String group, long id, Deadline deadline) {
    if (lostBarriers.getAndDecrement() > 0) {
      return CompletableFuture.failedFuture(new OutcomeUnknownException("the leader stepped down"));
    }
    nodes.forEach((address, replicas) -> {
      FakeReplica replica = replicas.get(group);
      if (replica == null || replica.applied < 0) {
        return;
      }
      replica.applied = 10 + id;
      int left = skips.merge(address, -1, Integer::sum);
      if (left < 0) {
        CompletableFuture<StateHash> hash = new CompletableFuture<>();
        replica.hashes.put(id, hash);
        var unused =
            scheduler.schedule(
                () -> hash.complete(new StateHash("aa", 7)), 20, TimeUnit.MILLISECONDS);
      }
    });
    return CompletableFuture.completedFuture(10 + id);
  }

  private PeerTransport transport() {
    return (address, kind, request, timeout) -> {
      Map<String, FakeReplica> replicas = nodes.get(address);
      return replicas == null
          ? CompletableFuture.failedFuture(new PeerException("connection refused", false))
          : new StateHashService(
                  group -> Optional.ofNullable(replicas.get(group)).map(FakeReplica::hosted))
              .serve(request);
    };
  }
}
