package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.counted;
import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.ObjectType;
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

/** Commands about sets. */
final class SetCommands {
  private static final ObjectType SET = ObjectType.SET;

  static final List<CommandParser> ALL =
      List.of(
          read("scard", 2, words -> new ObjectRead.CountElements(SET, words.key())),
          read("sismember", 3, words -> hasMembers(words, false)),
          read("smismember", -3, words -> hasMembers(words, true)),
          read("smembers", 2, words -> new ObjectRead.ListElements(SET, words.key(), Part.NAME)),
          read("srandmember", -2, words -> ElementCommands.choose(SET, "", words)),
          read("sscan", -3, words -> ElementCommands.scan(SET, words)),
          read("sinter", -2, words -> combine(words, SetOperation.INTERSECTION)).keysTo(-1, 1),
          read("sunion", -2, words -> combine(words, SetOperation.UNION)).keysTo(-1, 1),
          read("sdiff", -2, words -> combine(words, SetOperation.DIFFERENCE)).keysTo(-1, 1),
          counted("sintercard", -3, false, SetCommands::countCommon),
          write("sadd", -3, words -> new ObjectWrite.AddMembers(words.key(), words.elements())),
          write(
              "srem",
              -3,
              words -> new ObjectWrite.RemoveElements(SET, words.key(), words.elements())),
          write("spop", -2, SetCommands::pop),
          write(
                  "smove",
                  4,
                  words -> new ObjectWrite.MoveMember(words.key(), words.key(), words.element()))
              .keysTo(2, 1),
          write("sinterstore", -3, words -> store(words, SetOperation.INTERSECTION)).keysTo(-1, 1),
          write("sunionstore", -3, words -> store(words, SetOperation.UNION)).keysTo(-1, 1),
          write("sdiffstore", -3, words -> store(words, SetOperation.DIFFERENCE)).keysTo(-1, 1));

  private SetCommands() {}

  private static RedisCommand hasMembers(Arguments words, boolean together) {
    return new ObjectRead.HasElements(SET, words.key(), words.elements(), together);
  }

  private static RedisCommand combine(Arguments words, SetOperation operation) {
    return new ObjectRead.CombineSets(operation, words.keys());
  }

  private static RedisCommand store(Arguments words, SetOperation operation) {
    return new ObjectWrite.StoreSet(words.key(), operation, words.keys());
  }

  private static RedisCommand pop(Arguments words) {
    Bytes key = words.key();
    long seed = words.seed();
    if (!words.hasNext()) {
      return new PopMembers(key, PopMembers.ONE, seed);
    }
    OptionalLong count = RedisNumbers.whole(words.any());
    if (words.hasNext()) {
      throw words.syntaxError();
    }
    if (count.isEmpty() || count.getAsLong() < 0) {
      throw RedisSyntaxException.of("value is out of range, must be positive");
    }
    return new PopMembers(key, count.getAsLong(), seed);
  }

  /** {@code SINTERCARD numkeys key ... [LIMIT n]}. */
  private static RedisCommand countCommon(Arguments words) {
    List<Bytes> keys = ElementCommands.countedKeys(words);
    return new ObjectRead.CountCommon(keys, ElementCommands.limit(words));
  }
}
