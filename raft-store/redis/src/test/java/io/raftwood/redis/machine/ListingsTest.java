package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.TakenCounts;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.slot.Crossings;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.OverlayBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands on all keys of a database, in scripts and transactions. */
@Tag("compute")
class ListingsTest {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 71);
  private static final String CALL = "return redis.pcall(unpack(ARGV))";
  private static final RedisReply ONE = new RedisReply.Number(1);

  private InMemoryRedis redis = new InMemoryRedis();
  private RedisStore store = redis;

  private static List<Bytes> words(String call) {
    return Stream.of(call.split(" ", 0)).map(Bytes::utf8).toList();
  }

  private RedisReply execute(int database, RedisCommand command) {
    return store.execute(InDatabase.of(database, command), TestOptions.INLINE).join().value();
  }

  private RedisReply eval(int database, String script, String arguments) {
    List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("eval"), Bytes.utf8(script)));
    call.addAll(words(("0 " + arguments).strip()));
    return execute(database, CommandTable.parse(call).orElseThrow());
  }

  private RedisReply multi(String... calls) {
    List<RedisCommand> parsed = new ArrayList<>();
    for (String call : calls) {
      RedisCommand command = CommandTable.parse(words(call)).orElseThrow();
      parsed.add(
          command instanceof RedisListing ? CommandTable.listingWithin(words(call), 0) : command);
    }
    return execute(0, new RedisTransaction(Map.of(), parsed));
  }

  private static List<RedisReply> parts(RedisReply reply) {
    return ((RedisReply.Array) reply).replies();
  }

  private static List<String> texts(RedisReply reply) {
    return parts(reply).stream().map(name -> ((RedisReply.Bulk) name).value().toUtf8()).toList();
  }

  /** Takes turns between a script and the plain command, which must share their cursors. */
  private List<String> scanAll(int database, String options, SplittableRandom random) {
    List<String> names = new ArrayList<>();
    String cursor = "0";
    do {
      String call = "scan " + cursor + " count " + (1 + random.nextInt(30)) + options;
      List<RedisReply> page =
          parts(
              random.nextBoolean()
                  ? eval(database, CALL, call)
                  : redis.callIn(database, words(call)));
      cursor = ((RedisReply.Bulk) page.get(0)).value().toUtf8();
      names.addAll(texts(page.get(1)));
    } while (!cursor.equals("0"));
    return names;
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void theyFindWhatThePlainCommandsFind(int database) {
    SplittableRandom random = new SplittableRandom(SEED);
    List<String> writes =
        List.of(
            "set %s v",
            "set %s " + "v".repeat(5000), "sadd %s m", "rpush %s e", "del %s", "pexpire %s 50");
    for (int round = 0; round < 30; round++) {
      for (int i = 0; i < 100; i++) {
        String key = "" + "ab\u00ff".charAt(random.nextInt(3)) + random.nextInt(300);
        redis.callIn(database, words(writes.get(random.nextInt(writes.size())).formatted(key)));
      }
      redis.pass(random.nextInt(60));
      for (String pattern : List.of("*", "a*", "b1?", "*7", "\u00ff*", "a12", "c*")) {
        List<String> expected = texts(redis.callIn(database, words("keys " + pattern)));
        assertThat(texts(eval(database, CALL, "keys " + pattern)))
            .as("seed " + SEED)
            .containsExactlyInAnyOrderElementsOf(expected);
        assertThat(scanAll(database, " match " + pattern, random))
            .as("seed " + SEED)
            .containsExactlyInAnyOrderElementsOf(expected);
      }
      assertThat(scanAll(database, " type set", random))
          .allMatch(name ->
              redis.callIn(database, words("type " + name)).equals(new RedisReply.Status("set")));
      assertThat(eval(database, CALL, "dbsize")).isEqualTo(redis.callIn(database, words("dbsize")));
      assertThat(eval(database, "return redis.call('exists', redis.call('randomkey'))", ""))
          .isEqualTo(ONE);
    }
    assertThat(redis.tablet().openReaders()).isZero();
  }

  @Test
  void theySeeEarlierWritesOfTheirTransaction() {
    redis.call("mset", "old", "1", "gone", "1");

    List<RedisReply> replies =
        parts(
            multi(
                "del gone",
                "sadd new m",
                "keys *",
                "dbsize",
                "flushdb",
                "randomkey",
                "set last 1"));

    assertThat(texts(replies.get(2))).containsExactlyInAnyOrder("old", "new");
    assertThat(replies.subList(3, 6))
        .containsExactly(new RedisReply.Number(2), RedisReply.OK, RedisReply.NIL);
    assertThat(texts(redis.call("keys", "*"))).containsExactly("last");
  }

  @Test
  void aLiteralPrefixSkipsTheOtherNames() {
    eval(
        0,
        "for i = 1, 30000 do redis.call('set', 'other' .. i, 1) redis.call('sadd', 's' .. i, 1) end",
        "");
    redis.call("set", "rare:1", "v");
    long before = redis.tablet().bytesRead();
    eval(0, CALL, "keys *:1");
    long all = redis.tablet().bytesRead() - before;

    assertThat(texts(eval(0, CALL, "keys rare:*"))).containsExactly("rare:1");

    assertThat(redis.tablet().bytesRead() - before - all).isLessThan(all / 10);
  }

  @Test
  void theyAreCharged() {
    store =
        new ReplicatedRedisStore(
            redis, redis, new StorePolicy(any -> true, false, 1 << 20, () -> true));
    for (String call : List.of("keys *", "scan 0", "randomkey", "flushdb")) {
      assertThat(
              eval(
                  0,
                  "for i = 1, 100 do redis.call('set', 'k', 1) redis.call(unpack(ARGV)) end",
                  call))
          .isEqualTo(RedisErrors.SCRIPT_WORK);
    }
  }

  @Test
  void theReceivingNodeDecidesWhatMayBeFlushed() {
    store = new ReplicatedRedisStore(redis, redis, database -> database != 0);
    redis.apply(new KvCommand.Put(RecordId.key(Bytes.utf8("k")), Bytes.utf8("v"), 0, 0));
    redis.callIn(2, words("set k v"));

    assertThat(eval(2, "redis.call('select', 0) " + CALL, "flushdb"))
        .isEqualTo(RedisErrors.flushRefusal(0));
    assertThat(eval(2, CALL, "flushall")).isEqualTo(RedisErrors.flushRefusal(0));
    assertThat(parts(multi("flushdb"))).containsExactly(RedisErrors.flushRefusal(0));
    assertThat(redis.callIn(2, words("dbsize"))).isEqualTo(ONE);

    assertThat(eval(0, "redis.call('select', 2) " + CALL, "flushdb async"))
        .isEqualTo(RedisReply.OK);
    assertThat(redis.callIn(2, words("randomkey"))).isEqualTo(RedisReply.NIL);
    assertThat(redis.call("dbsize")).isEqualTo(ONE);
  }

  @Test
  void severalGroupsRefuseThemWhole() {
    InMemoryShards shards = new InMemoryShards(SlotRule.WHOLE_NAME);
    shards.split(512);
    store =
        new ReplicatedRedisStore(
            shards,
            shards,
            new StorePolicy(any -> true, true, StorePolicy.DEFAULT_WORK_MAX, () -> true));

    for (String call : List.of("keys *", "scan 0", "dbsize", "randomkey", "flushdb", "flushall")) {
      assertThat(eval(0, "redis.call('set', 'a', 1) " + CALL, call))
          .isEqualTo(RedisErrors.SEVERAL_GROUPS);
      assertThat(multi("set a 1", call)).isEqualTo(RedisErrors.SEVERAL_GROUPS);
    }
    assertThat(shards.call(0, "get", "a")).isEqualTo(RedisReply.NIL);
  }

  @Test
  void theyCountAgainstEverySplit() {
    Crossings crossings = new Crossings(() -> SlotRule.HASH_TAGS);
    RedisMachine machine = new RedisMachine((name, span) -> {}, crossings::count);
    for (List<Bytes> call : List.of(words("dbsize"), words("eval_ro redis.call('keys','a') 0"))) {
      GenericCommand command = (GenericCommand) CommandTable.listingWithin(call, 0);
      machine.query(
          new QueryContext(redis.tablet(), 0, FeatureLevel.NEWEST),
          InvocationCodec.encode(command.invocation()));
    }
    TakenCounts taken = TakenCounts.from(crossings);
    for (int cut : List.of(1, 512, Slot.COUNT - 1)) {
      assertThat(taken.across(cut, SlotRule.HASH_TAGS))
          .isEqualTo(Map.of("dbsize", 1L, "eval_ro", 1L));
    }
  }

  @Test
  void belowLevelSevenTheyAreNotAllowed() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);
    store = redis;

    assertThat(eval(0, CALL, "keys *"))
        .isEqualTo(RedisReply.Error.of("This Redis command is not allowed from script"));
  }

  @ParameterizedTest
  @CsvSource({
    "flushall, 569344",
    "flushdb, 35584",
    "keys *, 35332",
    "scan 0, 35332",
    "randomkey, 56864"
  })
  void anEmptyDatabaseIsCheapButNotFree(String call, long atLevelSeven) {
    assertThat(price(7, call)).isEqualTo(atLevelSeven);
    assertThat(price(8, call)).isBetween(256L, atLevelSeven / 20);
  }

  @ParameterizedTest
  @CsvSource({
    "flushall, 575685",
    "flushdb, 41925",
    "keys *, 37232",
    "keys b*, 39756",
    "scan 0 count 1 type string, 4954",
    "scan 0 type none, 32772",
    "dbsize, 361"
  })
  void theCheckForEmptinessRaisesNoPrice(String call, long atLevelSeven) {
    redis.call("mset", "a", "1", "b", "2", "c", "3");
    redis.call("sadd", "s", "m");
    assertThat(price(7, call)).isEqualTo(atLevelSeven);
    assertThat(price(8, call)).isLessThanOrEqualTo(atLevelSeven);
  }

  @ParameterizedTest
  @CsvSource({"3, 1024", "120, 1024", "2000, 1024", "500, 2"})
  void noListingCostsMoreThanAtLevelSeven(int keys, int slots) {
    IntStream.iterate(0, i -> i + 1)
        .filter(i -> Slot.of(Bytes.utf8("n" + i)) < slots)
        .limit(keys)
        .forEach(i -> redis.call(i % 3 == 0 ? "sadd" : "set", "n" + i, "v"));
    for (String call :
        List.of("keys n1*", "scan 0", "scan 0 type hash", "scan 0 match x*", "randomkey")) {
      assertThat(price(8, call)).as(call).isLessThanOrEqualTo(price(7, call));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void aWalkByTypeThatFitsTheLimitAtLevelSevenKeepsFitting(int level) {
    redis = new InMemoryRedis(level);
    IntStream.range(0, 2500).forEach(i -> redis.call("sadd", "n" + i, "m"));
    store =
        new ReplicatedRedisStore(
            redis, redis, new StorePolicy(any -> true, false, 1 << 20, () -> false));
    String walk =
        "local at = '0' repeat at = redis.call('scan', at, 'count', 1, 'type', 'list')[1]"
            + " until at == '0' return 1";
    assertThat(eval(0, walk, "")).isEqualTo(ONE);
  }

  private long price(int level, String call) {
    WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    OverlayBatch rows = OverlayBatch.keepingLargeRows(redis.tablet());
    ApplyContext applying =
        new ApplyContext(
            MeteredBatch.ofTransaction(rows, account, level), 100, redis.clockMillis(), level);
    Invocation invocation =
        ((GenericCommand) CommandTable.listingWithin(words(call), 0))
            .invocation()
            .flushing(DatabaseSet.ALL.bits());
    CommandContext context =
        new CommandContext(new CommandTable.AtLevel(level), invocation, applying, () -> applying);
    assertThat(context.delegate(words(call))).isNotInstanceOf(RedisReply.Error.class);
    return account.spent();
  }
}
