package io.raftwood.redis;

import io.raftwood.level.Feature;
import io.raftwood.redis.RedisReply.Error;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The errors that name a limit at apply. A script can store an error's text, so the text is part of
 * the outcome: each error has the current one, and the one of feature levels below 7.
 */
public final class LimitErrors {
  /** By identity: an error that a script builds keeps its text, even if that is one of these. */
  private static final Map<RedisReply, Error> FORMER = new IdentityHashMap<>();

  /** Below feature level 7 only. */
  public static final Error ELEMENTS_READ =
      Error.of("this looks at more than 1000000 elements, which is too long for others to wait");

  public static final Error OBJECT_REPLY =
      error(
          "ERR",
          "the result exceeds 1000000 elements or 40 MiB: use a smaller range, or HSCAN, SSCAN or"
              + " ZSCAN",
          "too many or too long elements for one call: HSCAN, SSCAN and ZSCAN show some at"
              + " a time");

  public static final Error LIST_REPLY =
      error(
          "ERR",
          "the reply exceeds 1000000 elements or 40 MiB: read the list in smaller ranges",
          "too many or too long elements for one call: ask for fewer at a time");

  public static final Error STREAM_REPLY =
      error(
          "ERR",
          "the reply exceeds 40 MiB, with 100 bytes for each ID, field and value: use a smaller"
              + " COUNT",
          "the reply would be too long: ask for fewer entries at a time");

  public static final Error VALUES =
      error(
          "ERR",
          "the values exceed 32 MiB together: read fewer keys in one command",
          "the values have more than 33554431 bytes together: ask for fewer keys");

  public static final Error MEMBERS_STORED =
      error(
          "ERR",
          tooMany("stores", "read the sets with SSCAN, and store the result in parts"),
          "the result has more than 100000 members, nothing was changed");

  public static final Error MEMBERS_CHANGED =
      error(
          "ERR",
          tooMany("changes", "use a smaller range or count"),
          "this is about more than 100000 members, nothing was changed: take a smaller range");

  public static final Error ELEMENTS_COPIED =
      error(
          "ERR",
          tooMany("copies", "copy the elements in parts"),
          "the object has more than 100000 elements: it cannot be copied at once");

  public static final Error ELEMENTS_POPPED =
      error(
          "ERR",
          tooMany("pops", "use a smaller count"),
          "this takes more than 100000 elements or 32 MiB, nothing was changed: take fewer"
              + " elements");

  public static final Error ELEMENTS_MOVED =
      error(
          "ERR",
          tooMany("moves", "edit the list nearer to an end, or shorten it"),
          "this moves more than 100000 elements or 32 MiB, nothing was changed: the place"
              + " is too far from both ends of the list");

  /** Below feature level 7 only. */
  public static final Error LIST_SEARCH =
      Error.of(
          "a list of more than 1000000 elements is only searched within 100000 of the end"
              + " where the search begins, which was not enough; nothing was changed");

  public static final Error LIST_TRIM =
      error(
          "ERR",
          tooMany("both removes and keeps", "trim in several steps"),
          "this removes more than 100000 elements and keeps more than as many or 32 MiB,"
              + " nothing was changed: trim in several steps");

  /** Below feature level 7 only. */
  public static final Error STREAM_TRIM =
      Error.of(
          "this trim would count more than 1000000 entries, nothing was changed: trim in"
              + " several steps");

  public static final Error WORK =
      error(
          "ERR",
          "the command exceeds the work limit (1 GiB for a write, 2 GiB for a read),"
              + " nothing was changed: use fewer keys or members, or a simpler pattern",
          "this call is too much work for others to wait, nothing was changed: name fewer"
              + " keys or members, or use a simpler pattern");

  public static final Error SCRIPT_SIZE =
      error(
          "ERR",
          "the script exceeded a size limit (such as 8 MiB for the reply if it writes),"
              + " nothing was changed: do less in each call",
          "the script reads, writes or returns too much at once, nothing was changed");

  public static final Error OTHER_GROUP =
      error(
          "CROSSSLOT",
          "a key is in another data group than the declared ones, nothing was changed:"
              + " give the keys a common hash tag",
          "a key belongs to another data group than the others, nothing was changed");

  public static final Error SCRIPT_STEPS =
      error(
          "ERR",
          "the script exceeded its limit of steps, nothing was changed: look for an endless loop,"
              + " or raise redis.work-max",
          "the script exceeded its limit of 10000000 steps, nothing was changed");

  private LimitErrors() {}

  static String tooMany(String verb, String advice) {
    return ("the command %s too many elements (at most 500000, fewer if long), nothing"
            + " was changed: %s")
        .formatted(verb, advice);
  }

  private static Error error(String code, String message, String formerMessage) {
    Error error = new Error(code, message);
    FORMER.put(error, new Error(code, formerMessage));
    return error;
  }

  /** {@code reply} as a group at feature level {@code level} gives it. */
  public static RedisReply atLevel(int level, RedisReply reply) {
    return !Feature.LIMIT_ADVICE.isEnabledAt(level) && FORMER.containsKey(reply)
        ? FORMER.get(reply)
        : reply;
  }

  /** Whether {@code reply} is {@code error}, with the text of any level. */
  public static boolean is(Error error, RedisReply reply) {
    return reply.equals(error) || reply.equals(FORMER.get(error));
  }
}
