package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.TakenCounts;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.Crossings;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Commands with keys in several groups. The keys a, b and zz have the slots 97, 98 and 832. */
class SeveralKeysTest {
  private final InMemoryShards shards = new InMemoryShards(SlotRule.HASH_TAGS);
  private final Crossings crossings = new Crossings(shards::rule);
  private final StorePolicy policy =
      new StorePolicy(any -> false, true, StorePolicy.DEFAULT_WORK_MAX, () -> true);
  private final RedisStore dividing = new ReplicatedRedisStore(shards, shards, policy);
  private final CrossingCounter counter = new CrossingCounter(shards, policy, crossings);

  @Test
  void dividedCommandsAnswerAsOneGroupWouldWhereverASplitFalls() {
    IntStream.range(0, 30).forEach(SeveralKeysTest::compareWithOneGroup);
  }

  private static void compareWithOneGroup(int seed) {
    Random random = new Random(seed);
    InMemoryShards whole = new InMemoryShards(SlotRule.HASH_TAGS);
    InMemoryShards split = new InMemoryShards(SlotRule.HASH_TAGS);
    int database = seed % 2;
    for (int cut : List.of(101, 99, 103, 98, 102, 104)) {
      for (String key : keys(random).toList()) {
        whole.call(database, "set", key, key + cut);
        split.call(database, "set", key, key + cut);
      }
      split.splitAfter(random.nextInt(3), cut);
      for (int i = 0; i < 3; i++) {
        String name = List.of("mget", "exists", "touch", "del", "unlink").get(random.nextInt(5));
        String[] call = Stream.concat(Stream.of(name), keys(random)).toArray(String[]::new);
        assertThat(split.call(database, call))
            .as("seed %d", seed)
            .isEqualTo(whole.call(database, call));
      }
    }
  }

  private static Stream<String> keys(Random random) {
    return random
        .ints(8, 'a', 'i')
        .mapToObj(letter -> (random.nextBoolean() ? "%c" : "{%c}x").formatted(letter));
  }

  @Test
  void aSplitThatPartsTheKeysRefusesTheWholeCommand() {
    shards.splitAfter(0, 512);
    assertApart(run("mset a 1 zz 2"));
    shards.splitAfter(0, 98);
    assertApart(run("eval redis.call('set','a',1)redis.call('set','b',1) 1 a"));
    assertThat(run("exists a b zz")).isEqualTo(new RedisReply.Number(0));

    shards.splitAfter(0, 800);
    assertThat(run("mset zz 1 {zz}1 2")).isEqualTo(RedisReply.OK);
    assertThat(run("eval return(redis.call('incr','{zz}1')) 1 zz"))
        .isEqualTo(new RedisReply.Number(3));
  }

  @Test
  void aScriptThatIsLoadedDuringASplitReachesBothHalves() {
    shards.splitAfter(0, 512);
    String sha = ((RedisReply.Bulk) run("script load return(1)")).value().toUtf8();
    assertThat(run("evalsha " + sha + " 1 zz")).isEqualTo(new RedisReply.Number(1));
  }

  @Test
  void theSettingDividesOnlyWritesWithoutConditions() {
    shards.split(512);
    assertThat(divided(parse("mset a 1 zz 5"))).isEqualTo(RedisReply.OK);
    RedisTransaction calls = multi("incr a", "incr zz", "incr a");
    assertThat(((RedisReply.Array) divided(calls)).replies())
        .containsExactly(
            new RedisReply.Number(2), new RedisReply.Number(6), new RedisReply.Number(3));
    assertApart(divided(parse("msetnx b 1 zy 1")));
    assertApart(divided(multi("incr a", "rename a zz")));
    assertApart(
        divided(
            new RedisTransaction(
                Map.of(new RedisTransaction.Watched(0, Bytes.utf8("b")), 0L), calls.calls())));
    assertThat(run("incr a")).isEqualTo(new RedisReply.Number(4));
  }

  @Test
  void theLimitOfValuesHoldsForAllGroupsTogether() {
    shards.split(512);
    shards.call(0, "set", "a", "x".repeat(1 << 20));
    shards.call(0, "set", "zz", "x".repeat(1 << 20));
    assertThat(run("mget" + " a zz".repeat(16))).isEqualTo(LimitErrors.VALUES);
  }

  @Test
  void onlyADeleteThatMayBeDoneInPartHasAnUnknownOutcome() {
    shards.split(512);
    assertThatThrownBy(() -> without("del a zz", "a"))
        .hasCauseInstanceOf(OutcomeUnknownException.class);
    assertThatThrownBy(() -> without("del a zz", "a", "zz"))
        .hasCauseInstanceOf(GroupUnavailableException.class);
    assertThatThrownBy(() -> without("mget a zz", "zz"))
        .hasCauseInstanceOf(GroupUnavailableException.class);
  }

  private void without(String call, String... down) {
    RedisCommand command = parse(call);
    DividedCommand.of(command, new KeyRoute(shards, command))
        .orElseThrow()
        .run(part ->
            List.of(down).contains(RedisTransaction.keys(part).get(0).toUtf8())
                ? CompletableFuture.failedFuture(new GroupUnavailableException("down"))
                : dividing.execute(part, TestOptions.INLINE))
        .join();
  }

  @Test
  void aDividedTransactionWakesClientsInItsLastPart() {
    shards.split(512);
    assertThat(parts("set a 1", "set zz 1", "publish c m"))
        .containsExactly(List.of(0), List.of(1, 2));
    for (String waking :
        List.of("LPUSH b 1", "xadd b * f v", "zadd b 1 m", "rename a b", "eval return 1 b")) {
      assertThat(parts("set a 1", "set zz 1", waking)).containsExactly(List.of(1), List.of(0, 2));
    }
  }

  /** The positions of the calls in each part, in the order in which the parts are sent. */
  private List<List<Integer>> parts(String... calls) {
    RedisTransaction whole = multi(calls);
    List<List<Integer>> sent = new ArrayList<>();
    DividedCommand.of(whole, new KeyRoute(shards, whole))
        .orElseThrow()
        .run(part -> {
          sent.add(((RedisTransaction) part).calls().stream().map(whole.calls()::indexOf).toList());
          return dividing.execute(part, TestOptions.INLINE);
        })
        .join();
    return sent;
  }

  @Test
  void onlyWhatASplitWouldRefuseIsCounted() {
    for (String call :
        List.of("mget a zz", "del a zz", "mset a 1 zz 1", "copy zz {zz}1", "rename a zz")) {
      counter.count(call.substring(0, call.indexOf(' ')), parse(call));
    }
    counter.count("multi", multi("sinter a b", "get zz"));
    TakenCounts taken = TakenCounts.from(crossings);
    assertThat(taken.across(512, shards.rule())).isEqualTo(Map.of("rename", 1L));
    assertThat(taken.across(98, shards.rule())).isEqualTo(Map.of("rename", 1L, "multi", 1L));
  }

  @Test
  void aScriptWithoutKeysIsCountedWithTheKeyThatRoutesItsTransaction() {
    assertThat(cutsThatBreak("get {zz}1", "eval redis.call('get','zz') 0")).isEmpty();
    assertThat(cutsThatBreak("eval_ro redis.call('get','a') 0", "get b")).containsExactly(98);
    assertThat(cutsThatBreak("eval redis.call('get','a') 0")).startsWith(1).endsWith(97);
  }

  /** By what the replica counts of a transaction. */
  private static List<Integer> cutsThatBreak(String... calls) {
    Crossings counted = new Crossings(() -> SlotRule.HASH_TAGS);
    InMemoryTablet tablet = new InMemoryRedis().tablet();
    EntryApplier applier =
        new EntryApplier(List.of(new RedisMachine(counted::count, (name, span) -> {})));
    applier.load(tablet);
    Bytes steps =
        TransactionCodec.encode(
            new TransactionSteps(StorePolicy.flushing(any -> false))
                .together(multi(calls), SlotRange.ALL));
    applier.apply(
        tablet.newBatch(),
        2,
        1,
        EntryCodec.encode(0, List.of(Command.of(Family.TRANSACTION.id(), steps))));
    TakenCounts taken = TakenCounts.from(counted);
    return IntStream.range(1, Slot.COUNT)
        .filter(cut -> !taken.across(cut, SlotRule.HASH_TAGS).isEmpty())
        .boxed()
        .toList();
  }

  private RedisReply run(String call) {
    return shards.call(0, call.split(" "));
  }

  private RedisReply divided(RedisCommand command) {
    return dividing.execute(command, TestOptions.INLINE).join().value();
  }

  private static RedisTransaction multi(String... calls) {
    return new RedisTransaction(Map.of(), Stream.of(calls).map(SeveralKeysTest::parse).toList());
  }

  private static RedisCommand parse(String call) {
    return CommandTable.parse(Stream.of(call.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
  }

  private static void assertApart(RedisReply reply) {
    assertThat(((RedisReply.Error) reply).code()).isEqualTo("CROSSSLOT");
  }
}
