package io.raftwood.redis;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * A place between the members of a sorted set whose scores are all the same: before or behind a
 * member, which need not be there.
 *
 * @param member empty = behind all
 */
public record LexBound(Optional<Bytes> member, boolean behind) {
  /** The place before all members. */
  public static final LexBound START = new LexBound(Optional.of(Bytes.EMPTY), false);

  /** The place behind all members. */
  public static final LexBound END = new LexBound(Optional.empty(), true);

  /**
   * Checks that there is one form of each place.
   *
   * @throws IllegalArgumentException when it is before all and no member
   */
  public LexBound {
    if (member.isEmpty() && !behind) {
      throw new IllegalArgumentException("before no member");
    }
  }
}
