package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.counted;
import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.store;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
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

/** Parsers of the sorted-set commands. */
final class SortedSetCommands {
  private static final ObjectType TYPE = ObjectType.SORTED_SET;

  private static final List<CommandParser> WRITES =
      List.of(
          write("zadd", -4, arguments -> ZaddArguments.read(arguments, false)),
          write("zincrby", 4, arguments -> ZaddArguments.read(arguments, true)),
          write("zrem", -3, SortedSetCommands::removeMembers).replayed(Replay.ELEMENTS_OF_KEY),
          write("zremrangebyrank", 4, arguments -> remove(arguments, RangeArguments::ranks)),
          write("zremrangebyscore", 4, arguments -> remove(arguments, RangeArguments::scores)),
          write("zremrangebylex", 4, arguments -> remove(arguments, RangeArguments::names)),
          write("zpopmin", -2, arguments -> pop(arguments, false)),
          write("zpopmax", -2, arguments -> pop(arguments, true)),
          counted("zmpop", -4, true, SortedSetCommands::popOfSeveral),
          write("zrangestore", -5, SelectionArguments::store).keysTo(2, 1),
          store("zunionstore", arguments -> CombinationArguments.store(arguments, Kind.UNION)),
          store(
              "zinterstore", arguments -> CombinationArguments.store(arguments, Kind.INTERSECTION)),
          store("zdiffstore", arguments -> CombinationArguments.store(arguments, Kind.DIFFERENCE)));

  private static final List<CommandParser> READS =
      List.of(
          read("zcard", 2, arguments -> new ObjectRead.CountElements(TYPE, arguments.key())),
          read(
              "zrandmember",
              -2,
              arguments -> ElementCommands.choose(TYPE, "withscores", arguments)),
          read("zscan", -3, arguments -> ElementCommands.scan(TYPE, arguments)),
          read("zscore", 3, arguments -> scores(arguments, false)),
          read("zmscore", -3, arguments -> scores(arguments, true)),
          read("zrank", 3, arguments -> rank(arguments, false)),
          read("zrevrank", 3, arguments -> rank(arguments, true)),
          read("zcount", 4, arguments -> count(arguments, RangeArguments::scores)),
          read("zlexcount", 4, arguments -> count(arguments, RangeArguments::names)),
          select("zrange", By.ANY, Order.ANY),
          select("zrevrange", By.RANK, Order.BACKWARD),
          select("zrangebyscore", By.SCORE, Order.FORWARD),
          select("zrevrangebyscore", By.SCORE, Order.BACKWARD),
          select("zrangebylex", By.NAME, Order.FORWARD),
          select("zrevrangebylex", By.NAME, Order.BACKWARD),
          counted(
              "zunion",
              -3,
              false,
              arguments -> CombinationArguments.combine(arguments, Kind.UNION)),
          counted(
              "zinter",
              -3,
              false,
              arguments -> CombinationArguments.combine(arguments, Kind.INTERSECTION)),
          counted(
              "zdiff",
              -3,
              false,
              arguments -> CombinationArguments.combine(arguments, Kind.DIFFERENCE)),
          counted("zintercard", -3, false, CombinationArguments::countCommon));

  static final List<CommandParser> ALL = Stream.of(WRITES, READS).flatMap(List::stream).toList();

  private SortedSetCommands() {}

  private static CommandParser select(String name, By by, Order order) {
    return read(name, -4, arguments -> SelectionArguments.select(arguments, by, order));
  }

  private static RedisCommand removeMembers(Arguments arguments) {
    return new ObjectWrite.RemoveElements(TYPE, arguments.key(), arguments.elements());
  }

  private static RedisCommand remove(Arguments arguments, RangeReader range) {
    return new SortedSetWrite.RemoveRange(
        arguments.key(), range.read(arguments.any(), arguments.any()));
  }

  private static RedisCommand count(Arguments arguments, RangeReader range) {
    return new SortedSetRead.Count(arguments.key(), range.read(arguments.any(), arguments.any()));
  }

  private interface RangeReader {
    MemberRange read(Bytes first, Bytes last);
  }

  private static RedisCommand scores(Arguments arguments, boolean inArray) {
    return new SortedSetRead.Scores(arguments.key(), inArray, arguments.elements());
  }

  private static RedisCommand rank(Arguments arguments, boolean backward) {
    return new SortedSetRead.Rank(arguments.key(), backward, arguments.element());
  }

  private static RedisCommand pop(Arguments arguments, boolean greatest) {
    Bytes key = arguments.key();
    if (arguments.left() > 1) {
      throw arguments.syntaxError();
    }
    if (!arguments.hasNext()) {
      return new SortedSetWrite.Pop(List.of(key), greatest, 1, PopReply.ONE);
    }
    long count = RedisNumbers.whole(arguments.any()).orElse(-1);
    if (count < 0) {
      throw RedisSyntaxException.of("value is out of range, must be positive");
    }
    return new SortedSetWrite.Pop(List.of(key), greatest, count, PopReply.PAIRS);
  }

  /** {@code number key ... MIN | MAX [COUNT count]}. */
  private static RedisCommand popOfSeveral(Arguments arguments) {
    long number = fromOne(arguments.any(), "numkeys");
    if (number >= arguments.left()) {
      throw arguments.syntaxError();
    }
    List<Bytes> keys = arguments.keys((int) number);
    boolean greatest =
        switch (arguments.option()) {
          case "min" -> false;
          case "max" -> true;
          default -> throw arguments.syntaxError();
        };
    long count = 1;
    if (arguments.hasNext()) {
      if (!arguments.option().equals("count") || arguments.left() != 1) {
        throw arguments.syntaxError();
      }
      count = fromOne(arguments.any(), "count");
    }
    return new SortedSetWrite.Pop(keys, greatest, count, PopReply.NAMED);
  }

  static long fromOne(Bytes argument, String what) {
    OptionalLong number = RedisNumbers.whole(argument);
    if (number.isEmpty() || number.getAsLong() < 1) {
      throw RedisSyntaxException.of(what + " should be greater than 0");
    }
    return number.getAsLong();
  }
}
