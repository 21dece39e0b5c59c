package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Random calls about few sorted sets. Each line is a command with the kinds of its words: {@code z}
 * a sorted set, or rarely something else, {@code l} one whose scores are all the same, {@code m} a
 * member, {@code d} a score, {@code n} a number, {@code s} the end of a range of scores, {@code b}
 * of one of members, {@code a} options of ZADD, {@code r} of ranges, {@code c} of combinations.
 */
record SortedSetCalls(SplittableRandom random) {
  private static final List<String> CALLS =
      List.of(
          "zadd z d m",
          "zadd z d m d m d m",
          "zadd z d m d m d m",
          "zadd z a d m",
          "zadd z a a d m d m",
          "zadd l 0 m 0 m 0 m",
          "zadd l 0 m",
          "zincrby z d m",
          "zrem z m m",
          "zcard z",
          "zscore z m",
          "zmscore z m m",
          "zrank z m",
          "zrevrank z m",
          "zcount z s s",
          "zlexcount l b b",
          "zrange z n n",
          "zrange z n n withscores",
          "zrange z n n r",
          "zrange z s s byscore r r",
          "zrange l b b bylex r r",
          "zrevrange z n n withscores",
          "zrangebyscore z s s",
          "zrangebyscore z s s r r",
          "zrevrangebyscore z s s r",
          "zrangebylex l b b r",
          "zrevrangebylex l b b r",
          "zrangestore z z n n",
          "zrangestore z z s s byscore r",
          "zremrangebyrank z n n",
          "zremrangebyscore z s s",
          "zremrangebylex l b b",
          "zpopmin z",
          "zpopmax z",
          "zpopmin z n",
          "zpopmax z n",
          "zmpop 1 z min",
          "zmpop 2 z z max count n",
          "zrandmember z",
          "zrandmember z n",
          "zrandmember z n withscores",
          "zscan z 0 count 1000",
          "zscan z 0 match m* count 1000",
          "zunion 2 z z c",
          "zunion 3 z z z withscores",
          "zinter 2 z z c",
          "zinter 2 z z withscores",
          "zdiff 2 z z withscores",
          "zintercard 2 z z",
          "zintercard 2 z z limit n",
          "zunionstore z 2 z z c",
          "zinterstore z 2 z z c",
          "zdiffstore z 2 z z",
          "zunionstore z n z z",
          "zrangestore l l b b bylex r",
          "zrange z n n rev withscores",
          "zmpop 3 z z z max count 2",
          "zincrby z d m",
          "expire z 1000",
          "persist z",
          "ttl z",
          "object encoding z",
          "exists z z",
          "del z",
          "type z",
          "rename z z",
          "copy z z replace",
          "sadd plain m m",
          "set text m");

  private static final List<String> SORTED_SETS = List.of("z1", "z2", "z3");
  private static final List<String> OTHERS = List.of("plain", "plain", "text", "absent");
  private static final List<String> SAME_SCORES = List.of("l1", "l2");
  private static final List<String> MEMBERS =
      List.of("", "a", "b", "c", "m1", "m2", "m3", "m10", "\u00e9", "5", "-", "(a", "[a");
  private static final List<String> SCORES =
      List.of(
          "0",
          "1",
          "1",
          "2",
          "3.5",
          "-1",
          "0.1",
          "-0.25",
          "1e20",
          "1e17",
          "inf",
          "-inf",
          "+INF",
          "1e-7",
          "1700000000.123",
          "0x10",
          ".5",
          "nan",
          "x",
          "",
          "1 ",
          " 1",
          "1e999",
          "infinity");
  private static final List<String> SCORE_ENDS =
      List.of(
          "-inf", "+inf", "inf", "0", "1", "(1", "(0.1", "2", "(2", "1e20", "(inf", "x", "(", "nan",
          "(-1", "1e999");
  private static final List<String> MEMBER_ENDS =
      List.of("-", "+", "-", "+", "[a", "(a", "[b", "(m1", "[m2", "[", "(", "a", "", "+a");
  private static final List<String> NUMBERS =
      List.of("0", "0", "1", "2", "3", "-1", "-1", "-2", "5", "-100", "100", "x", "1.5");
  private static final List<String> ADD_OPTIONS = List.of("nx", "XX", "gt", "lt", "ch", "incr");
  private static final List<String> RANGE_OPTIONS =
      List.of(
          "limit 0 2",
          "limit 1 -1",
          "limit 0 0",
          "limit -1 3",
          "limit 2 1",
          "rev",
          "withscores",
          "limit 1",
          "what");
  private static final List<String> COMBINATION_OPTIONS =
      List.of(
          "weights 2 3",
          "weights 1 -0.5",
          "weights inf 0",
          "aggregate max",
          "aggregate MIN",
          "aggregate sum",
          "weights 2 1 aggregate min",
          "weights 1",
          "weights 1 x",
          "aggregate avg");

  private static final Map<String, List<String>> WORDS =
      Map.of(
          "l", SAME_SCORES,
          "m", MEMBERS,
          "n", NUMBERS,
          "s", SCORE_ENDS,
          "b", MEMBER_ENDS,
          "a", ADD_OPTIONS,
          "r", RANGE_OPTIONS,
          "c", COMBINATION_OPTIONS);

  private String one(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  List<Bytes> next() {
    List<Bytes> arguments = new ArrayList<>();
    for (String kind : one(CALLS).split(" ")) {
      for (String argument : word(kind)) {
        arguments.add(Bytes.utf8(argument));
      }
    }
    if (random.nextInt(60) == 0) {
      arguments.removeLast();
    }
    return arguments.isEmpty() ? next() : arguments;
  }

  private List<String> word(String kind) {
    return switch (kind) {
      case "z" -> List.of(one(random.nextInt(12) == 0 ? OTHERS : SORTED_SETS));
      case "d" -> List.of(one(random.nextInt(3) == 0 ? SCORES : SCORES.subList(0, 10)));
      default -> WORDS.containsKey(kind) ? List.of(one(WORDS.get(kind)).split(" ")) : List.of(kind);
    };
  }
}
