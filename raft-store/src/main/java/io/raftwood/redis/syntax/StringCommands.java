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

/** Commands about values. */
final class StringCommands {
  static final List<CommandParser> ALL =
      List.of(
          read("get", 2, words -> new RedisRead.Get(words.key())),
          read("mget", -2, words -> new RedisRead.GetMany(words.keys())).keysTo(-1, 1),
          read("strlen", 2, words -> new RedisRead.Inspect(words.key(), RedisRead.Trait.LENGTH)),
          read("getrange", 4, StringCommands::getRange),
          read("substr", 4, StringCommands::getRange),
          write("set", -3, SetOptions::set),
          write("setnx", 3, words -> set(words, Expiry.NEVER, When.ABSENT, SetReply.NUMBER)),
          write("getset", 3, words -> set(words, Expiry.NEVER, When.ALWAYS, SetReply.OLD_VALUE)),
          write("setex", 4, words -> setFor(words, "ex")),
          write("psetex", 4, words -> setFor(words, "px")),
          write("mset", -3, words -> setMany(words, false)).keysTo(-1, 2),
          write("msetnx", -3, words -> setMany(words, true)).keysTo(-1, 2),
          write("getdel", 2, words -> new RedisWrite.GetAndDelete(words.key())),
          write("getex", -2, SetOptions::getAndExpire),
          write("append", 3, words -> new RedisWrite.Append(words.key(), words.value())),
          write("setrange", 4, StringCommands::setRange),
          write("incr", 2, words -> new RedisWrite.Increment(words.key(), 1)),
          write("decr", 2, words -> new RedisWrite.Increment(words.key(), -1)),
          write("incrby", 3, words -> new RedisWrite.Increment(words.key(), words.number())),
          write("decrby", 3, StringCommands::decrement),
          write("incrbyfloat", 3, StringCommands::incrementDecimal));

  private StringCommands() {}

  private static RedisCommand set(Arguments words, Expiry expiry, When when, SetReply answer) {
    return new RedisWrite.Set(words.key(), words.value(), expiry, when, answer);
  }

  private static RedisCommand setFor(Arguments words, String unit) {
    Bytes key = words.key();
    Expiry expiry = ExpiryArguments.future(unit, words.any(), words.name());
    return new RedisWrite.Set(key, words.value(), expiry, When.ALWAYS, SetReply.STATUS);
  }

  private static RedisCommand setMany(Arguments words, boolean ifNoneExists) {
    if (words.left() % 2 != 0) {
      throw words.wrongNumber();
    }
    Arguments.requireKeys(words.left() / 2);
    List<Pair> pairs = new ArrayList<>(words.left() / 2);
    while (words.hasNext()) {
      pairs.add(new Pair(words.key(), words.value()));
    }
    return new RedisWrite.SetMany(pairs, ifNoneExists);
  }

  private static RedisCommand getRange(Arguments words) {
    return new RedisRead.GetRange(words.key(), words.number(), words.number());
  }

  private static RedisCommand setRange(Arguments words) {
    Bytes key = words.key();
    long offset = words.number();
    if (offset < 0) {
      throw RedisSyntaxException.of("offset is out of range");
    }
    Bytes part = words.value();
    if (part.isEmpty()) {
      return new RedisWrite.SetRange(key, 0, part);
    }
    if (offset > KvLimits.FIRST_VALUE_BYTES_MAX - part.length()) {
      throw new RedisSyntaxException(RedisErrors.TOO_LONG);
    }
    return new RedisWrite.SetRange(key, (int) offset, part);
  }

  private static RedisCommand decrement(Arguments words) {
    Bytes key = words.key();
    long by = words.number();
    if (by == Long.MIN_VALUE) {
      throw RedisSyntaxException.of("decrement would overflow");
    }
    return new RedisWrite.Increment(key, -by);
  }

  private static RedisCommand incrementDecimal(Arguments words) {
    Bytes key = words.key();
    Bytes by = words.any();
    if (StrictNumbers.decimal(by).isEmpty()) {
      boolean infinite = RedisDoubles.number(by).stream().anyMatch(Double::isInfinite);
      throw new RedisSyntaxException(infinite ? RedisErrors.INFINITE : RedisErrors.NOT_A_NUMBER);
    }
    return new RedisWrite.IncrementDecimal(key, by);
  }
}
