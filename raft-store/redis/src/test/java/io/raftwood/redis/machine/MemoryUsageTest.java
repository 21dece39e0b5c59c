package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvLimits;
import io.raftwood.level.FeatureLevel;
import io.raftwood.level.LevelLimits;
import io.raftwood.raft.WorkAccount;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code MEMORY USAGE} reports, and what it is charged for an object that is not measured. */
class MemoryUsageTest {
  private static final int MIB = 1 << 20;
  private static final String ALL = "memory usage h samples 0";

  private final InMemoryRedis redis = new InMemoryRedis(FeatureLevel.RELEASE_1_2);

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private static RedisCommand command(String call) {
    return CommandTable.parse(arguments(call)).orElseThrow();
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  private RedisReply execute(RedisCommand command) {
    return redis.execute(command, TestOptions.INLINE).join().value();
  }

  @ParameterizedTest
  @ValueSource(
      longs = {0, 1, 999, 1000, 1001, 1499, 1500, 1501, 1L << 31, 1L << 32, Long.MAX_VALUE})
  void elementsOfOneSizeGiveTheExactSumWithAnyNumberOfSamples(long samples) {
    for (int i = 1000; i < 2510; i++) {
      redis.call("hset", "h", "f" + i, "value");
    }
    for (int i = 1000; i < 1010; i++) {
      redis.call("hdel", "h", "f" + i);
    }
    assertThat(redis.call(arguments("memory usage h samples " + samples)))
        .isEqualTo(number(1 + 1500 * 10));
  }

  @Test
  void eachDatabaseReportsItsOwnKey() {
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      assertThat(redis.callIn(database, arguments(ALL))).isEqualTo(RedisReply.NIL);
      redis.callIn(database, arguments("set s " + "v".repeat(5000 + database)));
      redis.callIn(database, arguments("hset h a 1 b " + "v".repeat(1 + database)));
    }
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      assertThat(redis.callIn(database, arguments("memory usage s")))
          .isEqualTo(number(5001 + database));
      assertThat(redis.callIn(database, arguments(ALL))).isEqualTo(number(5 + database));
      String script = "redis.call('select', ARGV[1]) return redis.call('memory', 'usage', 'h')";
      assertThat(redis.call("eval", script, "0", "" + database)).isEqualTo(number(5 + database));
    }
  }

  @Test
  void aMeasuredObjectGivesItsCountWithoutAnElementBeingRead() {
    InMemoryRedis counting = new InMemoryRedis();
    counting.call("rpush", "l", "a", "b", "c", "d", "e", "v".repeat(MIB));
    long before = counting.tablet().bytesRead();
    assertThat(counting.call("memory", "usage", "l")).isEqualTo(number(1 + 6 * 8 + 5 + MIB));
    assertThat(counting.tablet().bytesRead() - before).isLessThan(1000);
  }

  private void storeHashOfEightMib() {
    for (int i = 0; i < 8; i++) {
      redis.call("hset", "h", "" + i, "v".repeat(MIB - 1));
    }
  }

  @Test
  void manyBytesAreNotReadOnAnIoThread() {
    storeHashOfEightMib();
    GenericCommand all = (GenericCommand) command(ALL);

    assertThat(execute(all.inMode(Invocation.Mode.BRIEF))).isEqualTo(RedisErrors.LONG);
    assertThat(execute(all)).isEqualTo(number(1 + 8 * MIB));
  }

  @Test
  void repeatingItEndsAtTheWorkLimitAndChangesNothing() {
    storeHashOfEightMib();
    List<RedisCommand> reads = Collections.nCopies(1000, command(ALL));
    List<RedisCommand> mixed = new ArrayList<>(reads);
    mixed.add(0, command("set k v"));
    String loop = "for i = 1, 1000 do redis.pcall('memory', 'usage', 'h', 'samples', 0) end";

    assertStopsAt(LevelLimits.RELEASE_1_1.transactionWork(), new RedisTransaction(Map.of(), reads));
    assertStopsAt(LevelLimits.RELEASE_1_1.transactionWork(), new RedisTransaction(Map.of(), mixed));
    assertStopsAt(
        LevelLimits.RELEASE_1_1.transactionWork(),
        script("eval", "redis.call('set', 'k', 1) " + loop));
    assertStopsAt(WorkAccount.QUERY_MAX, script("eval_ro", loop));
    assertThat(redis.call("exists", "k")).isEqualTo(number(0));
  }

  private static RedisCommand script(String name, String text) {
    return CommandTable.parse(Stream.of(name, text, "0").map(Bytes::utf8).toList()).orElseThrow();
  }

  private void assertStopsAt(long limit, RedisCommand command) {
    long before = redis.tablet().bytesRead();
    assertThat(execute(command)).isInstanceOf(RedisReply.Error.class);
    assertThat(redis.tablet().bytesRead() - before).isBetween(limit - 8 * MIB, limit + 8 * MIB);
  }
}
