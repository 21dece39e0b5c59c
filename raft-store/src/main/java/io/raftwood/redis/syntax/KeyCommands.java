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

/** Commands about keys, whatever their type. */
final class KeyCommands {
  static final List<CommandParser> ALL =
      List.of(
          write("del", -2, words -> new RedisWrite.Delete(words.keys())).keysTo(-1, 1),
          write("unlink", -2, words -> new RedisWrite.Delete(words.keys())).keysTo(-1, 1),
          write("expire", -3, words -> expire(words, Rule.AFTER, true)),
          write("pexpire", -3, words -> expire(words, Rule.AFTER, false)),
          write("expireat", -3, words -> expire(words, Rule.AT, true)),
          write("pexpireat", -3, words -> expire(words, Rule.AT, false)),
          write("persist", 2, words -> new RedisWrite.Persist(words.key())),
          write("rename", 3, words -> new RedisWrite.Rename(words.key(), words.key(), false))
              .keysTo(2, 1),
          write("renamenx", 3, words -> new RedisWrite.Rename(words.key(), words.key(), true))
              .keysTo(2, 1),
          read("exists", -2, words -> new RedisRead.Exists(words.keys())).keysTo(-1, 1),
          read("touch", -2, words -> new RedisRead.Exists(words.keys())).keysTo(-1, 1),
          read("type", 2, words -> new RedisRead.Inspect(words.key(), Trait.TYPE)),
          read("ttl", 2, words -> new RedisRead.Inspect(words.key(), Trait.SECONDS_LEFT)),
          read("pttl", 2, words -> new RedisRead.Inspect(words.key(), Trait.MILLIS_LEFT)),
          read("expiretime", 2, words -> new RedisRead.Inspect(words.key(), Trait.EXPIRY_SECONDS)),
          read("pexpiretime", 2, words -> new RedisRead.Inspect(words.key(), Trait.EXPIRY_MILLIS)),
          new CommandParser(
              new CommandSignature("object", -2, false, 2, 2, 1), KeyCommands::object),
          list("keys", 2, words -> new RedisListing.Keys(new GlobPattern(words.any()))),
          list("scan", -2, KeyCommands::scan),
          list("dbsize", 1, words -> new RedisListing.Size()),
          list("randomkey", 1, words -> new RedisListing.AnyKey()),
          new CommandParser(new CommandSignature("flushdb", -1, true, 0, 0, 0), KeyCommands::clear),
          new CommandParser(
              new CommandSignature("flushall", -1, true, 0, 0, 0), KeyCommands::clear));

  private KeyCommands() {}

  private static RedisCommand expire(Arguments words, Rule rule, boolean seconds) {
    Bytes key = words.key();
    Bytes number = words.any();
    ExpireWhen when = ExpireOptions.read(words);
    return new RedisWrite.Expire(
        key, ExpiryArguments.expiry(rule, Arguments.number(number), seconds, words.name()), when);
  }

  private static RedisCommand object(Arguments words) {
    Bytes subcommand = words.any();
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
    if (!words.hasNext()) {
      throw Arguments.wrongNumber("object|" + name);
    }
    Bytes key = words.key();
    if (words.hasNext()) {
      throw Arguments.wrongNumber("object|" + name);
    }
    return new RedisRead.Inspect(key, trait);
  }

  private static RedisCommand scan(Arguments words) {
    ScanPosition from =
        ScanPosition.ofCursor(RedisNumbers.whole(words.any()).orElse(-1))
            .orElseThrow(() -> RedisSyntaxException.of("invalid cursor"));
    GlobPattern pattern = GlobPattern.ALL;
    long count = 10;
    Optional<Bytes> type = Optional.empty();
    while (words.hasNext()) {
      switch (words.option()) {
        case "match" -> pattern = new GlobPattern(words.any());
        case "count" -> count = words.number();
        case "type" -> type = Optional.of(Bytes.utf8(words.option()));
        default -> throw words.syntaxError();
      }
    }
    if (count < 1) {
      throw words.syntaxError();
    }
    return new RedisListing.Scan(from, pattern, count, type);
  }

  /** Whether to wait is Redis' question; here the keys are gone when the answer comes. */
  private static RedisCommand clear(Arguments words) {
    if (words.hasNext() && !Set.of("sync", "async").contains(words.option()) || words.hasNext()) {
      throw words.syntaxError();
    }
    return new RedisListing.Clear(words.name().equals("flushall"));
  }
}
