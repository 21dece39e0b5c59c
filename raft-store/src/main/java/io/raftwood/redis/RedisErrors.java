package io.raftwood.redis;

import io.raftwood.redis.RedisReply.Error;

/** Error replies, in Redis' wording where it has one. */
public final class RedisErrors {
  /** A value is not a 64-bit integer. */
  public static final Error NOT_AN_INTEGER = Error.of("value is not an integer or out of range");

  /** A value is not a decimal number. */
  public static final Error NOT_A_NUMBER = Error.of("value is not a valid float");

  /** A sum beyond 64 bits. */
  public static final Error OVERFLOW = Error.of("increment or decrement would overflow");

  /** A sum outside the range of decimal numbers. */
  public static final Error INFINITE = Error.of("increment would produce NaN or Infinity");

  /** A value would exceed the size limit. */
  public static final Error TOO_LONG =
      Error.of("string exceeds maximum allowed size (proto-max-bulk-len)");

  /** Other commands in the same log entry have used up its budget. */
  public static final Error CROWDED =
      new Error("TRYAGAIN", "too many long values are changed at once, nothing was done");

  /** The key has the wrong type for the command. */
  public static final Error WRONG_TYPE =
      new Error("WRONGTYPE", "Operation against a key holding the wrong kind of value");

  /** See {@link RedisRead.IfShort}. Never sent to clients. */
  public static final Error LONG = new Error("TRYAGAIN", "this takes longer");

  /** A name that must exist does not. */
  public static final Error NO_SUCH_KEY = Error.of("no such key");

  /** No script has that SHA-1; clients send its text then. */
  public static final Error NO_SCRIPT =
      new Error("NOSCRIPT", "No matching script. Please use EVAL.");

  /** A script has run out of steps. */
  public static final Error SCRIPT_STEPS =
      Error.of("the script exceeded its limit of 10000000 steps, nothing was changed");

  /** A script has allocated all that it may. */
  public static final Error SCRIPT_MEMORY =
      Error.of("the script exceeded its limit of 64 MiB of memory, nothing was changed");

  private RedisErrors() {}
}
