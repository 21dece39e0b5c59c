package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sorted sets of some thousand members against a sorted list. Small ones, and what is wrong, are
 * compared with Redis itself.
 */
@Tag("compute")
class SortedSetModelTest {
  private static final long SEED = 35;
  private static final int STEPS = 1_500;
  private static final int MEMBERS = 4_000;

  private final SplittableRandom random = new SplittableRandom(SEED);
  private InMemoryRedis redis = new InMemoryRedis();
  private final Map<String, Integer> scores = new HashMap<>();
  private String when = "";

  @Test
  void agreesWithASortedList() {
    for (int step = 0; step < STEPS; step++) {
      when = "seed " + SEED + " step " + step;
      switch (random.nextInt(10)) {
        case 0, 1 -> add(1 + random.nextInt(100));
        case 2 -> removeByRank();
        case 3 -> removeByScore();
        case 4 -> pop();
        case 5 -> countAndRank();
        case 6, 7 -> byRank();
        default -> byScore();
      }
    }
    assertThat(scores).hasSizeGreaterThan(100);
  }

  private List<String> sorted() {
    return scores.keySet().stream()
        .sorted(Comparator.<String, Integer>comparing(scores::get).thenComparing(name -> name))
        .toList();
  }

  private void expect(RedisReply expected, Object... arguments) {
    RedisReply reply = redis.call(Stream.of(arguments).map(String::valueOf).toArray(String[]::new));
    assertThat(reply).as("%s %s", when, List.of(arguments)).isEqualTo(expected);
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  private static RedisReply names(List<String> names) {
    return new RedisReply.Array(
        names.stream().<RedisReply>map(name -> new RedisReply.Bulk(Bytes.utf8(name))).toList());
  }

  private void add(int count) {
    List<Object> call = new ArrayList<>(List.of("zadd", "z"));
    int before = scores.size();
    for (int i = 0; i < count; i++) {
      int score = random.nextInt(400) - 200;
      String member = "m" + random.nextInt(MEMBERS);
      call.addAll(List.of(score, member));
      scores.put(member, score);
    }
    expect(number(scores.size() - before), call.toArray());
  }

  private void removeByRank() {
    int first = random.nextInt(MEMBERS);
    int last = first + random.nextInt(20);
    List<String> sorted = sorted();
    List<String> gone =
        sorted.subList(Math.min(first, sorted.size()), Math.min(last + 1, sorted.size()));
    expect(number(gone.size()), "zremrangebyrank", "z", first, last);
    scores.keySet().removeAll(gone);
  }

  private void removeByScore() {
    int score = random.nextInt(500) - 250;
    long gone = scores.values().stream().filter(one -> one == score).count();
    expect(number(gone), "zremrangebyscore", "z", score, "(" + (score + 1));
    scores.values().removeIf(one -> one == score);
  }

  private void pop() {
    List<String> sorted = sorted();
    List<RedisReply> gone = new ArrayList<>();
    for (String name : sorted.subList(Math.max(0, sorted.size() - 3), sorted.size())) {
      gone.add(0, new RedisReply.Decimal(scores.remove(name)));
      gone.add(0, new RedisReply.Bulk(Bytes.utf8(name)));
    }
    expect(
        gone.isEmpty() ? names(List.of()) : new RedisReply.Shaped(RedisReply.Shape.PAIRS, gone),
        "zpopmax",
        "z",
        3);
  }

  private void countAndRank() {
    int score = random.nextInt(500) - 250;
    long above = scores.values().stream().filter(one -> one > score).count();
    expect(number(above), "zcount", "z", "(" + score, "+inf");
    expect(number(scores.size()), "zcard", "z");
    List<String> sorted = sorted();
    if (!sorted.isEmpty()) {
      int rank = random.nextInt(sorted.size());
      expect(number(rank), "zrank", "z", sorted.get(rank));
      expect(number(sorted.size() - 1 - rank), "zrevrank", "z", sorted.get(rank));
    }
  }

  private void byRank() {
    int first = random.nextInt(MEMBERS) - MEMBERS / 2;
    int last = first + random.nextInt(200);
    boolean backward = random.nextBoolean();
    List<String> sorted = new ArrayList<>(sorted());
    if (backward) {
      Collections.reverse(sorted);
    }
    int from = Math.max(0, first < 0 ? first + sorted.size() : first);
    int to = Math.min(sorted.size(), 1 + (last < 0 ? last + sorted.size() : last));
    expect(
        names(from < to ? sorted.subList(from, to) : List.of()),
        backward ? "zrevrange" : "zrange",
        "z",
        first,
        last);
  }

  private void byScore() {
    int least = random.nextInt(400) - 200;
    int greatest = least + random.nextInt(100);
    int offset = random.nextInt(50);
    int limit = random.nextInt(1500);
    boolean backward = random.nextBoolean();
    List<String> found =
        new ArrayList<>(
            sorted().stream()
                .filter(name -> scores.get(name) >= least && scores.get(name) <= greatest)
                .toList());
    if (backward) {
      Collections.reverse(found);
    }
    expect(
        names(found.stream().skip(offset).limit(limit).toList()),
        backward ? "zrevrangebyscore" : "zrangebyscore",
        "z",
        backward ? greatest : least,
        backward ? least : greatest,
        "limit",
        offset,
        limit);
  }

  /** The group's other commands wait for it. */
  @Test
  void belowLevelSevenACommandChangesOnlySoManyMembers() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);

    for (String half : List.of("a", "b")) {
      List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("zadd"), Bytes.utf8(half)));
      for (int i = 0; i < 50_001; i++) {
        call.add(Bytes.utf8("" + i));
        call.add(Bytes.utf8(half + i));
      }
      assertThat(redis.call(call)).isEqualTo(number(50_001));
    }
    RedisReply refused =
        RedisReply.Error.of(
            "this is about more than 100000 members, nothing was changed: take a smaller range");
    expect(refused, "zunionstore", "a", 2, "a", "b");
    expect(number(50_001), "zcard", "a");
    expect(number(50_001), "zremrangebyscore", "a", "-inf", "+inf");
    expect(number(0), "exists", "a");
  }

  @Test
  void whatIsTakenMustFitIntoTheLog() {
    for (int i = 0; i < 3; i++) {
      expect(number(1), "zadd", "z", i, i + "x".repeat(400_000));
    }
    assertThat(redis.call("zpopmin", "z", "3"))
        .isInstanceOfSatisfying(
            RedisReply.Error.class,
            error -> assertThat(error.message()).contains("nothing was changed"));
    expect(number(3), "zcard", "z");
    assertThat(redis.call("zpopmin", "z", "2")).isInstanceOf(RedisReply.Shaped.class);
    expect(number(1), "zcard", "z");
  }
}
