package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * A bound of a lexicographic range in a sorted set whose scores are all equal: just before or after
 * a member, which need not exist.
 *
 * @param member empty = after all members
 */
public record LexBound(Optional<Bytes> member, boolean behind) {
  public static final LexBound START = new LexBound(Optional.of(Bytes.EMPTY), false);

  public static final LexBound END = new LexBound(Optional.empty(), true);

  /** Rejects an empty member unless {@code behind} is set, so that each bound has one form. */
  public LexBound {
    if (member.isEmpty() && !behind) {
      throw new IllegalArgumentException("before no member");
    }
  }
}
