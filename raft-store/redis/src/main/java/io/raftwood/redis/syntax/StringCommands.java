package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.StrictNumbers;
import io.raftwood.kv.KvLimits;
import io.raftwood.redis.Expiry;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.Pair;
import io.raftwood.redis.RedisWrite.SetReply;
import io.raftwood.redis.RedisWrite.When;
import java.util.ArrayList;
import java.util.List;

/** Parsers of the string commands. */
final class StringCommands {
  static final List<CommandParser> ALL =
      List.of(
          read("get", 2, arguments -> new RedisRead.Get(arguments.key())),
          read("mget", -2, arguments -> new RedisRead.GetMany(arguments.keys())).keysTo(-1, 1),
          read(
              "strlen",
              2,
              arguments -> new RedisRead.Inspect(arguments.key(), RedisRead.Trait.LENGTH)),
          read("getrange", 4, StringCommands::getRange),
          read("substr", 4, StringCommands::getRange),
          write("set", -3, SetOptions::set).replayed(Replay.TIMED),
          write(
              "setnx", 3, arguments -> set(arguments, Expiry.NEVER, When.ABSENT, SetReply.NUMBER)),
          write(
              "getset",
              3,
              arguments -> set(arguments, Expiry.NEVER, When.ALWAYS, SetReply.OLD_VALUE)),
          write("setex", 4, arguments -> setFor(arguments, "ex")).replayed(Replay.TIMED),
          write("psetex", 4, arguments -> setFor(arguments, "px")).replayed(Replay.TIMED),
          write("mset", -3, arguments -> setMany(arguments, false)).keysTo(-1, 2),
          write("msetnx", -3, arguments -> setMany(arguments, true)).keysTo(-1, 2),
          write("getdel", 2, arguments -> new RedisWrite.GetAndDelete(arguments.key())),
          write("getex", -2, SetOptions::getAndExpire).replayed(Replay.TIMED),
          write(
              "append", 3, arguments -> new RedisWrite.Append(arguments.key(), arguments.value())),
          write("setrange", 4, StringCommands::setRange),
          write("incr", 2, arguments -> new RedisWrite.Increment(arguments.key(), 1)),
          write("decr", 2, arguments -> new RedisWrite.Increment(arguments.key(), -1)),
          write(
              "incrby",
              3,
              arguments -> new RedisWrite.Increment(arguments.key(), arguments.number())),
          write("decrby", 3, StringCommands::decrement),
          write("incrbyfloat", 3, StringCommands::incrementDecimal));

  private StringCommands() {}

  private static RedisCommand set(Arguments arguments, Expiry expiry, When when, SetReply reply) {
    return new RedisWrite.Set(arguments.key(), arguments.value(), expiry, when, reply);
  }

  private static RedisCommand setFor(Arguments arguments, String unit) {
    Bytes key = arguments.key();
    Expiry expiry = ExpiryArguments.future(unit, arguments.any(), arguments.name());
    return new RedisWrite.Set(key, arguments.value(), expiry, When.ALWAYS, SetReply.STATUS);
  }

  private static RedisCommand setMany(Arguments arguments, boolean ifNoneExists) {
    if (arguments.left() % 2 != 0) {
      throw arguments.wrongNumber();
    }
    Arguments.requireKeys(arguments.left() / 2);
    List<Pair> pairs = new ArrayList<>(arguments.left() / 2);
    while (arguments.hasNext()) {
      pairs.add(new Pair(arguments.key(), arguments.value()));
    }
    return new RedisWrite.SetMany(pairs, ifNoneExists);
  }

  private static RedisCommand getRange(Arguments arguments) {
    return new RedisRead.GetRange(arguments.key(), arguments.number(), arguments.number());
  }

  private static RedisCommand setRange(Arguments arguments) {
    Bytes key = arguments.key();
    long offset = arguments.number();
    if (offset < 0) {
      throw RedisSyntaxException.of("offset is out of range");
    }
    Bytes part = arguments.value();
    if (part.isEmpty()) {
      return new RedisWrite.SetRange(key, 0, part);
    }
    if (offset > KvLimits.FIRST_VALUE_BYTES_MAX - part.length()) {
      throw new RedisSyntaxException(RedisErrors.TOO_LONG);
    }
    return new RedisWrite.SetRange(key, (int) offset, part);
  }

  private static RedisCommand decrement(Arguments arguments) {
    Bytes key = arguments.key();
    long by = arguments.number();
    if (by == Long.MIN_VALUE) {
      throw RedisSyntaxException.of("decrement would overflow");
    }
    return new RedisWrite.Increment(key, -by);
  }

  private static RedisCommand incrementDecimal(Arguments arguments) {
    Bytes key = arguments.key();
    Bytes by = arguments.any();
    if (StrictNumbers.decimal(by).isEmpty()) {
      boolean infinite = RedisDoubles.number(by).stream().anyMatch(Double::isInfinite);
      throw new RedisSyntaxException(infinite ? RedisErrors.INFINITE : RedisErrors.NOT_A_NUMBER);
    }
    return new RedisWrite.IncrementDecimal(key, by);
  }
}
