package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands do not step over the tombstones of elements that were removed before. */
class TombstonesTest {
  private static final int MEMBERS = 6000;

  private final InMemoryRedis redis = new InMemoryRedis();

  private void call(String start, int from, int to, IntFunction<String> arguments) {
    Stream<String> parts =
        Stream.concat(Stream.of(start), IntStream.range(from, to).mapToObj(arguments));
    RedisReply reply =
        redis.call(parts.flatMap(part -> Stream.of(part.split(" "))).map(Bytes::utf8).toList());
    assertThat(reply).isEqualTo(new RedisReply.Number(to - from));
  }

  private long tombstonesPassedBy(String call) {
    long before = redis.tablet().tombstonesPassed();
    assertThat(redis.call(call.split(" "))).isNotInstanceOf(RedisReply.Error.class);
    return redis.tablet().tombstonesPassed() - before;
  }

  @Test
  void inADrainedSet() {
    call("sadd s", 0, MEMBERS, i -> "m" + i);
    call("srem s", 1000, MEMBERS, i -> "m" + i);
    redis.call("spop", "s", "980");

    for (String call : List.of("srandmember s", "sscan s 0", "smembers s", "spop s")) {
      assertThat(tombstonesPassedBy(call)).as(call).isZero();
    }
    assertThat(redis.call("scard", "s")).isEqualTo(new RedisReply.Number(19));
  }

  @Test
  void inAHashWhoseFieldsComeAndGo() {
    redis.call("hset", "h", "kept", "v");
    for (int i = 0; i < 2000; i++) {
      redis.call("hset", "h", "f" + i, "v");
      redis.call("hdel", "h", "f" + i);
    }

    assertThat(tombstonesPassedBy("hgetall h")).isLessThan(400);
    assertThat(redis.call("hget", "h", "kept")).isEqualTo(new RedisReply.Bulk(Bytes.utf8("v")));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zpopmin z",
        "zpopmax z",
        "zmpop 1 z min count 3",
        "zremrangebyrank z 0 1",
        "zremrangebyscore z -inf 2001",
        "zrangebyscore z -inf +inf limit 0 1",
        "zrange z 100 100",
        "zrank z m2001",
        "zcount z -inf +inf"
      })
  void atTheEndsOfALongQueue(String call) {
    call("zadd z", 0, MEMBERS, i -> i + " m" + i);
    redis.call("zpopmin", "z", "2000");
    call("zrem z", 4000, MEMBERS, i -> "m" + i);

    assertThat(tombstonesPassedBy(call)).isZero();
  }

  @Test
  void behindAMemberThatOthersBeginWith() {
    redis.call("zadd", "z", "1", "m");
    call("zadd z", 0, MEMBERS, i -> "0 low" + i);
    redis.call("zpopmin", "z", "64");
    call("zadd z", 0, 2000, i -> "1 m" + i);
    redis.call("zpopmax", "z", "1000");

    assertThat(tombstonesPassedBy("zpopmax z")).isZero();
  }

  /** Urgent members stand before all that were popped, and so before their tombstones. */
  @Test
  void inAQueueWithPriorities() {
    long priority = 1L << 32;
    call("zadd z", 0, MEMBERS, i -> 3 * priority + i + " m" + i);
    redis.call("zpopmin", "z", "2000");
    SplittableRandom random = new SplittableRandom(20261228);
    for (int i = 0; i < 2000; i += 20) {
      call("zadd z", i, i + 20, n -> random.nextInt(3) * priority + n + " urgent" + n);
      for (int pops = 0; pops < 21; pops++) {
        assertThat(tombstonesPassedBy("zpopmin z")).isLessThan(200);
      }
    }
    assertThat(redis.call("zpopmin", "z"))
        .isEqualTo(
            new RedisReply.Array(
                List.of(
                    new RedisReply.Bulk(Bytes.utf8("m2100")),
                    new RedisReply.Decimal(3.0 * priority + 2100))));
  }

  /** Level 5 has neither bounds nor compaction, so it shows what the replies have to be. */
  @Test
  void boundsAndCompactionChangeNoReply() {
    InMemoryRedis plain = new InMemoryRedis(5);
    SplittableRandom random = new SplittableRandom(20261227);
    for (int i = 0; i < 3000; i++) {
      String[] call = queueCall(random, i).split(" ");
      assertThat(redis.call(call)).as("call %d: %s", i, call[0]).isEqualTo(plain.call(call));
    }
  }

  private static String queueCall(SplittableRandom random, int step) {
    boolean filling = step / 300 % 2 == 0;
    if (random.nextInt(filling ? 3 : 12) == 0) {
      List<String> pairs = new ArrayList<>();
      for (int i = 0; i < 12; i++) {
        pairs.add(random.nextInt(-15, 16) + " " + member(random));
      }
      return "zadd z " + String.join(" ", pairs);
    }
    List<String> calls =
        List.of(
            "zpopmin z 7",
            "zpopmin z",
            "zpopmax z 7",
            "zrem z " + member(random),
            "zrank z " + member(random),
            "zcount z -inf " + random.nextInt(-16, 17),
            "zrevrange z 70 72",
            "zrange z -3 -1",
            "zrangebyscore z -inf +inf limit 0 2");
    return calls.get(random.nextInt(calls.size()));
  }

  /** Half of them differ only behind what a bound keeps. */
  private static String member(SplittableRandom random) {
    return "m".repeat(random.nextBoolean() ? 1 : 150) + random.nextInt(1000);
  }
}
