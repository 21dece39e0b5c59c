package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.counted;
import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.store;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ObjectType;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.PopReply;
import io.raftwood.redis.syntax.SelectionArguments.By;
import io.raftwood.redis.syntax.SelectionArguments.Order;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** Commands about sorted sets. */
final class SortedSetCommands {
  private static final ObjectType TYPE = ObjectType.SORTED_SET;

  private static final List<CommandParser> WRITES =
      List.of(
          write("zadd", -4, words -> ZaddArguments.read(words, false)),
          write("zincrby", 4, words -> ZaddArguments.read(words, true)),
          write("zrem", -3, SortedSetCommands::removeMembers),
          write("zremrangebyrank", 4, words -> remove(words, RangeArguments::ranks)),
          write("zremrangebyscore", 4, words -> remove(words, RangeArguments::scores)),
          write("zremrangebylex", 4, words -> remove(words, RangeArguments::names)),
          write("zpopmin", -2, words -> pop(words, false)),
          write("zpopmax", -2, words -> pop(words, true)),
          counted("zmpop", -4, true, SortedSetCommands::popOfSeveral),
          write("zrangestore", -5, SelectionArguments::store).keysTo(2, 1),
          store("zunionstore", words -> CombinationArguments.store(words, Kind.UNION)),
          store("zinterstore", words -> CombinationArguments.store(words, Kind.INTERSECTION)),
          store("zdiffstore", words -> CombinationArguments.store(words, Kind.DIFFERENCE)));

  private static final List<CommandParser> READS =
      List.of(
          read("zcard", 2, words -> new ObjectRead.CountElements(TYPE, words.key())),
          read("zrandmember", -2, words -> ElementCommands.choose(TYPE, "withscores", words)),
          read("zscan", -3, words -> ElementCommands.scan(TYPE, words)),
          read("zscore", 3, words -> scores(words, false)),
          read("zmscore", -3, words -> scores(words, true)),
          read("zrank", 3, words -> rank(words, false)),
          read("zrevrank", 3, words -> rank(words, true)),
          read("zcount", 4, words -> count(words, RangeArguments::scores)),
          read("zlexcount", 4, words -> count(words, RangeArguments::names)),
          select("zrange", By.ANY, Order.ANY),
          select("zrevrange", By.RANK, Order.BACKWARD),
          select("zrangebyscore", By.SCORE, Order.FORWARD),
          select("zrevrangebyscore", By.SCORE, Order.BACKWARD),
          select("zrangebylex", By.NAME, Order.FORWARD),
          select("zrevrangebylex", By.NAME, Order.BACKWARD),
          counted("zunion", -3, false, words -> CombinationArguments.combine(words, Kind.UNION)),
          counted(
              "zinter", -3, false, words -> CombinationArguments.combine(words, Kind.INTERSECTION)),
          counted(
              "zdiff", -3, false, words -> CombinationArguments.combine(words, Kind.DIFFERENCE)),
          counted("zintercard", -3, false, CombinationArguments::countCommon));

  static final List<CommandParser> ALL = Stream.of(WRITES, READS).flatMap(List::stream).toList();

  private SortedSetCommands() {}

  private static CommandParser select(String name, By by, Order order) {
    return read(name, -4, words -> SelectionArguments.select(words, by, order));
  }

  private static RedisCommand removeMembers(Arguments words) {
    return new ObjectWrite.RemoveElements(TYPE, words.key(), words.elements());
  }

  private static RedisCommand remove(Arguments words, RangeReader range) {
    return new SortedSetWrite.RemoveRange(words.key(), range.read(words.any(), words.any()));
  }

  private static RedisCommand count(Arguments words, RangeReader range) {
    return new SortedSetRead.Count(words.key(), range.read(words.any(), words.any()));
  }

  /** Reads the two ends of a range. */
  private interface RangeReader {
    MemberRange read(Bytes first, Bytes last);
  }

  private static RedisCommand scores(Arguments words, boolean inArray) {
    return new SortedSetRead.Scores(words.key(), inArray, words.elements());
  }

  private static RedisCommand rank(Arguments words, boolean backward) {
    return new SortedSetRead.Rank(words.key(), backward, words.element());
  }

  private static RedisCommand pop(Arguments words, boolean greatest) {
    Bytes key = words.key();
    if (words.left() > 1) {
      throw words.syntaxError();
    }
    if (!words.hasNext()) {
      return new SortedSetWrite.Pop(List.of(key), greatest, 1, PopReply.ONE);
    }
    long count = RedisNumbers.whole(words.any()).orElse(-1);
    if (count < 0) {
      throw RedisSyntaxException.of("value is out of range, must be positive");
    }
    return new SortedSetWrite.Pop(List.of(key), greatest, count, PopReply.PAIRS);
  }

  /** {@code number key ... MIN | MAX [COUNT count]}. */
  private static RedisCommand popOfSeveral(Arguments words) {
    long number = fromOne(words.any(), "numkeys");
    if (number >= words.left()) {
      throw words.syntaxError();
    }
    List<Bytes> keys = words.keys((int) number);
    boolean greatest =
        switch (words.option()) {
          case "min" -> false;
          case "max" -> true;
          default -> throw words.syntaxError();
        };
    long count = 1;
    if (words.hasNext()) {
      if (!words.option().equals("count") || words.left() != 1) {
        throw words.syntaxError();
      }
      count = fromOne(words.any(), "count");
    }
    return new SortedSetWrite.Pop(keys, greatest, count, PopReply.NAMED);
  }

  static long fromOne(Bytes word, String what) {
    OptionalLong number = RedisNumbers.whole(word);
    if (number.isEmpty() || number.getAsLong() < 1) {
      throw RedisSyntaxException.of(what + " should be greater than 0");
    }
    return number.getAsLong();
  }
}
