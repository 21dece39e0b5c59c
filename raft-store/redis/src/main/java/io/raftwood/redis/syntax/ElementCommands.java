package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectRead.ScanElements;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import java.util.List;
import java.util.Optional;

/** Parsers shared by hash, set and sorted-set commands. */
final class ElementCommands {
  private ElementCommands() {}

  /**
   * {@code HRANDFIELD} and the like: {@code key [count [WITHVALUES]]}.
   *
   * @param option what asks for the values, in lower case; empty = nothing does
   */
  static RedisCommand choose(ObjectType type, String option, Arguments arguments) {
    Bytes key = arguments.key();
    long seed = arguments.seed();
    if (!arguments.hasNext()) {
      return new ObjectRead.ChooseElements(type, key, Optional.empty(), false, seed);
    }
    if (option.isEmpty() && arguments.left() > 1) {
      throw arguments.syntaxError();
    }
    long count = arguments.number();
    if (count == Long.MIN_VALUE) {
      throw RedisSyntaxException.of(
          "value is out of range, value must between %d and %d"
              .formatted(-Long.MAX_VALUE, Long.MAX_VALUE));
    }
    boolean withValues = arguments.hasNext();
    if (withValues && !arguments.option().equals(option) || arguments.hasNext()) {
      throw arguments.syntaxError();
    }
    if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
      throw RedisSyntaxException.of("value is out of range");
    }
    return new ObjectRead.ChooseElements(type, key, Optional.of(count), withValues, seed);
  }

  /** {@code HSCAN} and the like: {@code key cursor [MATCH pattern] [COUNT n]}. */
  static RedisCommand scan(ObjectType type, Arguments arguments) {
    Bytes key = arguments.key();
    long place = RedisNumbers.whole(arguments.any()).orElse(-1);
    if (place < 0 || place >= ScanElements.PLACES) {
      throw RedisSyntaxException.of("invalid cursor");
    }
    GlobPattern pattern = GlobPattern.ALL;
    long count = 10;
    while (arguments.hasNext()) {
      switch (arguments.option()) {
        case "match" -> pattern = new GlobPattern(arguments.any());
        case "count" -> count = arguments.number();
        default -> throw arguments.syntaxError();
      }
    }
    if (count < 1) {
      throw arguments.syntaxError();
    }
    return new ScanElements(type, key, place, pattern.text(), count);
  }

  /** {@code numkeys key ...}: other arguments may follow. */
  static List<Bytes> countedKeys(Arguments arguments) {
    long count = RedisNumbers.whole(arguments.any()).orElse(0);
    if (count < 1) {
      throw RedisSyntaxException.of("numkeys should be greater than 0");
    }
    if (count > arguments.left()) {
      throw RedisSyntaxException.of("Number of keys can't be greater than number of args");
    }
    return arguments.keys((int) count);
  }

  /** {@code [LIMIT n]}, with which a call ends; 0 = it is not there. */
  static long limit(Arguments arguments) {
    long limit = 0;
    while (arguments.hasNext()) {
      if (!arguments.option().equals("limit") || !arguments.hasNext()) {
        throw arguments.syntaxError();
      }
      limit = RedisNumbers.whole(arguments.any()).orElse(-1);
      if (limit < 0) {
        throw RedisSyntaxException.of("LIMIT can't be negative");
      }
    }
    return limit;
  }
}
