package io.raftwood.redis.syntax;

import static io.raftwood.redis.syntax.CommandParser.list;
import static io.raftwood.redis.syntax.CommandParser.read;
import static io.raftwood.redis.syntax.CommandParser.write;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Expiry.Rule;
import io.raftwood.redis.GlobPattern;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisNumbers;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisRead.Trait;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.RedisWrite.ExpireWhen;
import io.raftwood.redis.ScanPosition;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Parsers of the commands on keys of any type. */
final class KeyCommands {
  static final List<CommandParser> ALL =
      List.of(
          write("del", -2, arguments -> new RedisWrite.Delete(arguments.keys())).keysTo(-1, 1),
          write("unlink", -2, arguments -> new RedisWrite.Delete(arguments.keys())).keysTo(-1, 1),
          write("expire", -3, arguments -> expire(arguments, Rule.AFTER, true))
              .replayed(Replay.TIMED),
          write("pexpire", -3, arguments -> expire(arguments, Rule.AFTER, false))
              .replayed(Replay.TIMED),
          write("expireat", -3, arguments -> expire(arguments, Rule.AT, true))
              .replayed(Replay.TIMED),
          write("pexpireat", -3, arguments -> expire(arguments, Rule.AT, false))
              .replayed(Replay.TIMED),
          write("persist", 2, arguments -> new RedisWrite.Persist(arguments.key())),
          write(
                  "rename",
                  3,
                  arguments -> new RedisWrite.Rename(arguments.key(), arguments.key(), false))
              .keysTo(2, 1),
          write(
                  "renamenx",
                  3,
                  arguments -> new RedisWrite.Rename(arguments.key(), arguments.key(), true))
              .keysTo(2, 1),
          read("exists", -2, arguments -> new RedisRead.Exists(arguments.keys())).keysTo(-1, 1),
          read("touch", -2, arguments -> new RedisRead.Exists(arguments.keys())).keysTo(-1, 1),
          read("type", 2, arguments -> new RedisRead.Inspect(arguments.key(), Trait.TYPE)),
          read("ttl", 2, arguments -> new RedisRead.Inspect(arguments.key(), Trait.SECONDS_LEFT)),
          read("pttl", 2, arguments -> new RedisRead.Inspect(arguments.key(), Trait.MILLIS_LEFT)),
          read(
              "expiretime",
              2,
              arguments -> new RedisRead.Inspect(arguments.key(), Trait.EXPIRY_SECONDS)),
          read(
              "pexpiretime",
              2,
              arguments -> new RedisRead.Inspect(arguments.key(), Trait.EXPIRY_MILLIS)),
          new CommandParser(
              new CommandSignature("object", -2, false, 2, 2, 1), KeyCommands::object),
          list("keys", 2, arguments -> new RedisListing.Keys(new GlobPattern(arguments.any()))),
          list("scan", -2, KeyCommands::scan),
          list("dbsize", 1, arguments -> new RedisListing.Size()),
          list("randomkey", 1, arguments -> new RedisListing.AnyKey()),
          new CommandParser(new CommandSignature("flushdb", -1, true, 0, 0, 0), KeyCommands::clear),
          new CommandParser(
              new CommandSignature("flushall", -1, true, 0, 0, 0), KeyCommands::clear));

  private KeyCommands() {}

  private static RedisCommand expire(Arguments arguments, Rule rule, boolean seconds) {
    Bytes key = arguments.key();
    Bytes number = arguments.any();
    ExpireWhen when = ExpireOptions.read(arguments);
    return new RedisWrite.Expire(
        key,
        ExpiryArguments.expiry(rule, Arguments.number(number), seconds, arguments.name()),
        when);
  }

  private static RedisCommand object(Arguments arguments) {
    Bytes subcommand = arguments.any();
    String name = Arguments.lower(subcommand);
    Trait trait =
        switch (name) {
          case "encoding" -> Trait.ENCODING;
          case "refcount" -> Trait.REFERENCES;
          case "idletime" -> Trait.IDLE_SECONDS;
          default ->
              throw RedisSyntaxException.of(
                  "unknown subcommand '%s' of OBJECT; there are ENCODING, REFCOUNT, IDLETIME"
                      .formatted(Arguments.shown(subcommand)));
        };
    if (!arguments.hasNext()) {
      throw Arguments.wrongNumber("object|" + name);
    }
    Bytes key = arguments.key();
    if (arguments.hasNext()) {
      throw Arguments.wrongNumber("object|" + name);
    }
    return new RedisRead.Inspect(key, trait);
  }

  private static RedisCommand scan(Arguments arguments) {
    ScanPosition from =
        ScanPosition.ofCursor(RedisNumbers.whole(arguments.any()).orElse(-1))
            .orElseThrow(() -> RedisSyntaxException.of("invalid cursor"));
    GlobPattern pattern = GlobPattern.ALL;
    long count = 10;
    Optional<Bytes> type = Optional.empty();
    while (arguments.hasNext()) {
      switch (arguments.option()) {
        case "match" -> pattern = new GlobPattern(arguments.any());
        case "count" -> count = arguments.number();
        case "type" -> type = Optional.of(Bytes.utf8(arguments.option()));
        default -> throw arguments.syntaxError();
      }
    }
    if (count < 1) {
      throw arguments.syntaxError();
    }
    return new RedisListing.Scan(from, pattern, count, type);
  }

  /** {@code ASYNC} is accepted but ignored: the keys are gone when the reply is sent. */
  private static RedisCommand clear(Arguments arguments) {
    if (arguments.hasNext() && !Set.of("sync", "async").contains(arguments.option())
        || arguments.hasNext()) {
      throw arguments.syntaxError();
    }
    return new RedisListing.Clear(arguments.name().equals("flushall"));
  }
}
