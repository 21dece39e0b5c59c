package io.raftwood.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.slot.Slot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Objects beside strings, for whoever looks at all names. */
@Tag("compute")
class ObjectNamesTest {
  private static final int NAMES = 3000;

  private final InMemoryRedis redis = new InMemoryRedis();
  private final Set<String> all = new TreeSet<>();
  private int longestStep;

  private void fill() {
    for (int i = 0; i < NAMES; i++) {
      String name = "n" + i;
      all.add(name);
      switch (i % 3) {
        case 0 -> redis.call("set", name, "v");
        case 1 -> redis.call("hset", name, "f", "v");
        default -> redis.call("sadd", name, "m");
      }
    }
  }

  private static List<String> texts(RedisReply reply) {
    return ((RedisReply.Array) reply)
        .replies().stream().map(name -> ((RedisReply.Bulk) name).value().toUtf8()).toList();
  }

  private List<String> scan(String... options) {
    List<String> met = new ArrayList<>();
    String cursor = "0";
    do {
      List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("scan"), Bytes.utf8(cursor)));
      List.of(options).forEach(argument -> call.add(Bytes.utf8(argument)));
      RedisReply.Array step = (RedisReply.Array) redis.call(call);
      cursor = ((RedisReply.Bulk) step.replies().get(0)).value().toUtf8();
      List<String> names = texts(step.replies().get(1));
      longestStep = Math.max(longestStep, names.size());
      met.addAll(names);
    } while (!cursor.equals("0"));
    return met;
  }

  @Test
  void aScanMeetsEveryNameOnce() {
    fill();
    for (String count : List.of("1", "10", "700", "100000")) {
      assertThat(scan("count", count)).as(count).hasSize(NAMES).containsAll(all);
    }
    assertThat(scan("type", "hash")).hasSize(NAMES / 3).allMatch(name -> at(name) % 3 == 1);
    assertThat(scan("type", "SET", "match", "n1*")).allMatch(name -> at(name) % 3 == 2);
    assertThat(scan("type", "string", "count", "50")).hasSize(NAMES / 3);
    assertThat(scan("type", "stream")).isEmpty();
  }

  /** The names of one slot may be more than a reply can hold: clients choose them. */
  @Test
  void longNamesComeInShortSteps() {
    String stem = "x".repeat(65_000);
    for (int i = 0; all.size() < 600; i++) {
      boolean crowd = all.size() < 400;
      if (!crowd || Slot.of(Bytes.utf8(Integer.toString(1_000_000 + i))) == 7) {
        String name = stem + (1_000_000 + i);
        all.add(name);
        redis.call(all.size() % 2 == 0 ? "setnx" : "sadd", name, "v");
      }
    }
    List<String> met = scan("count", "10000");
    assertThat(met.size()).isEqualTo(all.size());
    assertThat(new TreeSet<>(met).equals(all)).isTrue();
    assertThat(longestStep).isLessThanOrEqualTo((8 << 20) / stem.length());
  }

  private static int at(String name) {
    return Integer.parseInt(name.substring(1));
  }

  @Test
  void allNamesAreCountedFoundAndRemoved() {
    assertThat(redis.call("randomkey")).isEqualTo(RedisReply.NIL);
    fill();
    assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(NAMES));
    assertThat(texts(redis.call("keys", "*"))).hasSize(NAMES).containsAll(all);
    assertThat(texts(redis.call("keys", "n12?"))).hasSize(10);
    Set<RedisReply> types = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      String any = ((RedisReply.Bulk) redis.call("randomkey")).value().toUtf8();
      types.add(redis.call("type", any));
    }
    assertThat(types).hasSize(3);
    assertThat(redis.call("flushall")).isEqualTo(RedisReply.OK);
    assertThat(redis.call("dbsize")).isEqualTo(new RedisReply.Number(0));
    assertThat(scan()).isEmpty();
  }
}
