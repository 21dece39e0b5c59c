package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Random calls on collections that are large enough for cursors and several parts of ranks. */
final class LargeCalls {
  private static final int SIZE = 2500;

  private final SplittableRandom random;

  LargeCalls(SplittableRandom random) {
    this.random = random;
  }

  static List<Bytes> words(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  static String each(int from, int to, IntFunction<String> words) {
    return IntStream.range(from, to).mapToObj(words).collect(Collectors.joining(" "));
  }

  /** The calls that create the collections. */
  List<List<Bytes>> data() {
    return Stream.of(
            "zadd z " + each(0, SIZE, i -> random.nextInt(SIZE) + " m" + i),
            "zadd y " + each(SIZE / 2, SIZE + SIZE / 2, i -> random.nextInt(9) + " m" + i),
            "zadd lex " + each(0, SIZE, i -> "0 m" + i),
            "sadd s " + each(0, SIZE / 2, i -> "m" + random.nextInt(SIZE)),
            "sadd t " + each(0, SIZE, i -> "m" + random.nextInt(2 * SIZE)),
            "rpush l " + each(0, 500, i -> "" + random.nextInt(300)))
        .map(LargeCalls::words)
        .toList();
  }

  private String any(String... choices) {
    return choices[random.nextInt(choices.length)];
  }

  /** A read of a range at an offset, which often lies near its end or behind it. */
  List<Bytes> page() {
    int low = random.nextInt(SIZE / 2) - 100;
    int high = SIZE + 100 - random.nextInt(SIZE);
    String limit = " limit " + (400 + random.nextInt(SIZE / 2)) + " " + any("1", "7", "300", "-1");
    return words(
        any(
                "zrangebyscore z %d (%d".formatted(low, high),
                "zrevrangebyscore z %d (%d withscores".formatted(high, low),
                "zrange z -inf +inf byscore",
                "zrange y +inf -inf byscore rev",
                "zrangebyscore out -inf " + high,
                "zrangebylex lex (m1%d +".formatted(low),
                "zrevrangebylex lex [m%d -".formatted(high))
            + limit);
  }

  /** A call that stores a sorted set in the order of its scores, or removes from one. */
  List<Bytes> change() {
    int rank = random.nextInt(SIZE);
    return words(
        any(
            "zunionstore out 3 z y s weights 1 2 " + rank,
            "zinterstore out 2 z y aggregate max",
            "zinterstore out 3 t z y",
            "zdiffstore out 2 z t",
            "zrangestore out z 0 " + any("0", "255", "256", "257", "384", "385", "" + rank),
            "zrangestore out z -inf +inf byscore limit 700 " + rank,
            "zremrangebyrank out 300 " + rank,
            "zremrangebyrank z %d %d".formatted(rank, rank + 40),
            "zpopmin lex 30",
            "zpopmax z 10"));
  }

  /** Any other call whose way depends on the size. */
  List<Bytes> other() {
    return words(
        any(
            "sinter s t",
            "sunion s t both",
            "zunion 9 z y s t lex out z both y aggregate min withscores",
            "sdiff s t",
            "sintercard 2 s t limit " + random.nextInt(300),
            "sinterstore both t s",
            "zinter 3 z t y withscores",
            "zdiff 2 s z",
            "copy y out replace",
            "zrangestore out z 0 900 rev",
            "zrank out m" + random.nextInt(SIZE),
            "sort l limit %d %d %s"
                .formatted(random.nextInt(20), random.nextInt(20), any("asc", "desc", "alpha"))));
  }

  List<Bytes> next() {
    return switch (random.nextInt(4)) {
      case 0 -> change();
      case 1 -> other();
      default -> page();
    };
  }
}
