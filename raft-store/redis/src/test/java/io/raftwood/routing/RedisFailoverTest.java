package io.raftwood.routing;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.Message;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Family;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.codec.RedisReplyCodec;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Writes of Redis clients at a node whose leader applies them and dies before it answers. */
class RedisFailoverTest extends DyingLeaderFixture {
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
    assertThat(sent(0).idempotencyKey()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"set k v nx", "incr n", "lpush list job", "publish news hello"})
  void aPlainWriteIsAppliedOnceAndGetsItsReply(String call) {
    InMemoryRedis undisturbed = new InMemoryRedis();
    List<Event> expected = new ArrayList<>();
    List<Event> events = new ArrayList<>();
    undisturbed.onEvents(expected::addAll);
    group.onEvents(events::addAll);
    String[] words = call.split(" ", -1);

    assertThat(ask(command(words))).isEqualTo(undisturbed.call(words));
    assertThat(network.asked).containsExactly("node1", "node2");
    assertThat(events).isNotEmpty().hasSameSizeAs(expected);
  }

  @Test
  void aPipelineIsAppliedOnceUnderOneKey() {
    List<Event> events = new ArrayList<>();
    group.onEvents(events::addAll);
    RedisCommand push = command("lpush", "list", "job");
    RedisCommand set = command("set", "k", "v", "nx");

    assertThat(values(pipeline(INCR, set, push, command("publish", "news", "hello"), INCR)))
        .containsExactly(number(1), RedisReply.OK, number(1), number(0), number(2));
    assertThat(network.asked).containsExactly("node1", "node2");
    assertThat(events).filteredOn(Message.class::isInstance).hasSize(1);
    assertThat(group.call("LLEN", "list")).isEqualTo(number(1));
    assertThat(resultAndExpiryRows()).isEqualTo(2);
  }

  @Test
  void aPipelineOfOneWriteIsAppliedOnce() {
    assertThat(values(pipeline(INCR))).containsExactly(number(1));
    assertThat(sent(1).family()).isEqualTo(Family.REDIS.id());
  }

  @Test
  void scriptsAmongPlainWritesAreAppliedOnceAndInOrder() {
    assertThat(values(pipeline(SCRIPT, INCR, SCRIPT, INCR)))
        .containsExactly(number(1), number(2), number(3), number(4));
    assertThat(group.call("INCR", "n")).isEqualTo(number(5));
  }

  @Test
  void longRepliesOfAMixedPipelineAreKeptEachByItself() {
    String job = "j".repeat(40 << 10);
    group.call("RPUSH", "list", job, job, job);
    RedisCommand pop = command("lpop", "list");
    RedisReply popped = new RedisReply.Bulk(Bytes.utf8(job));
    assertThat(values(pipeline(INCR, pop, pop))).containsExactly(number(1), popped, popped);
    assertThat(group.call("LLEN", "list")).isEqualTo(number(1));
  }

  @Test
  void aPipelineOfSeveralBundlesKeepsItsOrder() {
    RedisCommand[] calls = new RedisCommand[2 * BundleCodec.COMMANDS_MAX + 1];
    Arrays.fill(calls, INCR);
    assertThat(values(pipeline(calls)))
        .isEqualTo(LongStream.rangeClosed(1, calls.length).mapToObj(n -> number(n)).toList());
    assertThat(resultAndExpiryRows()).isEqualTo(2);
  }

  @Test
  void theBundleOfABatchHasNoKey() {
    pipeline(router.bundle(), INCR, INCR).forEach(RedisFailoverTest::assertUnknown);
    assertThat(sent(0).idempotencyKey()).isEmpty();
  }

  @Test
  void lateCopiesOfPlainWritesAndPipelinesAreIgnored() {
    ask(INCR);
    values(pipeline(INCR, INCR));
    ask(INCR);
    assertThat(List.of(group.apply(sent(0)), group.apply(sent(2))))
        .containsOnly(Committed.FORGOTTEN);
    assertThat(group.call("INCR", "n")).isEqualTo(number(5));
  }

  @Test
  void plainWritesAndPipelinesInTurnShareOneRow() {
    for (int i = 0; i < 20; i++) {
      ask(command("set", "k" + i, "v"));
      values(pipeline(INCR, INCR));
      group.pass(45_000);
    }
    assertThat(resultAndExpiryRows()).isEqualTo(2);
  }

  @Test
  void aGroupThatLagsBehindTheClustersLevelAppliesOneCopy() {
    group = new InMemoryRedis(Feature.TRANSACTION_RETRIES.level());
    assertThat(values(pipeline(INCR, INCR))).containsExactly(number(1), number(2));
    ask(INCR);
    group.apply(new KernelCommand.RaiseLevel(Feature.PLAIN_RETRIES.level()).toCommand());
    group.apply(sent(2));
    assertThat(group.call("INCR", "n")).isEqualTo(number(4));
  }

  @Test
  void aPipelineGetsItsRepliesFromAGroupThatHasSplitSinceItsFirstCopy() {
    network.replies(
        "node2",
        request -> {
          split();
          return replied(applyAtOldEpoch(sent(1)));
        });
    assertThat(values(pipeline(INCR, INCR))).containsExactly(number(1), number(2));
  }

  @Test
  void aPlainWriteFollowsASplitBetweenItsCopies() {
    network.replies(
        "node2",
        request -> {
          if (request.slotEpoch() > 0) {
            return applyLatest();
          }
          split();
          return CompletableFuture.completedFuture(
              ForwardReply.encode(new SlotsMovedException(request.group())));
        });
    assertThat(ask(INCR)).isEqualTo(number(1));
    assertThat(network.requests).hasSize(3);
  }

  @Test
  void aPipelineThatMayHaveBeenAppliedIsNotRegroupedAfterASplit() {
    network.replies("node2", ForwardReply.encode(new SlotsMovedException("data-0")));
    pipeline(INCR, INCR).forEach(RedisFailoverTest::assertUnknown);
    assertThat(network.asked).containsExactly("node1", "node2");
  }

  @Test
  void aLateCopyOfACrowdedWriteIsNotApplied() {
    ask(INCR);
    Command write = sent(0).withKey(Optional.of(new RetryKey(WRITER, 1).encode()));
    group = new InMemoryRedis(Feature.PLAIN_RETRIES.level(), new Crowding());
    Command crowding = Command.of(Crowding.FAMILY, Bytes.EMPTY);
    Bytes results = group.apply(BundleCodec.ofCommands(List.of(crowding, write)));

    assertThat(List.of(BundleCodec.parts(results, 2).get(1), group.apply(write)))
        .containsOnly(RedisReplyCodec.encode(RedisErrors.CROWDED));
    assertThat(group.call("INCR", "n")).isEqualTo(number(1));
  }

  @Test
  void onOtherFamiliesAKeyOfThatFormIsAnOrdinaryOne() {
    group = new InMemoryRedis(Feature.PLAIN_RETRIES.level(), new Crowding());
    for (int sequence : List.of(2, 1)) {
      Optional<Bytes> key = Optional.of(new RetryKey(WRITER, sequence).encode());
      assertThat(group.apply(new Command(Crowding.FAMILY, key, Bytes.EMPTY)))
          .isEqualTo(Bytes.EMPTY);
    }
    assertThat(resultAndExpiryRows()).isEqualTo(4);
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

  @ParameterizedTest
  @MethodSource("writes")
  void aSilentLeaderIsGivenUpOnceAnotherLeads(List<RedisCommand> writes) {
    network.replies(
        "node1",
        request -> {
          group.apply(sent(0));
          network.leader = Optional.of("node2");
          return new CompletableFuture<>();
        });
    assertThat(
            writes.size() == 1
                ? ask(writes.get(0))
                : values(pipeline(writes.get(0), writes.get(1))).get(0))
        .isEqualTo(number(1));
    assertThat(network.asked).containsExactly("node1", "node2");
  }

  static List<List<RedisCommand>> writes() {
    return List.of(List.of(SCRIPT), List.of(INCR), List.of(INCR, INCR));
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
  void aGroupThatIsRaisedBetweenTwoCopiesAppliesOne() {
    group = new InMemoryRedis(Feature.TRANSACTION_RETRIES.level() - 1);
    network.replies(
        "node2",
        request -> {
          group.apply(
              new KernelCommand.RaiseLevel(Feature.TRANSACTION_RETRIES.level()).toCommand());
          return applyLatest();
        });
    assertThat(ask(multi(INCR))).isEqualTo(new RedisReply.Array(List.of(number(1))));
  }

  /** Its commands use up their entry's budget. */
  private static final class Crowding implements Machine {
    static final int FAMILY = 200;

    @Override
    public int family() {
      return FAMILY;
    }

    @Override
    public Bytes apply(ApplyContext context, Bytes command) {
      context.budget().end();
      return command;
    }

    @Override
    public Bytes query(QueryContext context, Bytes query) {
      return query;
    }
  }
}
