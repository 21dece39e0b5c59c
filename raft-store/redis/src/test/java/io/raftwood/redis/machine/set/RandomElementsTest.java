package io.raftwood.redis.machine.set;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.SeededNumbers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is chosen at random: how many, whether all are different, and whether all are likely. */
class RandomElementsTest {
  private final InMemoryRedis redis = new InMemoryRedis();

  private void fill(int members) {
    List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("sadd"), Bytes.utf8("s")));
    for (int i = 0; i < members; i++) {
      call.add(Bytes.utf8("m" + i));
    }
    assertThat(redis.call(call)).isEqualTo(new RedisReply.Number(members));
  }

  private static List<RedisReply> parts(RedisReply reply) {
    return reply instanceof RedisReply.Shaped shaped
        ? shaped.replies()
        : ((RedisReply.Array) reply).replies();
  }

  /** The numbers that others publish for SplitMix64. */
  @Test
  void aSeedHasItsNumbers() {
    SeededNumbers numbers = new SeededNumbers(1_234_567);
    for (String number :
        List.of("6457827717110365317", "3203168211198807973", "9817491932198370423")) {
      assertThat(Long.toUnsignedString(numbers.next())).isEqualTo(number);
    }
  }

  @Test
  void thereAreAsManyAsWereAskedForAndAllDifferent() {
    fill(5000);
    for (int count : new int[] {0, 1, 2, 64, 2499, 2500, 2501, 4999, 5000, 9000}) {
      List<RedisReply> chosen = parts(redis.call("srandmember", "s", "" + count));
      assertThat(chosen).hasSize(Math.min(count, 5000)).doesNotHaveDuplicates();
      assertThat(parts(redis.call("srandmember", "s", "" + -count))).hasSize(count);
    }
  }

  @Test
  void whatIsTakenOutIsGone() {
    fill(5000);
    Set<RedisReply> taken = new HashSet<>();
    for (int count : new int[] {1, 2, 100, 2000, 1500, 1000, 1000}) {
      List<RedisReply> chosen = parts(redis.call("spop", "s", "" + count));
      assertThat(taken).doesNotContainAnyElementsOf(chosen);
      taken.addAll(chosen);
      assertThat(redis.call("scard", "s")).isEqualTo(new RedisReply.Number(5000 - taken.size()));
    }
    assertThat(taken).hasSize(5000);
    assertThat(redis.call("exists", "s")).isEqualTo(new RedisReply.Number(0));
    assertThat(redis.call("spop", "s")).isEqualTo(RedisReply.NIL);
  }

  @Test
  void allAreAboutEquallyLikely() {
    fill(10);
    Collection<Integer> few = drawn(10_000).values();
    assertThat(few).hasSize(10).allMatch(times -> times > 800 && times < 1200);
    redis.call("del", "s");
    fill(500);
    assertThat(drawn(50_000).values()).hasSize(500).allMatch(times -> times > 30 && times < 250);
  }

  private Map<RedisReply, Integer> drawn(int times) {
    Map<RedisReply, Integer> drawn = new HashMap<>();
    parts(redis.call("srandmember", "s", "-" + times))
        .forEach(member -> drawn.merge(member, 1, Integer::sum));
    return drawn;
  }
}
