package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The groups have split, and this node does not know it yet. */
class SplitRoutingTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final FakeNetwork network = new FakeNetwork();
  private final RequestRouter router =
      new RequestRouter(
          network, group -> Optional.empty(), network, timer, PATIENCE, PATIENCE, query -> true);
  private final Bundle bundle = router.bundle();
  private final List<String> applied = new CopyOnWriteArrayList<>();

  @BeforeEach
  void split() {
    network.leader = Optional.of("node1");
    network.replies("node1", request -> CompletableFuture.completedFuture(serve(request)));
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void aWriteFollowsItsSlot() {
    write(900, options().alone()).join();

    assertThat(applied).containsExactly("data-1 900");
  }

  @ParameterizedTest
  @EnumSource(ReadConsistency.class)
  void aReadFollowsItsSlot(ReadConsistency consistency) {
    RequestOptions options =
        new RequestOptions(
            consistency, false, Deadline.after(PATIENCE), Optional.empty(), Runnable::run);

    assertThat(router.read(900, new Query(1, Bytes.EMPTY), options).join().value())
        .isEqualTo(Bytes.utf8("data-1"));
  }

  @Test
  void aRequestThatReliesOnTheOldGroupsFailsWithoutEffect() {
    assertThatThrownBy(write(3, options().alone().plannedAt(0))::join)
        .hasCauseInstanceOf(SlotsMovedException.class);
    assertThat(applied).isEmpty();
  }

  @Test
  void aBundleIsDividedAnewInItsOldOrder() {
    send(900, 3, 800, 2, 901).forEach(CompletableFuture::join);

    assertThat(applied)
        .containsExactly("data-1 900", "data-1 800", "data-1 901", "data-0 3", "data-0 2");
  }

  @Test
  void aBundleKeepsItsOrderIfTheSplitBecomesKnownWhileItIsGathered() {
    CompletableFuture<Replicated<Bytes>> first = write(900, options());
    network.slotEpoch = 1;
    send(901).forEach(CompletableFuture::join);
    first.join();

    assertThat(applied).containsExactly("data-1 900", "data-1 901");
  }

  @Test
  void anAtomicBundleThatFollowsASplitIsCountedOnce() {
    assertThat(bundle.split()).isEmpty();
    send(900, 901).forEach(CompletableFuture::join);
    assertThat(network.counted).containsExactly("/batch");
  }

  @Test
  void aWakingCommandIsLeftOutIfASplitWouldLetItOvertake() {
    var before = write(900, options());
    bundle.orderNext(Optional.of("publish"));
    List<CompletableFuture<Replicated<Bytes>>> later = send(3, 901);
    before.join();
    later.forEach(
        reply -> assertThatThrownBy(reply::join).hasCauseInstanceOf(SlotsMovedException.class));
    assertThat(applied).containsExactly("data-1 900");
  }

  @Test
  void wakingCommandsOfOneKindAndLaterPlainOnesStayParallel() {
    network.slotEpoch = 1;
    List<CompletableFuture<Replicated<Bytes>>> replies = new ArrayList<>();
    for (int slot : List.of(900, 3, 901)) {
      bundle.orderNext(Optional.of("zadd"));
      replies.add(write(slot, options()));
    }
    replies.addAll(send(4));
    replies.forEach(CompletableFuture::join);
    assertThat(applied).containsExactly("data-1 900", "data-1 901", "data-0 3", "data-0 4");
  }

  @Test
  void anAtomicBundleIsNeverDivided() {
    assertThat(bundle.split()).isEmpty();

    send(900, 3)
        .forEach(
            reply -> assertThatThrownBy(reply::join).hasCauseInstanceOf(SlotsMovedException.class));
    assertThat(applied).isEmpty();
    assertThat(bundle.split()).contains("the commands belong to 2 groups");
  }

  @Test
  void aRequestThatTimesOutOnTheFenceSaysSo() {
    fenceLowerHalf();
    RequestOptions due =
        new RequestOptions(
            ReadConsistency.LEASE,
            false,
            Deadline.after(Duration.ZERO),
            Optional.empty(),
            Runnable::run);

    assertFenced(write(3, due));
  }

  @Test
  void anAtomicBundleThatMeetsTheFenceCanBeRetried() {
    fenceLowerHalf();
    List<CompletableFuture<Replicated<Bytes>>> replies =
        List.of(write(900, options()), write(3, options()));

    assertThat(bundle.split()).isEmpty();
    bundle.send();

    replies.forEach(SplitRoutingTest::assertFenced);
    assertThat(bundle.split()).isEmpty();
    assertThat(applied).isEmpty();
  }

  @Test
  void aWriteInDoubtFollowsASplit() {
    writeWithLostReply(0).join();
    assertThat(applied).containsExactly("data-1 900");
  }

  @Test
  void aWriteInDoubtDoesNotFollowAPinToAGroupThatCannotKnowIt() {
    assertThatThrownBy(writeWithLostReply(1)::join)
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThat(applied).isEmpty();
  }

  private CompletableFuture<Replicated<Bytes>> writeWithLostReply(int ruleEpoch) {
    network.replies(
        "node1",
        request -> {
          network.ruleEpoch = ruleEpoch;
          split();
          return CompletableFuture.failedFuture(new PeerException("lost", true));
        });
    return write(900, options().alone().withKey(Optional.of(Bytes.utf8("once"))));
  }

  private void fenceLowerHalf() {
    network.slotEpoch = 1;
    network.ruleChanging = true;
    network.group = Optional.empty();
  }

  private static void assertFenced(CompletableFuture<?> reply) {
    assertThatThrownBy(reply::join)
        .hasCauseInstanceOf(GroupUnavailableException.class)
        .hasMessageContaining("hash tags are being turned on or off");
  }

  private List<CompletableFuture<Replicated<Bytes>>> send(int... slots) {
    List<CompletableFuture<Replicated<Bytes>>> replies =
        IntStream.of(slots).mapToObj(slot -> write(slot, options())).toList();
    bundle.send();
    return replies;
  }

  private CompletableFuture<Replicated<Bytes>> write(int slot, RequestOptions options) {
    return router.write(slot, 1, Bytes.utf8(Integer.toString(slot)), options);
  }

  private RequestOptions options() {
    return new RequestOptions(
        ReadConsistency.LEASE,
        false,
        Deadline.after(PATIENCE),
        Optional.empty(),
        Runnable::run,
        Optional.of(bundle));
  }

  private Bytes serve(ForwardRequest request) {
    if (request.slotEpoch() == 0) {
      return ForwardReply.encode(new SlotsMovedException(request.group()));
    }
    Bytes result =
        request instanceof ForwardRequest.Write write
            ? apply(write.group(), write.command())
            : Bytes.utf8(request.group());
    return ForwardReply.encode(new ForwardReply.Result(result, 1, ReadConsistency.LINEARIZABLE));
  }

  private Bytes apply(String group, Command command) {
    if (command.family() == Family.BUNDLE.id()) {
      return BundleCodec.results(
          BundleCodec.commands(command.payload()).stream()
              .map(part -> apply(group, part))
              .toList());
    }
    applied.add(group + " " + command.payload().toUtf8());
    return Bytes.EMPTY;
  }
}
