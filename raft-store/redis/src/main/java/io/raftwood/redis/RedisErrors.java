package io.raftwood.redis;

import io.raftwood.redis.RedisReply.Error;

/** Error replies, in Redis' wording where it has one. */
public final class RedisErrors {
  /** The reply to {@code FLUSHALL} of a user who is confined to databases. */
  public static final Error FORBIDDEN_FLUSHALL =
      new Error("NOPERM", "this user has no permissions to flush all databases: use FLUSHDB");

  /** The reply to such a user who would change a library. */
  public static final Error FORBIDDEN_LIBRARIES =
      new Error(
          "NOPERM", "this user has no permissions to change libraries, which all databases share");

  public static final Error FORBIDDEN_CHANNEL =
      new Error(
          "NOPERM", "this user has no permissions to access one of the channels used as arguments");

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

  /** Commands on all keys of a database are atomic only within a group. */
  public static final Error SEVERAL_GROUPS =
      new Error(
          "CROSSSLOT",
          "a script or transaction cannot list, count or flush the keys of several data groups,"
              + " nothing was changed: send that command by itself, or pin the database");

  /** The elements that a command writes would not fit the memory of a transaction. */
  public static final Error ELEMENTS_WRITTEN =
      Error.of(LimitErrors.tooMany("writes", "work in parts"));

  /** The limit of {@code KEYS} in a script or transaction. */
  public static final Error KEYS_REPLY =
      Error.of("the matching keys exceed 1000000 or 40 MiB: use SCAN");

  /** A script has used up the work limit of its transaction. */
  public static final Error SCRIPT_WORK =
      Error.of(
          "the script exceeded the work limit, nothing was changed: do less in each call, or raise"
              + " redis.work-max");

  /** A script has used up the memory of its transaction. */
  public static final Error SCRIPT_ROWS =
      Error.of(
          "the script exceeded the memory limit of 256 MiB, about 750000 changed rows, nothing"
              + " was changed: do less in each call");

  /** A script has allocated all that it may. */
  public static final Error SCRIPT_MEMORY =
      Error.of("the script exceeded its limit of 64 MiB of memory, nothing was changed");

  public static final RedisReply.Error SCRIPT_ADDS =
      new RedisReply.Error("OOM", "disk full, nothing was done: the script would add data");

  public static final Error TRANSACTION_SIZE =
      Error.of(
          "nothing was done: the transaction exceeds a size limit (such as 8 MiB of"
              + " replies if it writes); split it into several transactions");

  public static final Error TRANSACTION_WORK =
      Error.of(
          "nothing was done: the transaction exceeds the work limit; split it into several"
              + " transactions, or raise redis.work-max");

  public static final Error TRANSACTION_MEMORY =
      Error.of(
          "nothing was done: the transaction exceeds the memory limit of 256 MiB, about 750000"
              + " changed rows; split it into several transactions");

  private RedisErrors() {}

  /** The error for a flush that has stopped halfway. */
  public static Error partialFlush(String why) {
    return Error.of("only some keys were deleted, repeat the command: " + why);
  }

  /** The error for a flush that is not allowed, and begins with {@code database}. */
  public static Error flushRefusal(int database) {
    return Error.of(
        database == 0
            ? "this would also delete the keys of HTTP clients: set redis.allow-flush to allow it"
            : "flushing a database is not allowed here: redis.allow-flush is false");
  }

  /** The reply to a user who is confined to other databases. */
  public static Error forbiddenDatabase(int database) {
    return new Error("NOPERM", "this user has no permissions to access database " + database);
  }

  /** A key would exceed its database's limit. It begins as Redis' does, which clients look for. */
  public static Error aboveLimit(int database) {
    return new Error(
        "OOM",
        "command not allowed when used memory > 'maxmemory': the key would exceed the limit of database "
            + database);
  }
}
