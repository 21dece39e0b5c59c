package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.counted;
import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectRead.Part;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.PopMembers;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.SetOperation;
import java.util.List;
import java.util.OptionalLong;

/** Parsers of the set commands. */
final class SetCommands {
  private static final ObjectType SET = ObjectType.SET;

  static final List<CommandParser> ALL =
      List.of(
          read("scard", 2, arguments -> new ObjectRead.CountElements(SET, arguments.key())),
          read("sismember", 3, arguments -> hasMembers(arguments, false)),
          read("smismember", -3, arguments -> hasMembers(arguments, true)),
          read(
              "smembers",
              2,
              arguments -> new ObjectRead.ListElements(SET, arguments.key(), Part.NAME)),
          read("srandmember", -2, arguments -> ElementCommands.choose(SET, "", arguments)),
          read("sscan", -3, arguments -> ElementCommands.scan(SET, arguments)),
          read("sinter", -2, arguments -> combine(arguments, SetOperation.INTERSECTION))
              .keysTo(-1, 1),
          read("sunion", -2, arguments -> combine(arguments, SetOperation.UNION)).keysTo(-1, 1),
          read("sdiff", -2, arguments -> combine(arguments, SetOperation.DIFFERENCE)).keysTo(-1, 1),
          counted("sintercard", -3, false, SetCommands::countCommon),
          write(
                  "sadd",
                  -3,
                  arguments -> new ObjectWrite.AddMembers(arguments.key(), arguments.elements()))
              .replayed(Replay.ELEMENTS_OF_KEY),
          write(
                  "srem",
                  -3,
                  arguments ->
                      new ObjectWrite.RemoveElements(SET, arguments.key(), arguments.elements()))
              .replayed(Replay.ELEMENTS_OF_KEY),
          write("spop", -2, SetCommands::pop),
          write(
                  "smove",
                  4,
                  arguments ->
                      new ObjectWrite.MoveMember(
                          arguments.key(), arguments.key(), arguments.element()))
              .keysTo(2, 1),
          write("sinterstore", -3, arguments -> store(arguments, SetOperation.INTERSECTION))
              .keysTo(-1, 1),
          write("sunionstore", -3, arguments -> store(arguments, SetOperation.UNION)).keysTo(-1, 1),
          write("sdiffstore", -3, arguments -> store(arguments, SetOperation.DIFFERENCE))
              .keysTo(-1, 1));

  private SetCommands() {}

  private static RedisCommand hasMembers(Arguments arguments, boolean together) {
    return new ObjectRead.HasElements(SET, arguments.key(), arguments.elements(), together);
  }

  private static RedisCommand combine(Arguments arguments, SetOperation operation) {
    return new ObjectRead.CombineSets(operation, arguments.keys());
  }

  private static RedisCommand store(Arguments arguments, SetOperation operation) {
    return new ObjectWrite.StoreSet(arguments.key(), operation, arguments.keys());
  }

  private static RedisCommand pop(Arguments arguments) {
    Bytes key = arguments.key();
    long seed = arguments.seed();
    if (!arguments.hasNext()) {
      return new PopMembers(key, PopMembers.ONE, seed);
    }
    OptionalLong count = RedisNumbers.whole(arguments.any());
    if (arguments.hasNext()) {
      throw arguments.syntaxError();
    }
    if (count.isEmpty() || count.getAsLong() < 0) {
      throw RedisSyntaxException.of("value is out of range, must be positive");
    }
    return new PopMembers(key, count.getAsLong(), seed);
  }

  /** {@code SINTERCARD numkeys key ... [LIMIT n]}. */
  private static RedisCommand countCommon(Arguments arguments) {
    List<Bytes> keys = ElementCommands.countedKeys(arguments);
    return new ObjectRead.CountCommon(keys, ElementCommands.limit(arguments));
  }
}
