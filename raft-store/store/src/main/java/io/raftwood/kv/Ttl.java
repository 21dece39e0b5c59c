package io.raftwood.kv;

/**
 * A write's time to live.
 *
 * @param rule how {@code seconds} are read
 * @param seconds 0 or more, within what the rule allows
 */
public record Ttl(Rule rule, long seconds) {
  /** Longest exact time: in milliseconds, and added to a clock, it still fits 64 bits. */
  public static final long EXACT_SECONDS_MAX = 9_000_000_000_000_000L;

  /** The expiry stays as it is. */
  public static final Ttl KEEP = new Ttl(Rule.KEEP, 0);

  /** The order is part of the format. */
  public enum Rule {
    /** hustdb's: 0, or more than {@link KvLimits#TTL_SECONDS_MAX}, means never. */
    CAPPED,
    /** 1..{@link #EXACT_SECONDS_MAX} seconds from now. */
    EXACT,
    /** The record keeps its expiry, and a new one has none. The seconds are 0. */
    KEEP
  }

  /** By hustdb's rule. */
  public static Ttl capped(long seconds) {
    return new Ttl(Rule.CAPPED, seconds);
  }

  /** After {@code seconds}, or never for 0; by the rule of the shortest encoding. */
  public static Ttl after(long seconds) {
    return new Ttl(seconds <= KvLimits.TTL_SECONDS_MAX ? Rule.CAPPED : Rule.EXACT, seconds);
  }

  /**
   * The replicated time at which the written record expires; 0 = never.
   *
   * @param presentMillis the expiry of the record that is replaced; 0 if there is none
   */
  public long expiryMillis(long clockMillis, long presentMillis) {
    if (rule == Rule.KEEP) {
      return presentMillis;
    }
    boolean never = rule == Rule.CAPPED && (seconds == 0 || seconds > KvLimits.TTL_SECONDS_MAX);
    return never ? 0 : clockMillis + seconds * 1000;
  }

  boolean isValid() {
    return switch (rule) {
      case CAPPED -> seconds >= 0;
      case EXACT -> seconds >= 1 && seconds <= EXACT_SECONDS_MAX;
      case KEEP -> seconds == 0;
    };
  }
}
