package io.raftwood.redis;

/**
 * What a write makes of a key's expiry, in milliseconds of replicated time.
 *
 * @param millis only with {@link Rule#AFTER}, then at most {@link #AFTER_MAX}, and {@link Rule#AT}.
 *     What is not in the future ends the key at once
 */
public record Expiry(Rule rule, long millis) {
  /** The key never expires. */
  public static final Expiry NEVER = new Expiry(Rule.NEVER, 0);

  /** The key keeps the expiry that it has. */
  public static final Expiry KEPT = new Expiry(Rule.KEPT, 0);

  /** The longest time: added to a clock below 2^53 it still is a number. */
  public static final long AFTER_MAX = Long.MAX_VALUE - (1L << 53);

  /** How to read the number. */
  public enum Rule {
    /** There is no expiry. */
    NEVER,
    /** It stays as it is. */
    KEPT,
    /** So long after the write. */
    AFTER,
    /** At this time since 1970. */
    AT;

    /** Whether there is a number. */
    public boolean isTimed() {
      return this == AFTER || this == AT;
    }
  }

  /**
   * Checks the number.
   *
   * @throws IllegalArgumentException when it is out of range, or not 0 where it means nothing
   */
  public Expiry {
    if (rule.isTimed() ? isTooLong(rule, millis) : millis != 0) {
      throw new IllegalArgumentException(rule + " " + millis);
    }
  }

  /** Whether a key cannot be given so much time. */
  public static boolean isTooLong(Rule rule, long millis) {
    return rule == Rule.AFTER && millis > AFTER_MAX;
  }

  /** Whether there is a number. */
  public boolean isTimed() {
    return rule.isTimed();
  }
}
