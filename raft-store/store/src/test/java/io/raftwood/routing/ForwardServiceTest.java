package io.raftwood.routing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.memory.ReplyScope;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ForwardServiceTest {
  private static final Command COMMAND = new Command(1, Optional.of(Bytes.of(1)), Bytes.of(2));

  private static final Query LONG = new Query(1, Bytes.utf8("long"));

  /** Who has so much is alone. */
  private static final int WHOLE_BUDGET = Integer.MAX_VALUE;

  private final LargeResponseBudget unsent = new LargeResponseBudget();
  private final FakeGroup replica = new FakeGroup();
  private Executor apart = Runnable::run;
  private final ForwardService service =
      new ForwardService(
          group -> group.equals(FakeGroup.NAME) ? Optional.of(replica) : Optional.empty(),
          query -> query.equals(LONG),
          task -> apart.execute(task),
          Runnable::run);

  @Test
  void proposesTheCommandWithTheTimeThatIsLeft() {
    ForwardReply.Result result = serve(write(FakeGroup.NAME));
    assertThat(result)
        .isEqualTo(new ForwardReply.Result(FakeGroup.RESULT, 7, ReadConsistency.LINEARIZABLE));
    assertThat(replica.proposed).containsExactly(COMMAND);
    assertThat(replica.deadlines.get(0).remainingMillis()).isBetween(1L, 60_000L);
  }

  /** A query may have to read the disk, which a network thread must not. */
  @Test
  void onlyCommandsAreQuick() {
    assertThat(service.isQuick(write(FakeGroup.NAME).encode().slice(0, PeerService.HEAD_BYTES)))
        .isTrue();
    assertThat(
            service.isQuick(read(ReadConsistency.LOCAL).encode().slice(0, PeerService.HEAD_BYTES)))
        .isFalse();
    assertThat(service.isQuick(Bytes.EMPTY)).isFalse();
  }

  @Test
  void answersQueriesWithTheConsistencyThatTheyWereReallyReadWith() {
    assertThat(serve(read(ReadConsistency.LOCAL)).consistency()).isEqualTo(ReadConsistency.LOCAL);
    assertThat(replica.queries).containsExactly(ReadConsistency.LOCAL);
  }

  @Test
  void declinesOnlyWritesThatAreMergedAndExpensive() {
    ForwardRequest merged = new ForwardRequest.Write(FakeGroup.NAME, 60_000, COMMAND, true);
    assertThat(serve(merged).result()).isEqualTo(FakeGroup.RESULT);

    replica.expensive = true;

    assertThat(serve(merged)).isEqualTo(ForwardRequest.Write.DECLINED);
    assertThat(serve(write(FakeGroup.NAME)).result()).isEqualTo(FakeGroup.RESULT);
    assertThat(replica.proposed).hasSize(2);
  }

  @Test
  void aGroupThatIsNotHereIsNotLedHere() {
    assertThat(catchThrowable(() -> serve(write("data-9"))))
        .isInstanceOfSatisfying(NotLeaderException.class, e -> assertThat(e.leader()).isEmpty());
  }

  @Test
  void failuresTravelAsWhatTheyAre() {
    replica.failsToPropose(1, new NotLeaderException(FakeGroup.NAME, Optional.of("node3")));
    assertThat(catchThrowable(() -> serve(write(FakeGroup.NAME))))
        .isInstanceOfSatisfying(
            NotLeaderException.class, e -> assertThat(e.leader()).contains("node3"));
    replica.onQuery =
        level -> CompletableFuture.failedFuture(new GroupUnavailableException("no quorum"));
    assertThatThrownBy(() -> serve(read(ReadConsistency.LINEARIZABLE)))
        .isInstanceOf(GroupUnavailableException.class)
        .hasMessage("no quorum");
  }

  @Test
  void anythingElseThatGoesWrongLeavesTheOutcomeUnknown() {
    replica.onPropose = attempt -> CompletableFuture.failedFuture(new IllegalStateException("x"));
    assertThatThrownBy(() -> serve(write(FakeGroup.NAME)))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aRequestThatCannotBeReadIsRefused() {
    assertThatThrownBy(() -> service.serve(Bytes.of(1, 2, 3)))
        .isInstanceOf(MalformedBytesException.class);
    assertThat(replica.proposed).isEmpty();
  }

  @Test
  void aLongQueryRunsOnTheExecutorForSuchAlsoOnceItHasWaited() {
    List<Runnable> tasks = new ArrayList<>();
    apart = tasks::add;
    CompletableFuture<Bytes> reply = service.serve(longRead(60_000).encode());
    assertThat(replica.queries).isEmpty();
    tasks.remove(0).run();
    assertThat(replica.queries).containsExactly(ReadConsistency.LINEARIZABLE);
    replica.executors.get(0).execute(() -> {});
    assertThat(tasks).hasSize(1);
    assertThat(ForwardReply.decode(FakeGroup.NAME, reply.join()).result())
        .isEqualTo(FakeGroup.RESULT);
  }

  @Test
  void aQueryKeepsItsWorkingMemoryWhileItsReplyIsSent() {
    WorkingMemory memory = new WorkingMemory(0, 1);
    List<Runnable> tasks = new ArrayList<>();
    apart = tasks::add;
    replica.onQuery =
        level -> {
          WorkingMemory.Grant grant = memory.grant(WorkingMemory.Purpose.QUERY);
          grant.growToSlot().join();
          ReplyScope.keep(grant);
          return CompletableFuture.completedFuture(new QueryResult(FakeGroup.RESULT, 7, level));
        };
    CompletableFuture<Boolean> busy =
        service.serve(longRead(60_000).encode()).thenApply(reply -> memory.isBusy());

    tasks.remove(0).run();

    assertThat(busy).isCompletedWithValue(true);
    assertThat(memory.isBusy()).isFalse();
  }

  @Test
  void aLongQueryIsRefusedWhenTooManyWait() {
    apart =
        task -> {
          throw new OverloadedException("too many long queries");
        };
    assertThatThrownBy(() -> serve(longRead(60_000))).isInstanceOf(OverloadedException.class);
    assertThat(serve(read(ReadConsistency.LOCAL)).result()).isEqualTo(FakeGroup.RESULT);
  }

  @Test
  void aLongQueryThatNobodyWaitsForAnyMoreIsNotAnswered() {
    assertThatThrownBy(() -> serve(longRead(0))).isInstanceOf(GroupUnavailableException.class);
    assertThat(replica.queries).isEmpty();
  }

  @Test
  void aLongAnswerWithoutRoomIsReadAgainOnceThereIsSome() {
    Bytes found = repliesLong();
    unsent.take(WHOLE_BUDGET);
    CompletableFuture<Bytes> reply = serveUnsent(read(ReadConsistency.LEASE));
    assertThat(reply).isNotDone();
    unsent.left(WHOLE_BUDGET);
    assertThat(replica.queries).hasSize(2);
    assertThat(ForwardReply.decode(FakeGroup.NAME, reply.join()).result()).isEqualTo(found);
    assertThat(unsent.take(WHOLE_BUDGET)).as("the answer has room").isFalse();
    unsent.left(reply.join().length());
    assertThat(unsent.take(WHOLE_BUDGET)).as("it has left").isTrue();
  }

  @Test
  void theLongResultOfAWriteIsDroppedWhenThePeerHasStoppedReading() {
    unsent.take(WHOLE_BUDGET);
    assertThat(
            ForwardReply.decode(FakeGroup.NAME, serveUnsent(write(FakeGroup.NAME)).join()).result())
        .isEqualTo(FakeGroup.RESULT);
    replica.onPropose =
        attempt ->
            CompletableFuture.completedFuture(new Committed(Bytes.wrap(new byte[100_000]), 7));

    assertThatThrownBy(
            () -> ForwardReply.decode(FakeGroup.NAME, serveUnsent(write(FakeGroup.NAME)).join()))
        .isInstanceOf(OutcomeUnknownException.class);
  }

  @Test
  void aLongAnswerForWhichNoRoomComesIsRefusedAsOverloaded() {
    repliesLong();
    unsent.take(WHOLE_BUDGET);
    for (int others = 0; others < 256; others++) {
      assertThat(unsent.await(100_000, Duration.ofHours(1))).isNotDone();
    }
    CompletableFuture<Bytes> reply = serveUnsent(read(ReadConsistency.LEASE));
    assertThatThrownBy(() -> ForwardReply.decode(FakeGroup.NAME, reply.join()))
        .isInstanceOf(OverloadedException.class);
    assertThat(replica.queries).hasSize(1);
  }

  @Test
  void longAnswersThatCannotBeReadAgainLeaveTheirRoomToOthers() {
    repliesLong();
    unsent.take(WHOLE_BUDGET);
    List<CompletableFuture<Bytes>> replies = new ArrayList<>();
    for (int i = 0; i < 256; i++) {
      replies.add(serveUnsent(read(ReadConsistency.LEASE)));
    }
    apart =
        task -> {
          throw new OverloadedException("too many long queries");
        };
    unsent.left(WHOLE_BUDGET);
    for (CompletableFuture<Bytes> reply : replies) {
      assertThatThrownBy(() -> ForwardReply.decode(FakeGroup.NAME, reply.join()))
          .isInstanceOf(OverloadedException.class);
    }
    assertThat(unsent.take(WHOLE_BUDGET)).isTrue();
  }

  @Test
  void theLongAnswerToACommandIsSentWhetherThereIsRoomOrNot() {
    Bytes result = Bytes.wrap(new byte[100_000]);
    replica.onPropose = attempt -> CompletableFuture.completedFuture(new Committed(result, 7));
    unsent.take(100 << 20);
    assertThat(unsent.take(result.length())).isFalse();

    CompletableFuture<Bytes> reply = serveUnsent(write(FakeGroup.NAME));
    assertThat(ForwardReply.decode(FakeGroup.NAME, reply.join()).result()).isEqualTo(result);
  }

  /** Each may find one of the longest values. */
  @Test
  void fewQueriesReadAtOnceAndTheOthersFollow() {
    List<CompletableFuture<Bytes>> replies = new ArrayList<>();
    AtomicInteger reading = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    replica.onQuery =
        level -> {
          most.accumulateAndGet(reading.incrementAndGet(), Math::max);
          if (replica.queries.size() < 20) {
            replies.add(serveUnsent(read(level))); // as if it came meanwhile
          }
          reading.decrementAndGet();
          return CompletableFuture.completedFuture(new QueryResult(FakeGroup.RESULT, 7, level));
        };
    replies.add(serveUnsent(read(ReadConsistency.LEASE)));
    assertThat(replies).hasSize(20).allMatch(CompletableFuture::isDone);
    assertThat(most).hasValue(4);
  }

  private Bytes repliesLong() {
    Bytes found = Bytes.wrap(new byte[100_000]);
    replica.onQuery = level -> CompletableFuture.completedFuture(new QueryResult(found, 7, level));
    return found;
  }

  private CompletableFuture<Bytes> serveUnsent(ForwardRequest request) {
    return service.serve(Optional.empty(), unsent, request.encode());
  }

  private static ForwardRequest longRead(long timeLeftMillis) {
    return new ForwardRequest.Read(
        FakeGroup.NAME, timeLeftMillis, ReadConsistency.LINEARIZABLE, LONG);
  }

  private ForwardReply.Result serve(ForwardRequest request) {
    return ForwardReply.decode(request.group(), service.serve(request.encode()).join());
  }

  private static ForwardRequest write(String group) {
    return new ForwardRequest.Write(group, 60_000, COMMAND);
  }

  private static ForwardRequest read(ReadConsistency consistency) {
    return new ForwardRequest.Read(FakeGroup.NAME, 60_000, consistency, new Query(1, Bytes.EMPTY));
  }
}
