package io.raftwood.redis.machine.list;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.redis.ListEnd;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.syntax.Arguments;
import java.util.List;

/** Reads the arguments that commands on lists have in common. Methods throw syntax errors. */
public final class ListArguments {
  private ListArguments() {}

  /** {@code LEFT} or {@code RIGHT}. */
  static ListEnd end(Arguments arguments) {
    return switch (arguments.option()) {
      case "left" -> ListEnd.LEFT;
      case "right" -> ListEnd.RIGHT;
      default -> throw arguments.syntaxError();
    };
  }

  /** {@code value}, unless it is too long to be stored in a list. */
  static Bytes element(Bytes value) {
    if (value.length() > KvLimits.LIST_ELEMENT_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "an element of a list has at most %d bytes, not %d"
              .formatted(KvLimits.LIST_ELEMENT_BYTES_MAX, value.length()));
    }
    return value;
  }

  /** {@code values}, unless they are too many or too long to be stored by one command. */
  public static List<Bytes> elements(List<Bytes> values) {
    if (values.size() > RedisLimits.KEYS_MAX) {
      throw RedisSyntaxException.of(
          "a command stores at most %d elements, not %d"
              .formatted(RedisLimits.KEYS_MAX, values.size()));
    }
    values.forEach(ListArguments::element);
    return values;
  }

  /** Parses an integer of at least {@code least}; otherwise fails with {@code error}. */
  static long atLeast(long least, Bytes argument, String error) {
    long number = RedisNumbers.whole(argument).orElse(least - 1);
    if (number < least) {
      throw RedisSyntaxException.of(error);
    }
    return number;
  }

  /** {@code numkeys key [key ...] LEFT | RIGHT [COUNT count]}. */
  record Pop(List<Bytes> keys, ListEnd end, long count) {
    static Pop read(Arguments arguments) {
      long number = atLeast(1, arguments.any(), "numkeys should be greater than 0");
      if (number >= arguments.left()) {
        throw arguments.syntaxError();
      }
      List<Bytes> keys = arguments.keys((int) number);
      ListEnd end = ListArguments.end(arguments);
      long count = 1;
      if (arguments.left() > 1 && arguments.option().equals("count")) {
        count = atLeast(1, arguments.any(), "count should be greater than 0");
      }
      if (arguments.hasNext()) {
        throw arguments.syntaxError();
      }
      return new Pop(keys, end, count);
    }
  }

  /** {@code start stop}: both are included, and negative ones count from the right end. */
  record Range(long start, long stop) {
    static Range read(Arguments arguments) {
      return new Range(arguments.number(), arguments.number());
    }

    /** The range's first index in a list of {@code size}. */
    long first(long size) {
      return start < 0 ? Math.max(0, size + start) : Math.min(size, start);
    }

    /** The range's length in a list of {@code size}. */
    long count(long size) {
      long last = stop < 0 ? size + stop : Math.min(size - 1, stop);
      return last < first(size) ? 0 : last - first(size) + 1;
    }
  }
}
