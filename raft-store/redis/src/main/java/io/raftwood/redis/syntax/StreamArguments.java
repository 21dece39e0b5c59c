package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import java.util.List;
import java.util.Optional;

/** Argument parsers shared by the stream commands. Methods throw {@link RedisSyntaxException}. */
public final class StreamArguments {
  private StreamArguments() {}

  /** Whether {@code argument} is the one character {@code sign}. */
  public static boolean is(Bytes argument, char sign) {
    return argument.length() == 1 && argument.at(0) == sign;
  }

  /** An ID in numbers. */
  public static StreamId id(Bytes argument) {
    return id(argument, 0);
  }

  private static StreamId id(Bytes argument, long missingSequence) {
    return StreamId.parse(argument, missingSequence)
        .orElseThrow(() ->
            RedisSyntaxException.of("Invalid stream ID specified as stream command argument"));
  }

  /** All arguments that are left, as IDs. */
  public static List<StreamId> ids(Arguments arguments) {
    Arguments.requireElements(arguments.left());
    return arguments.rest().stream().map(StreamArguments::id).toList();
  }

  /** An ID that may also be {@code -} or {@code +}. */
  public static StreamId bound(Bytes argument, long missingSequence) {
    if (is(argument, '-')) {
      return StreamId.MIN;
    }
    return is(argument, '+') ? StreamId.MAX : id(argument, missingSequence);
  }

  /** The first ID of an interval; {@code (} before an ID leaves that out. */
  public static StreamId start(Bytes argument) {
    return isExclusive(argument)
        ? within(id(argument.slice(1), 0).next(), "start")
        : bound(argument, 0);
  }

  /** The last ID of an interval. */
  public static StreamId end(Bytes argument) {
    return isExclusive(argument)
        ? within(id(argument.slice(1), -1).previous(), "end")
        : bound(argument, -1);
  }

  private static boolean isExclusive(Bytes argument) {
    return argument.length() > 1 && argument.at(0) == '(';
  }

  private static StreamId within(Optional<StreamId> id, String side) {
    return id.orElseThrow(
        () -> RedisSyntaxException.of("invalid " + side + " ID for the interval"));
  }

  /** The name of a group or consumer that the command may create. */
  public static Bytes name(Bytes argument) {
    if (argument.length() > StreamPart.NAME_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "the name of a group or consumer has at most %d bytes, not %d"
              .formatted(StreamPart.NAME_BYTES_MAX, argument.length()));
    }
    return argument;
  }

  /** An integer, with the error {@code otherwise} if it is none. */
  public static long number(Bytes argument, String otherwise) {
    return RedisNumbers.whole(argument).orElseThrow(() -> RedisSyntaxException.of(otherwise));
  }

  /** An integer from {@code least} on, with the error {@code otherwise} if it is less. */
  public static long atLeast(long least, Bytes argument, String otherwise) {
    long number = Arguments.number(argument);
    if (number < least) {
      throw RedisSyntaxException.of(otherwise);
    }
    return number;
  }
}
