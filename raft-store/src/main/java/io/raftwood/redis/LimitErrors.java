package io.raftwood.redis;

import io.raftwood.level.FeatureLevel;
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

  public static final Error ELEMENTS_READ =
      error(
          "ERR",
          "the command reads more than 1000000 elements, nothing was changed: use a"
              + " smaller range, or fewer keys",
          "this looks at more than 1000000 elements, which is too long for others to wait");

  public static final Error OBJECT_REPLY =
      error(
          "ERR",
          "the result exceeds 32 MiB, with 100 bytes for each element: use a smaller range,"
              + " or HSCAN, SSCAN or ZSCAN",
          "too many or too long elements for one call: HSCAN, SSCAN and ZSCAN show some at"
              + " a time");

  public static final Error LIST_REPLY =
      error(
          "ERR",
          "the reply exceeds 32 MiB, with 100 bytes for each element: read the list in"
              + " smaller ranges",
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
          "the result exceeds 100000 members, nothing was changed: read the sets with"
              + " SSCAN, and store the result in parts",
          "the result has more than 100000 members, nothing was changed");

  public static final Error MEMBERS_CHANGED =
      error(
          "ERR",
          "the command changes more than 100000 members, nothing was changed: use a"
              + " smaller range or count",
          "this is about more than 100000 members, nothing was changed: take a smaller range");

  public static final Error ELEMENTS_COPIED =
      error(
          "ERR",
          "the key has more than 100000 elements to copy, nothing was changed: copy its"
              + " elements in parts",
          "the object has more than 100000 elements: it cannot be copied at once");

  public static final Error ELEMENTS_POPPED =
      error(
          "ERR",
          "the command pops more than 100000 elements or 32 MiB, nothing was changed: use"
              + " a smaller count",
          "this takes more than 100000 elements or 32 MiB, nothing was changed: take fewer"
              + " elements");

  public static final Error ELEMENTS_MOVED =
      error(
          "ERR",
          "the command moves more than 100000 elements or 32 MiB, nothing was changed:"
              + " edit the list nearer to an end, or shorten it",
          "this moves more than 100000 elements or 32 MiB, nothing was changed: the place"
              + " is too far from both ends of the list");

  public static final Error LIST_SEARCH =
      error(
          "ERR",
          "only the first 100000 elements of a list of more than 1000000 are searched,"
              + " nothing was changed: search from the other end, or shorten the list",
          "a list of more than 1000000 elements is only searched within 100000 of the end"
              + " where the search begins, which was not enough; nothing was changed");

  public static final Error LIST_TRIM =
      error(
          "ERR",
          "LTRIM removes more than 100000 elements and keeps more than 100000 or 32 MiB,"
              + " nothing was changed: trim in several steps",
          "this removes more than 100000 elements and keeps more than as many or 32 MiB,"
              + " nothing was changed: trim in several steps");

  public static final Error STREAM_TRIM =
      error(
          "ERR",
          "the trim reads more than 1000000 entries, nothing was changed: trim in several"
              + " steps",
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
          "the script exceeded a size limit (if it writes: 384 MiB of work, 32 MiB of"
              + " arguments, a reply of 8 MiB), nothing was changed: do less in each call",
          "the script reads, writes or returns too much at once, nothing was changed");

  public static final Error OTHER_GROUP =
      error(
          "CROSSSLOT",
          "a key is in another data group than the declared ones, nothing was changed:"
              + " give the keys a common hash tag",
          "a key belongs to another data group than the others, nothing was changed");

  private LimitErrors() {}

  private static Error error(String code, String message, String formerMessage) {
    Error error = new Error(code, message);
    FORMER.put(error, new Error(code, formerMessage));
    return error;
  }

  /** {@code reply} as a group at feature level {@code level} gives it. */
  public static RedisReply atLevel(int level, RedisReply reply) {
    return level < FeatureLevel.RELEASE_1_1 && FORMER.containsKey(reply)
        ? FORMER.get(reply)
        : reply;
  }

  /** Whether {@code reply} is {@code error}, with the text of any level. */
  public static boolean is(Error error, RedisReply reply) {
    return reply.equals(error) || reply.equals(FORMER.get(error));
  }
}
