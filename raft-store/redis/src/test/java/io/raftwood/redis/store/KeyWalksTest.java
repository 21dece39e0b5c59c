package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a step of {@code SCAN} costs, and how even {@code RANDOMKEY} is. */
class KeyWalksTest {
  private static final String SCRIPT = "eval return(redis.call(unpack(ARGV))) 0 ";
  private static final int NAMES = 4000;

  private InMemoryRedis redis;

  /** Lookups, seeks and rows. */
  private long reads;

  private <T> T counting(Class<T> type, Object target) {
    return type.cast(
        Proxy.newProxyInstance(
            type.getClassLoader(),
            new Class<?>[] {type},
            (proxy, method, arguments) -> {
              reads += Set.of("get", "scan", "next").contains(method.getName()) ? 1 : 0;
              Object result = method.invoke(target, arguments);
              boolean reader =
                  result instanceof StorageCursor
                      || result instanceof StorageView && !(result instanceof StorageBatch);
              return reader ? counting(method.getReturnType(), result) : result;
            }));
  }

  private void open(int level) {
    redis = new InMemoryRedis(counting(Tablet.class, new InMemoryTablet("data-0")), level);
  }

  private RedisReply call(String words) {
    return redis.call(words.split(" ", 0));
  }

  private void fill(int strings, int hashes) {
    IntStream.range(0, strings).forEach(i -> call("set page:" + i + " v"));
    IntStream.range(0, hashes).forEach(i -> call("hset cart:" + i + " f v"));
  }

  private static String text(RedisReply reply) {
    return ((RedisReply.Bulk) reply).value().toUtf8();
  }

  private List<RedisReply> step(String words) {
    return ((RedisReply.Array) call(words)).replies();
  }

  @ParameterizedTest
  @CsvSource({
    "match user:7:*, 0",
    "match page:199*, 11",
    "match *, 4000",
    "type hash, 2000",
    "type list, 0",
    "type string, 2000"
  })
  void aStepCostsWhatItPasses(String options, int matches) {
    open(FeatureLevel.NEWEST);
    fill(NAMES / 2, NAMES / 2);
    List<RedisReply> found = new ArrayList<>();
    reads = 0;
    String cursor = "0";
    do {
      long before = reads;
      List<RedisReply> step = step("scan " + cursor + " " + options);
      cursor = text(step.get(0));
      found.addAll(((RedisReply.Array) step.get(1)).replies());
      assertThat(reads - before).isBetween(1L, 500L);
    } while (!cursor.equals("0"));
    assertThat(found).hasSize(matches).doesNotHaveDuplicates();
    assertThat(reads).isLessThan(6 * NAMES);
  }

  @ParameterizedTest
  @ValueSource(ints = {7, 8})
  void aScriptsStepPassesOtherTypes(int level) {
    open(level);
    fill(0, 200);
    assertThat(text(step(SCRIPT + "scan 0 type list").get(0))).isEqualTo("0");
  }

  @Test
  void largeValuesStayUnread() {
    redis = new InMemoryRedis();
    call("set large " + "v".repeat(100_000));
    long before = redis.tablet().bytesRead();
    assertThat(step("scan 0").get(1)).isEqualTo(new RedisReply.Array(List.of(call("randomkey"))));
    assertThat(redis.tablet().bytesRead() - before).isLessThan(10_000);
  }

  private static long cartsOfThousand(Supplier<RedisReply> draw) {
    return Stream.generate(draw).limit(1000).filter(key -> text(key).startsWith("cart:")).count();
  }

  /** Fifty are expected. */
  @ParameterizedTest
  @CsvSource({"9, randomkey", "8, " + SCRIPT + "randomkey"})
  void aRareTypeIsDrawnRarely(int level, String draw) {
    open(level);
    fill(1900, 100);
    assertThat(cartsOfThousand(() -> call(draw))).isBetween(10L, 170L);
  }

  @Test
  void allNamesOfALargeSlotAreDrawn() {
    redis = new InMemoryRedis();
    IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> "n" + i)
        .filter(name -> Slot.of(Bytes.utf8(name)) == 7)
        .limit(300)
        .forEach(name -> call("set " + name + " v"));
    assertThat(Stream.generate(() -> call("randomkey")).limit(600).distinct().count())
        .isGreaterThan(200);
  }

  @Test
  void aGroupIsDrawnByItsShareOfTheKeys() {
    InMemoryShards groups = new InMemoryShards(SlotRule.HASH_TAGS);
    groups.split('b');
    for (int i = 0; i < 200; i++) {
      groups.call(3, "SET", (i < 10 ? "cart:{a}" : "page:{b}") + i, "v");
    }
    assertThat(cartsOfThousand(() -> groups.call(3, "RANDOMKEY"))).isBetween(10L, 110L);
  }

  @Test
  void theOnlyLiveKeyIsFound() {
    open(FeatureLevel.NEWEST);
    for (int i = 0; i < 600; i++) {
      call((i % 2 == 0 ? "set n" : "sadd n") + i + " v");
      call("pexpire n" + i + " 5");
    }
    redis.pass(10);
    assertThat(call("randomkey")).isEqualTo(RedisReply.NIL);
    call("set only v");
    assertThat(Stream.generate(() -> text(call("randomkey"))).limit(20)).containsOnly("only");
  }
}
