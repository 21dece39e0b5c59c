package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.redis.store.StorePolicy;
import io.raftwood.storage.StorageBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What applications do after a backlog fits the limits, and costs what it is charged. */
@Tag("compute")
class BacklogLimitsTest {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 71);
  private static final long SMALL_WORK_MAX = 16 << 20;

  private final InMemoryRedis redis = new InMemoryRedis();
  private RedisStore store = redis;

  private static RedisCommand command(String... arguments) {
    return CommandTable.parse(Stream.of(arguments).map(Bytes::utf8).toList()).orElseThrow();
  }

  private RedisReply execute(RedisCommand command) {
    return store.execute(command, TestOptions.INLINE).join().value();
  }

  private RedisReply call(String call) {
    return execute(command(call.split(" ", 0)));
  }

  private RedisReply eval(String script) {
    return execute(command("eval", script, "0"));
  }

  private RedisReply multi(int count, IntFunction<String> call) {
    return execute(
        new RedisTransaction(
            Map.of(),
            IntStream.range(0, count)
                .mapToObj(i -> command(call.apply(i).split(" ", 0)))
                .toList()));
  }

  private void limitWork(long workMax) {
    StorePolicy policy = new StorePolicy(any -> true, false, workMax, () -> true);
    store = new ReplicatedRedisStore(redis, redis, policy);
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  private static String message(RedisReply reply) {
    return ((RedisReply.Error) reply).message();
  }

  /** How many rows the entry of {@code call} changes. */
  private int rowsChanged(String call) {
    StorageBatch batch = redis.tablet().newBatch();
    RedisCommand command = command(call.split(" ", 0));
    Bytes payload =
        command instanceof GenericCommand generic
            ? InvocationCodec.encode(generic.invocation())
            : RedisWriteCodec.encode((RedisWrite) command);
    new RedisMachine()
        .apply(new ApplyContext(batch, 1 << 30, redis.clockMillis(), FeatureLevel.NEWEST), payload);
    return batch.changes();
  }

  @Test
  void aTransactionPaysOnceForAValueAndAScript() {
    call("setbit bits 8000000 1");
    String sha =
        ((RedisReply.Bulk) redis.call("script", "load", "-- comment\n".repeat(2500) + "return 1"))
            .value()
            .toUtf8();
    limitWork(SMALL_WORK_MAX);
    List<String> calls =
        List.of(
            "setbit bits %d 1",
            "getbit bits %d",
            "setrange bits %d x",
            "getrange bits 0 0",
            "bitcount bits 3 9",
            "bitpos bits 1 -9",
            "bitfield bits incrby u8 %d 1",
            "bitfield_ro bits get u8 %d",
            "evalsha " + sha + " 0");

    assertThat(multi(1000 * calls.size(), i -> calls.get(i % calls.size()).formatted(97 * i)))
        .isInstanceOf(RedisReply.Array.class);
  }

  @Test
  void copiesOfAValueAndScriptsBeyondTheSharedOnesAreCharged() {
    call("setbit bits 8000000 1");
    limitWork(SMALL_WORK_MAX);
    assertThat(message(multi(200, i -> "append bits x"))).contains("raise redis.work-max");
    assertThat(message(multi(3, i -> "eval return(1)--" + "x".repeat(300_000) + " 0")))
        .contains("raise redis.work-max");
    assertThat(call("strlen bits")).isEqualTo(number(1_000_001));
  }

  @Test
  void aBriefGetbitGivesUpBeforeItReadsALargeValue() {
    call("setbit bits 40000000 1");
    GenericCommand getbit = (GenericCommand) command("getbit", "bits", "40000000");
    long before = redis.tablet().bytesRead();

    assertThat(execute(getbit.inMode(Invocation.Mode.BRIEF))).isEqualTo(RedisErrors.LONG);

    assertThat(redis.tablet().bytesRead() - before).isLessThan(1000);
    assertThat(execute(getbit)).isEqualTo(number(1));
  }

  @Test
  void aSetbitThatChangesNothingWritesNothing() {
    call("setbit bits 100 1");
    assertThat(rowsChanged("setbit bits 100 1")).isZero();
    assertThat(rowsChanged("setbit bits 99 0")).isZero();
    assertThat(rowsChanged("setbit bits 800 0")).isPositive();
  }

  /** A large value is changed in place, also across savepoints and before a rollback. */
  @Test
  void aTransactionOnALargeValueDoesWhatItsCommandsDoOneByOne() {
    SplittableRandom random = new SplittableRandom(SEED);
    InMemoryRedis single = new InMemoryRedis();
    String undone =
        "eval for\ti=1,%d\tdo\tredis.call('setrange','k',i*7,'zz')end;string.rep('x',1e9) 0";
    List<String> kinds =
        List.of(
            "setbit k %d 1",
            "setbit k %d 0",
            "setrange k %d abc",
            "getbit k %d",
            "append k %d",
            "bitfield k incrby i13 %d 77 get u9 5",
            "copy k c replace",
            "pexpire k 99%d",
            "get c",
            "get k");
    for (int round = 0; round < 40; round++) {
      List<String> calls =
          new ArrayList<>(List.of("set k " + "v".repeat(4090 + random.nextInt(1000))));
      for (int i = 0; i < 50; i++) {
        calls.add(
            random.nextInt(10) == 0
                ? undone.formatted(random.nextInt(70))
                : kinds.get(random.nextInt(kinds.size())).formatted(random.nextInt(5200)));
      }
      calls.add("get k");
      List<RedisReply> expected =
          calls.stream().map(call -> single.call(call.split(" ", 0))).toList();

      assertThat(multi(calls.size(), calls::get))
          .as("seed " + SEED)
          .isEqualTo(new RedisReply.Array(expected));
      assertThat(call("strlen k")).isEqualTo(single.call("strlen", "k"));
      assertThat(expected)
          .filteredOn(RedisReply.Error.class::isInstance)
          .isSubsetOf(RedisErrors.SCRIPT_MEMORY);
    }
  }

  @Test
  void theLogEntryCarriesTheWorkLimit() {
    String loop = "for i = 1, 1e6 do end return 1";
    limitWork(SMALL_WORK_MAX);
    assertThat(message(eval(loop))).contains("steps", "raise redis.work-max");
    assertThat(eval("for i = 1, 1e4 do redis.call('set', i, 1) redis.call('keys', '1') end"))
        .isEqualTo(RedisErrors.SCRIPT_WORK);
    assertThat(call("dbsize")).isEqualTo(number(0));

    limitWork(4 * SMALL_WORK_MAX);
    assertThat(eval(loop)).isEqualTo(number(1));
  }

  @Test
  void aRaisedWorkLimitHoldsForReadOnlyScriptsToo() {
    String compare =
        "local a, b = ('x'):rep(2^22), ('y'):rep(2^22) for i = 1, 1500 do local _ = a < b end";
    assertThat(execute(command("eval_ro", compare, "0"))).isEqualTo(LimitErrors.SCRIPT_STEPS);

    limitWork(2 * StorePolicy.DEFAULT_WORK_MAX);

    assertThat(execute(command("eval_ro", compare, "0"))).isEqualTo(RedisReply.NIL);
  }

  @Test
  void removingARangeCostsWhatTheSmallerSideCosts() {
    eval("for i = 1, 5000 do redis.call('zadd', 'z', i, i) redis.call('rpush', 'l', i) end");
    for (String call :
        List.of(
            "zremrangebyrank z 5 -6",
            "zremrangebyscore z 1 10",
            "ltrim l 100 109",
            "ltrim l 5 -6")) {
      assertThat(rowsChanged(call)).as(call).isLessThan(40);
    }
  }

  @Test
  void removingAnyRangeLeavesTheOthersAndTheExpiry() {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int round = 0; round < 60; round++) {
      eval(
          "for i = 1000, 1599 do redis.call('zadd', 'z', i, i) redis.call('zadd', 'n', 0, i)"
              + " redis.call('rpush', 'l', i) end");
      int from = random.nextInt(3) == 0 ? 0 : random.nextInt(400);
      int to = random.nextInt(3) == 0 ? 598 : from + random.nextInt(599 - from);
      List.of("z", "n", "l").forEach(key -> call("expire " + key + " 100"));
      List<RedisReply> all = ((RedisReply.Array) call("zrange z 0 -1")).replies();
      List<RedisReply> others = new ArrayList<>(all);
      others.subList(from, to + 1).clear();

      String removal =
          random.nextBoolean()
              ? "zremrangebyrank z %d %d".formatted(from, to)
              : "zremrangebyscore z (%d %d".formatted(999 + from, 1000 + to);
      assertThat(call(removal)).isEqualTo(number(to - from + 1));
      call("zremrangebylex n [%d (%d".formatted(1000 + from, 1001 + to));
      call("ltrim l %d %d".formatted(from, to));
      redis.apply(new KvCommand.PurgeExpired(10_000));

      assertThat(List.of(call("zrange z 0 -1"), call("zrange n 0 -1")))
          .as(removal)
          .containsOnly(new RedisReply.Array(others));
      assertThat(call("zrank z 1599")).isEqualTo(number(others.size() - 1));
      assertThat(call("zscore z " + (1000 + to))).isEqualTo(RedisReply.NIL);
      assertThat(call("lrange l 0 -1")).isEqualTo(new RedisReply.Array(all.subList(from, to + 1)));
      assertThat(List.of(call("ttl z"), call("ttl n"), call("ttl l"))).containsOnly(number(100));
      call("del z n l");
    }
  }

  @Test
  void aRangeIsRemovedInPlaceIfTheFewThatStayAreLarge() {
    eval("for i = 1, 100 do redis.call('zadd', 'z', 1, i) end");
    for (int i = 0; i < 40; i++) {
      redis.call("zadd", "z", "2", i + "m".repeat(1 << 20));
    }
    assertThat(call("zremrangebyscore z 1 1")).isEqualTo(number(100));
  }

  @Test
  void theMembersThatStayAreWrittenAnewIfThoseThatGoAreTooLarge() {
    for (int i = 0; i < 42; i++) {
      redis.call("zadd", "z", "" + i, i + "m".repeat(1 << 20));
    }

    assertThat(call("zremrangebyrank z 0 -3")).isEqualTo(number(40));
    assertThat(call("zcount z 40 41")).isEqualTo(call("zcard z")).isEqualTo(number(2));
  }

  /** Level 6 charges each {@code GETBIT} for the whole value, and so refuses the transaction. */
  @Test
  void theRowsThatARequestCarriesCountBeyondTheWorkLimitOfLevel6() {
    call("setbit bits 8000000 1");
    String elements = " e".repeat(99_000);

    assertThat(message(multi(421, i -> i < 410 ? "getbit bits 0" : "rpush l" + elements)))
        .contains("memory");
    assertThat(call("exists l")).isEqualTo(number(0));
  }

  @Test
  void theRowsThatARequestCarriesAreNotHeldAgainstIt() {
    String elements = " e".repeat(99_000);
    assertThat(multi(11, i -> "rpush l" + elements)).isInstanceOf(RedisReply.Array.class);
  }

  @Test
  void aSearchThroughAListReadsEachElementOnce() {
    eval("for i = 1000, 2999 do redis.call('rpush', 'l', i) end");
    long before = redis.tablet().bytesRead();
    call("lrange l 0 900");
    long once = redis.tablet().bytesRead() - before;

    assertThat(call("lrem l 1 1900")).isEqualTo(number(1));

    assertThat(redis.tablet().bytesRead() - before - once).isLessThan(once * 11 / 10);
  }

  @Test
  void aLongListIsReadSearchedAndEditedUpToTheLimits() {
    String fill =
        "local t = {} for i = 1, 5000 do t[i] = 'e' end for i = 1, 101 do redis.call('rpush', 'l', unpack(t)) end";
    eval(fill);
    call("rpush l middle");
    eval(fill);

    assertThat(call("lrem l 0 absent")).isEqualTo(number(0));
    assertThat(call("lrem l 1 middle")).isEqualTo(LimitErrors.ELEMENTS_MOVED);
    assertThat(call("lrange l 0 -1")).isEqualTo(LimitErrors.LIST_REPLY);
    assertThat(((RedisReply.Array) call("lrange l 0 999999")).replies())
        .hasSize(1_000_000)
        .element(505_000)
        .isEqualTo(new RedisReply.Bulk(Bytes.utf8("middle")));
    assertThat(call("ltrim l 300000 -1")).isEqualTo(RedisReply.OK);
    assertThat(call("lrem l 1 middle")).isEqualTo(number(1));
    assertThat(call("llen l")).isEqualTo(number(710_000));
  }

  @Test
  void aScriptsGarbageIsNoMemory() {
    assertThat(eval("local s = '' for i = 1, 4000 do s = s .. '0123456789' end return #s"))
        .isEqualTo(number(40_000));
  }

  /**
   * The second transaction of an entry waits for another entry if the first has filled the batch.
   */
  @Test
  void largeTransactionsDoNotAddUpInAnEntry() {
    List<Bytes> entries = new ArrayList<>();
    redis.onEntry(entries::add);
    eval("for i = 1, 20 do redis.call('setrange', redis.call('incr', 'n'), 1e6, 'x') end");
    Command large = EntryCodec.decode(entries.get(0)).commands().get(0);

    List<Bytes> results =
        redis
            .applier()
            .apply(
                redis.tablet().newBatch(),
                99,
                1,
                EntryCodec.encode(redis.clockMillis(), List.of(large, large)))
            .results();

    assertThat(results)
        .map(TransactionCodec::result)
        .hasExactlyElementsOfTypes(TransactionResult.Done.class, TransactionResult.Crowded.class);
  }
}
