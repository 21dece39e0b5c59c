package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.Expiry.Rule;
import io.raftwood.redis.RedisSyntaxException;

/** Times to live and expiries as clients write them. Pure functions. */
final class ExpiryArguments {
  private static final long MILLIS_OF_SECOND = 1000;

  private ExpiryArguments() {}

  /** Parses an expiry option of {@code SET} or {@code GETEX}: {@code ex px exat pxat}. */
  static Expiry future(String option, Bytes number, String command) {
    long given = Arguments.number(number);
    if (given <= 0) {
      throw invalid(command);
    }
    Rule rule = option.endsWith("at") ? Rule.AT : Rule.AFTER;
    return expiry(rule, given, option.startsWith("e"), command);
  }

  /**
   * An expiry that may be in the past.
   *
   * @param seconds whether the number is of seconds, not of milliseconds
   * @param command for the message
   */
  static Expiry expiry(Rule rule, long given, boolean seconds, String command) {
    long unit = seconds ? MILLIS_OF_SECOND : 1;
    boolean fits = given <= Long.MAX_VALUE / unit && given >= Long.MIN_VALUE / unit;
    if (!fits || Expiry.isTooLong(rule, given * unit)) {
      throw invalid(command);
    }
    return new Expiry(rule, given * unit);
  }

  private static RedisSyntaxException invalid(String command) {
    return RedisSyntaxException.of("invalid expire time in '" + command + "' command");
  }
}
