package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.LexBound;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.ScoreBound;
import java.util.Optional;
import java.util.OptionalDouble;

/** The two ends of a range of members as clients write them. Pure functions. */
final class RangeArguments {
  private static final Bytes LEAST = Bytes.utf8("-");
  private static final Bytes GREATEST = Bytes.utf8("+");

  /**
   * No sorted set is so large, so ranks beyond it mean the same. Within this bound the distance
   * between two ranks cannot overflow.
   */
  private static final long RANK_MAX = 1L << 61;

  private RangeArguments() {}

  /** {@code 0 -1}. */
  static MemberRange ranks(Bytes first, Bytes last) {
    return new MemberRange.ByRank(rank(first), rank(last));
  }

  private static long rank(Bytes argument) {
    return Math.max(-RANK_MAX, Math.min(RANK_MAX, Arguments.number(argument)));
  }

  /** {@code 1.5 (3}, {@code -inf +inf}. */
  static MemberRange scores(Bytes least, Bytes greatest) {
    boolean behindLeast = isOpen(least);
    boolean beforeGreatest = isOpen(greatest);
    return new MemberRange.ByScore(
        new ScoreBound(score(least, behindLeast), behindLeast),
        new ScoreBound(score(greatest, beforeGreatest), !beforeGreatest));
  }

  private static boolean isOpen(Bytes argument) {
    return !argument.isEmpty() && argument.at(0) == '(';
  }

  /** Redis reads an empty bound as 0. */
  private static double score(Bytes argument, boolean open) {
    Bytes text = argument.slice(open ? 1 : 0);
    OptionalDouble score = text.isEmpty() ? OptionalDouble.of(0) : RedisDoubles.nearest(text);
    return score.orElseThrow(() -> RedisSyntaxException.of("min or max is not a float"));
  }

  /** {@code [a (c}, {@code - +}. */
  static MemberRange names(Bytes least, Bytes greatest) {
    return new MemberRange.ByName(name(least, true), name(greatest, false));
  }

  private static LexBound name(Bytes argument, boolean isLeast) {
    if (argument.equals(LEAST)) {
      return LexBound.START;
    }
    if (argument.equals(GREATEST)) {
      return LexBound.END;
    }
    int kind = argument.isEmpty() ? 0 : argument.at(0);
    if (kind != '(' && kind != '[') {
      throw RedisSyntaxException.of("min or max not valid string range item");
    }
    return new LexBound(
        Optional.of(Arguments.element(argument.slice(1))), isLeast == (kind == '('));
  }
}
