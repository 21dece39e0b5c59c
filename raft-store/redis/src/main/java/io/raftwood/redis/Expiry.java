package io.raftwood.redis;

/**
 * The expiry that a write gives a key, in milliseconds of replicated time.
 *
 * @param millis only with {@link Rule#AFTER}, then at most {@link #AFTER_MAX}, and {@link Rule#AT}.
 *     A time that is not in the future expires the key at once
 */
public record Expiry(Rule rule, long millis) {
  /** The key never expires. */
  public static final Expiry NEVER = new Expiry(Rule.NEVER, 0);

  /** The key keeps the expiry that it has. */
  public static final Expiry KEPT = new Expiry(Rule.KEPT, 0);

  /** The longest TTL: adding it to a clock below 2^53 does not overflow. */
  public static final long AFTER_MAX = Long.MAX_VALUE - (1L << 53);

  /** Marks an expiry that has already passed; sorts before all others. */
  public static final long OVER = -1;

  /** The meaning of {@code millis}. */
  public enum Rule {
    NEVER,
    /** The current expiry is unchanged. */
    KEPT,
    /** Relative to the time of the write. */
    AFTER,
    /** An absolute Unix time. */
    AT;

    public boolean isTimed() {
      return this == AFTER || this == AT;
    }
  }

  /** Rejects a {@code millis} that is out of range, or not 0 for a rule without a time. */
  public Expiry {
    if (rule.isTimed() ? isTooLong(rule, millis) : millis != 0) {
      throw new IllegalArgumentException(rule + " " + millis);
    }
  }

  /** Whether a key cannot be given so much time. */
  public static boolean isTooLong(Rule rule, long millis) {
    return rule == Rule.AFTER && millis > AFTER_MAX;
  }

  public boolean isTimed() {
    return rule.isTimed();
  }

  /** The new expiry, given the {@code present} one: 0 = never, {@link #OVER} = already passed. */
  public long resolve(long clockMillis, long present) {
    return switch (rule) {
      case NEVER -> 0;
      case KEPT -> present;
      case AFTER -> millis > 0 ? clockMillis + millis : OVER;
      case AT -> millis > clockMillis ? millis : OVER;
    };
  }
}
