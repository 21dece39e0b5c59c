package io.raftwood.redis;

/** Neighbouring members of a sorted set, in the order of their scores and then of their bytes. */
public sealed interface MemberRange {
  /**
   * By their places in the order, from 0.
   *
   * @param first negative ones count from the end, which is -1
   * @param last likewise; it is one of them
   */
  record ByRank(long first, long last) implements MemberRange {}

  /** By their scores. */
  record ByScore(ScoreBound from, ScoreBound to) implements MemberRange {}

  /** By their bytes. It means something only if all members have the same score. */
  record ByName(LexBound from, LexBound to) implements MemberRange {}
}
