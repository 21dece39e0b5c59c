package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.ObjectRead.Part;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.redis.ObjectWrite.FieldReply;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite.Pair;
import java.util.ArrayList;
import java.util.List;

/** Parsers of the hash commands. */
final class HashCommands {
  private static final ObjectType HASH = ObjectType.HASH;

  static final List<CommandParser> ALL =
      List.of(
          read("hget", 3, arguments -> getFields(arguments, false)),
          read("hmget", -3, arguments -> getFields(arguments, true)),
          read("hgetall", 2, arguments -> list(arguments, Part.BOTH)),
          read("hkeys", 2, arguments -> list(arguments, Part.NAME)),
          read("hvals", 2, arguments -> list(arguments, Part.VALUE)),
          read("hlen", 2, arguments -> new ObjectRead.CountElements(HASH, arguments.key())),
          read(
              "hstrlen",
              3,
              arguments -> new ObjectRead.FieldLength(arguments.key(), arguments.element())),
          read(
              "hexists",
              3,
              arguments ->
                  new ObjectRead.HasElements(HASH, arguments.key(), arguments.elements(), false)),
          read(
              "hrandfield", -2, arguments -> ElementCommands.choose(HASH, "withvalues", arguments)),
          read("hscan", -3, arguments -> ElementCommands.scan(HASH, arguments)),
          write("hset", -4, arguments -> setFields(arguments, FieldReply.NEW))
              .replayed(Replay.ELEMENTS_OF_KEY),
          write("hmset", -4, arguments -> setFields(arguments, FieldReply.STATUS))
              .replayed(Replay.ELEMENTS_OF_KEY),
          write("hsetnx", 4, arguments -> setFields(arguments, FieldReply.IF_ABSENT)),
          write(
                  "hdel",
                  -3,
                  arguments ->
                      new ObjectWrite.RemoveElements(HASH, arguments.key(), arguments.elements()))
              .replayed(Replay.ELEMENTS_OF_KEY),
          write(
              "hincrby",
              4,
              arguments ->
                  new ObjectWrite.IncrementField(
                      arguments.key(), arguments.element(), arguments.number())),
          write("hincrbyfloat", 4, HashCommands::incrementDecimal));

  private HashCommands() {}

  private static RedisCommand getFields(Arguments arguments, boolean together) {
    return new ObjectRead.GetFields(arguments.key(), arguments.elements(), together);
  }

  private static RedisCommand list(Arguments arguments, Part part) {
    return new ObjectRead.ListElements(HASH, arguments.key(), part);
  }

  private static RedisCommand setFields(Arguments arguments, FieldReply reply) {
    Bytes key = arguments.key();
    if (arguments.left() % 2 != 0) {
      throw arguments.wrongNumber();
    }
    Arguments.requireElements(arguments.left() / 2);
    List<Pair> fields = new ArrayList<>(arguments.left() / 2);
    while (arguments.hasNext()) {
      fields.add(new Pair(arguments.element(), arguments.value()));
    }
    return new ObjectWrite.SetFields(key, fields, reply);
  }

  private static RedisCommand incrementDecimal(Arguments arguments) {
    Bytes key = arguments.key();
    Bytes field = arguments.element();
    Bytes delta = arguments.any();
    if (StrictNumbers.decimal(delta).isEmpty()) {
      boolean infinite = RedisDoubles.number(delta).stream().anyMatch(Double::isInfinite);
      throw new RedisSyntaxException(
          infinite ? RedisReply.Error.of("value is NaN or Infinity") : RedisErrors.NOT_A_NUMBER);
    }
    return new ObjectWrite.IncrementFieldDecimal(key, field, delta);
  }
}
