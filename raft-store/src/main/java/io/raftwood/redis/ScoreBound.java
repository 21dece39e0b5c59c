package io.raftwood.redis;

/**
 * A place between the members of a sorted set: before or behind all members with a score.
 *
 * @param score may be infinite, but is a number
 */
public record ScoreBound(double score, boolean behind) {}
