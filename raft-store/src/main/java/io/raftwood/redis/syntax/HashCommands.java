package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.kv.ObjectType;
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

/** Commands about hashes. */
final class HashCommands {
  private static final ObjectType HASH = ObjectType.HASH;

  static final List<CommandParser> ALL =
      List.of(
          read("hget", 3, words -> getFields(words, false)),
          read("hmget", -3, words -> getFields(words, true)),
          read("hgetall", 2, words -> list(words, Part.BOTH)),
          read("hkeys", 2, words -> list(words, Part.NAME)),
          read("hvals", 2, words -> list(words, Part.VALUE)),
          read("hlen", 2, words -> new ObjectRead.CountElements(HASH, words.key())),
          read("hstrlen", 3, words -> new ObjectRead.FieldLength(words.key(), words.element())),
          read(
              "hexists",
              3,
              words -> new ObjectRead.HasElements(HASH, words.key(), words.elements(), false)),
          read("hrandfield", -2, words -> ElementCommands.choose(HASH, "withvalues", words)),
          read("hscan", -3, words -> ElementCommands.scan(HASH, words)),
          write("hset", -4, words -> setFields(words, FieldReply.NEW)),
          write("hmset", -4, words -> setFields(words, FieldReply.STATUS)),
          write("hsetnx", 4, words -> setFields(words, FieldReply.IF_ABSENT)),
          write(
              "hdel",
              -3,
              words -> new ObjectWrite.RemoveElements(HASH, words.key(), words.elements())),
          write(
              "hincrby",
              4,
              words ->
                  new ObjectWrite.IncrementField(words.key(), words.element(), words.number())),
          write("hincrbyfloat", 4, HashCommands::incrementDecimal));

  private HashCommands() {}

  private static RedisCommand getFields(Arguments words, boolean together) {
    return new ObjectRead.GetFields(words.key(), words.elements(), together);
  }

  private static RedisCommand list(Arguments words, Part part) {
    return new ObjectRead.ListElements(HASH, words.key(), part);
  }

  private static RedisCommand setFields(Arguments words, FieldReply answer) {
    Bytes key = words.key();
    if (words.left() % 2 != 0) {
      throw words.wrongNumber();
    }
    Arguments.requireElements(words.left() / 2);
    List<Pair> fields = new ArrayList<>(words.left() / 2);
    while (words.hasNext()) {
      fields.add(new Pair(words.element(), words.value()));
    }
    return new ObjectWrite.SetFields(key, fields, answer);
  }

  private static RedisCommand incrementDecimal(Arguments words) {
    Bytes key = words.key();
    Bytes field = words.element();
    Bytes delta = words.any();
    if (StrictNumbers.decimal(delta).isEmpty()) {
      boolean infinite = RedisDoubles.number(delta).stream().anyMatch(Double::isInfinite);
      throw new RedisSyntaxException(
          infinite ? RedisReply.Error.of("value is NaN or Infinity") : RedisErrors.NOT_A_NUMBER);
    }
    return new ObjectWrite.IncrementFieldDecimal(key, field, delta);
  }
}
