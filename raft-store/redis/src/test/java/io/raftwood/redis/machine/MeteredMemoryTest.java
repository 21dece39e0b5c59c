package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.redis.RedisReply;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Short commands that take much of the heap ask for working memory before they allocate it. */
class MeteredMemoryTest {
  private static final int MIB = 1 << 20;
  private static final WorkingMemory MEMORY = new WorkingMemory(2 * MIB, 1);
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private static RocksDbTabletStore store;
  private static Tablet tablet;
  private static InMemoryRedis redis;

  @BeforeAll
  static void fill(@TempDir Path directory) {
    store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
    tablet = store.open("g");
    redis = new InMemoryRedis(tablet, FeatureLevel.NEWEST);
    redis.call("SET", "large", "v".repeat(24 * MIB));
    redis.call("HSET", "hash", "field", "v".repeat(24 * MIB));
    redis.call("SET", "medium", "v".repeat(11_000));
    redis.call("SADD", "set", "v".repeat(11_000));
    redis.call("RPUSH", "list", "a");
    for (int i = 0; i < 60; i++) {
      redis.call("ZADD", "scores", "" + i, i + "v".repeat(100_000));
    }
    assertThat(MEMORY.grant(WorkingMemory.Purpose.APPLY).growToSlot()).isDone();
  }

  @AfterAll
  static void close() {
    tablet.close();
    store.close();
  }

  static Stream<String> heavy() {
    return Stream.of(
        "GET|large",
        "APPEND|large|x",
        "COPY|large|copy",
        "BITOP|NOT|inverted|large",
        "HGETALL|hash",
        "HGET|hash|field",
        "SETBIT|new|260000000|1",
        "SETRANGE|new|32000000|x",
        "BITFIELD|new|SET|u8|260000000|1",
        "LCS|medium|medium",
        // Its cursor skips rows before anybody owns it; the tablet could not close if it leaked.
        "ZRANGE|scores|30|31",
        "MGET" + "|medium".repeat(2500),
        "SRANDMEMBER|set|-2500",
        "SORT|list|BY|nosort|GET|l*rge",
        "EVAL|return #string.rep('x', 2^25)|0",
        "EVAL|local t = {} for i = 1, 1e6 do t[i] = {} end|0",
        "EVAL|local t, s = {}, string.rep('x', 9999) for i = 1, 800 do t[i] = s end return t|0",
        "EVAL|local s = string.rep('x', 9999) for i = 1, 1500 do redis.call('SET', i, s) end|0",
        "EVAL|local s = string.rep('x', 9999) for i = 1, 1200 do redis.call('PUBLISH', i, s) end|0",
        "EVAL_RO|pcall(redis.pcall, 'GET', 'large')|0",
        "EVAL_RO|" + "f{}".repeat(100_000) + "|0");
  }

  @ParameterizedTest(name = "{index}")
  @MethodSource("heavy")
  void aHeavyCommandAsksFirst(String command) {
    String[] arguments = command.split("\\|", -1);
    // Classes are loaded on the way.
    assertThatThrownBy(() -> metered(arguments)).isInstanceOf(MemoryMeter.ExhaustedException.class);

    long before = THREADS.getCurrentThreadAllocatedBytes();
    assertThatThrownBy(() -> metered(arguments)).isInstanceOf(MemoryMeter.ExhaustedException.class);

    assertThat(THREADS.getCurrentThreadAllocatedBytes() - before).isLessThan(8 * MIB);
  }

  @Test
  void ordinaryCommandsNeedNoSlot() {
    assertThat(metered("EVAL", "return redis.call('STRLEN', 'medium')", "0"))
        .isEqualTo(new RedisReply.Number(11_000));
    assertThat(metered("STRLEN", "large")).isEqualTo(new RedisReply.Number(24 * MIB));
  }

  private static RedisReply metered(String... arguments) {
    MemoryMeter meter = MemoryMeter.failing(MEMORY.grant(WorkingMemory.Purpose.QUERY));
    try {
      return meter.run(() -> redis.call(arguments));
    } finally {
      meter.release();
    }
  }
}
