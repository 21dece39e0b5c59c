package io.raftwood.routing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.Message;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.Bundle;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.store.KeyedTransactions;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Writes of Redis clients at a node whose leader applies them and dies before it answers. */
class RedisFailoverTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final Duration SILENCE = Duration.ofMillis(20);
  private static final RedisCommand INCR = command("incr", "n");
  private static final RedisCommand SCRIPT = command("eval", "return redis.call('incr','n')", "0");

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final FakeNetwork network = new FakeNetwork();
  private final RequestRouter router =
      new RequestRouter(
          network, group -> Optional.empty(), network, timer, PATIENCE, SILENCE, query -> true);
  private InMemoryRedis group = new InMemoryRedis();
  private int level = RetryKey.LEVEL;
  private final RedisStore store =
      new ReplicatedRedisStore(new KeyedTransactions(router, () -> level), group, any -> false);

  @BeforeEach
  void letTheFirstLeaderDie() {
    network.leader = Optional.of("node1");
    network.replies(
        "node1",
        request -> {
          group.apply(sent(0));
          network.leader = Optional.of("node2");
          return CompletableFuture.failedFuture(new PeerException("connection lost", true));
        });
    network.replies("node2", request -> applyLatest());
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void aTransactionIsAppliedOnceAndGetsItsReply() {
    List<Event> events = new ArrayList<>();
    group.onEvents(events::addAll);
    assertThat(ask(multi(INCR, command("publish", "news", "hello"))))
        .isEqualTo(new RedisReply.Array(List.of(number(1), number(0))));
    assertThat(network.asked).containsExactly("node1", "node2");
    assertThat(group.call("INCR", "n")).isEqualTo(number(2));
    assertThat(events).filteredOn(Message.class::isInstance).hasSize(1);
  }

  @Test
  void aTransactionIsNotAbortedByItsOwnFirstCopy() {
    RedisTransaction.Watched key = new RedisTransaction.Watched(0, Bytes.utf8("n"));
    group.call("SET", "n", "1");
    RedisReply revision = group.execute(key.revision(), options(Optional.empty())).join().value();
    assertThat(
            ask(
                new RedisTransaction(
                    Map.of(key, ((RedisReply.Number) revision).number()), List.of(INCR))))
        .isEqualTo(new RedisReply.Array(List.of(number(2))));
  }

  @Test
  void pipelinedScriptsAreAppliedOnceAndInOrder() {
    assertThat(pipeline(SCRIPT, SCRIPT, SCRIPT))
        .extracting(reply -> reply.join().value())
        .containsExactly(number(1), number(2), number(3));
    assertThat(group.call("INCR", "n")).isEqualTo(number(4));
  }

  @Test
  void aPipelineWithAPlainWriteIsNotSentAgain() {
    pipeline(SCRIPT, INCR).forEach(RedisFailoverTest::assertUnknown);
    assertThat(network.asked).containsExactly("node1");
  }

  @Test
  void aBusyNewLeaderIsAskedAgain() {
    Bytes busy = ForwardReply.encode(new OverloadedException("full"));
    network.replies(
        "node2",
        request ->
            network.requests.size() == 2 ? CompletableFuture.completedFuture(busy) : applyLatest());
    assertThat(ask(SCRIPT)).isEqualTo(number(1));
  }

  @Test
  void aLateCopyOfAnEarlierWriteIsIgnored() {
    ask(SCRIPT);
    ask(SCRIPT);
    assertThat(group.apply(sent(0))).isEqualTo(Committed.FORGOTTEN);
    assertThat(group.call("INCR", "n")).isEqualTo(number(3));
  }

  @Test
  void aLongReplyIsNotKeptAndItsWriteIsNotRepeated() {
    RedisCommand script =
        command("eval", "redis.call('incr','n') return string.rep('x',70000)", "0");
    assertUnknown(store.execute(script, options(Optional.empty())));
    assertThat(group.call("INCR", "n")).isEqualTo(number(2));
    assertThat(ask(script)).isInstanceOf(RedisReply.Bulk.class);
  }

  @Test
  void aSlowLeaderMayTakeTheWholeTimeout() {
    Executor late = CompletableFuture.delayedExecutor(10 * SILENCE.toMillis(), MILLISECONDS);
    network.replies("node1", request -> applyLatest().thenApplyAsync(reply -> reply, late));
    assertThat(ask(command("eval", "return string.rep('x',70000)", "0")))
        .isInstanceOf(RedisReply.Bulk.class);
    assertThat(network.asked).containsExactly("node1");
    assertThat(network.requests.get(0).timeLeftMillis()).isGreaterThan(SILENCE.toMillis());
  }

  @Test
  void aSilentLeaderIsGivenUpOnceAnotherLeads() {
    network.replies(
        "node1",
        request -> {
          group.apply(sent(0));
          network.leader = Optional.of("node2");
          return new CompletableFuture<>();
        });
    assertThat(ask(SCRIPT)).isEqualTo(number(1));
    assertThat(network.asked).containsExactly("node1", "node2");
  }

  @Test
  void writesInTurnKeepOneResultWhichExpires() {
    for (int i = 1; i <= 20; i++) {
      assertThat(ask(SCRIPT)).isEqualTo(number(i));
      group.pass(45_000);
    }
    assertThat(resultAndExpiryRows()).isEqualTo(2);
    group.pass(EntryApplier.IDEMPOTENCY_MILLIS + 60_000);
    group.call("SET", "other", "1");
    assertThat(resultAndExpiryRows()).isZero();
  }

  @Test
  void aPlainWriteStoresNoResult() {
    assertUnknown(store.execute(command("set", "k", "v"), options(Optional.empty())));
    assertThat(resultAndExpiryRows()).isZero();
  }

  @Test
  void belowTheLevelATransactionHasNoKey() {
    level = RetryKey.LEVEL - 1;
    assertUnknown(store.execute(multi(INCR), options(Optional.empty())));
    assertThat(sent(0).idempotencyKey()).isEmpty();
  }

  @Test
  void aGroupThatIsRaisedBetweenTwoCopiesAppliesOne() {
    group = new InMemoryRedis(RetryKey.LEVEL - 1);
    network.replies(
        "node2",
        request -> {
          group.apply(new KernelCommand.RaiseLevel(RetryKey.LEVEL).toCommand());
          return applyLatest();
        });
    assertThat(ask(multi(INCR))).isEqualTo(new RedisReply.Array(List.of(number(1))));
  }

  private CompletableFuture<Bytes> applyLatest() {
    Bytes result = group.apply(sent(network.requests.size() - 1));
    return CompletableFuture.completedFuture(
        ForwardReply.encode(new ForwardReply.Result(result, 9, ReadConsistency.LINEARIZABLE)));
  }

  private Command sent(int number) {
    return ((ForwardRequest.Write) network.requests.get(number)).command();
  }

  private RedisReply ask(RedisCommand command) {
    return store.execute(command, options(Optional.empty())).join().value();
  }

  private List<CompletableFuture<Replicated<RedisReply>>> pipeline(RedisCommand... commands) {
    Bundle bundle = router.bundle();
    RequestOptions options = options(Optional.of(bundle));
    var replies = Stream.of(commands).map(command -> store.execute(command, options)).toList();
    bundle.send();
    return replies;
  }

  private RequestOptions options(Optional<Bundle> bundle) {
    return new RequestOptions(
        ReadConsistency.LEASE, false, Deadline.after(PATIENCE), Optional.empty(), timer, bundle);
  }

  private int resultAndExpiryRows() {
    int rows = 0;
    try (StorageCursor cursor = group.tablet().scan(KeyRange.of(Bytes.of(0, 1), Bytes.of(0, 3)))) {
      while (cursor.next()) {
        rows++;
      }
    }
    return rows;
  }

  private static void assertUnknown(CompletableFuture<?> reply) {
    assertThatThrownBy(reply::join).hasCauseInstanceOf(OutcomeUnknownException.class);
  }

  private static RedisCommand multi(RedisCommand... calls) {
    return new RedisTransaction(Map.of(), List.of(calls));
  }

  private static RedisCommand command(String... arguments) {
    return CommandTable.parse(arguments[0], Stream.of(arguments).map(Bytes::utf8).toList(), 0)
        .orElseThrow();
  }

  private static RedisReply number(long value) {
    return new RedisReply.Number(value);
  }
}
