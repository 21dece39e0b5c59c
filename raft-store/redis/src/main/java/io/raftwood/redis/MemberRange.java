package io.raftwood.redis;

/** A range of a sorted set's members, which are ordered by score and then by their bytes. */
public sealed interface MemberRange {
  /**
   * A range of ranks, from 0.
   *
   * @param first negative ranks count from the end, which is -1
   * @param last likewise; inclusive
   */
  record ByRank(long first, long last) implements MemberRange {}

  /** A range of scores. */
  record ByScore(ScoreBound from, ScoreBound to) implements MemberRange {}

  /** A lexicographic range; meaningful only if all members have the same score. */
  record ByName(LexBound from, LexBound to) implements MemberRange {}
}
