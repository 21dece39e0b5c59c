package io.raftwood.redis;

/**
 * A bound of a score range: just before or after all members with a score.
 *
 * @param score may be infinite, but not NaN
 */
public record ScoreBound(double score, boolean behind) {}
