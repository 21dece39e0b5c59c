package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import io.raftwood.redis.RedisDoubles;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.rdb.DumpPayload;
import io.raftwood.redis.rdb.RdbElement;
import io.raftwood.redis.rdb.RdbKey;
import io.raftwood.redis.rdb.RestoredValue;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.Replay;
import io.raftwood.redis.syntax.RespCodec;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Rewrites a replicated command to commands that a script can call, and whose expiries are {@link
 * HeldExpiry held}. Redis has already made it deterministic, and its times absolute.
 */
final class CommandRewriter {
  /** Below what Lua can unpack, and even, so that no pair is cut. */
  private static final int ARGUMENTS_MAX = 7000;

  private static final Set<String> ZADD_OPTIONS = Set.of("nx", "xx", "gt", "lt", "ch", "incr");

  /** Their effect depends on the stream, so {@code apply.lua} makes them of other commands. */
  private static final Set<String> EMULATED = Set.of("xdelex", "xackdel");

  private CommandRewriter() {}

  /**
   * The commands with the effect of {@code original}, whose name in lower case is {@code verb}.
   *
   * @throws RedisSyntaxException if there are none
   */
  static List<List<Bytes>> rewrite(String verb, List<Bytes> original) {
    List<Bytes> command = new ArrayList<>(original);
    command.set(0, Bytes.utf8(verb));
    switch (verb) {
      case "pexpireat", "hpexpireat" -> command.set(2, held(command.get(2)));
      case "set" -> rewriteOptions(command, 3);
      case "hsetex" -> rewriteOptions(command, 2);
      case "xadd", "xtrim" -> rewriteTrim(command);
      case "hgetdel" -> {
        // Valkey replicates it unchanged, and its reply has a limit.
        command.subList(2, 4).clear();
        return divided("hdel", command);
      }
      case "msetex" -> {
        return settingEach(command);
      }
      case "xdelex", "xackdel" -> {
        return deletingEntries(verb, command);
      }
      case "restore", "restore-asking" -> {
        return restoring(command);
      }
      // Redis 7.0 and later replicate the other timed commands in one of the forms above.
      default ->
          require(
              CommandTable.replay(verb) != Replay.TIMED,
              "its effect depends on the source's clock");
    }
    return divided(verb, command);
  }

  /** A command that the cluster knows, with the keys of the {@code rewritten} one. */
  static List<Bytes> withSameKeys(List<Bytes> rewritten) {
    String verb = rewritten.get(0).toUtf8();
    return EMULATED.contains(verb) || verb.startsWith("json.") && verb.contains(":")
        ? RespCodec.command("del", rewritten.get(1))
        : rewritten;
  }

  private static List<List<Bytes>> settingEach(List<Bytes> command) {
    int end = 2 + 2 * (int) Arguments.number(command.get(1));
    rewriteOptions(command, end);
    List<List<Bytes>> sets = pieces("set", command.subList(1, end), 1, 2);
    sets.forEach(set -> set.addAll(command.subList(end, command.size())));
    return sets;
  }

  /** The form that {@code apply.lua} takes: key, group if any, mode, and complete IDs. */
  private static List<List<Bytes>> deletingEntries(String verb, List<Bytes> command) {
    int mode = verb.equals("xackdel") ? 3 : 2;
    List<Bytes> plain = new ArrayList<>(command.subList(0, mode));
    plain.add(Bytes.utf8("keepref"));
    for (Iterator<Bytes> options = command.listIterator(mode); options.hasNext(); ) {
      Bytes option = options.next();
      switch (Arguments.lower(option)) {
        case "keepref", "delref", "acked" -> plain.set(mode, Bytes.utf8(Arguments.lower(option)));
        case "ids" -> {
          for (long left = Arguments.number(options.next()); left > 0; left--) {
            String id = options.next().toUtf8();
            plain.add(Bytes.utf8(id.contains("-") ? id : id + "-0"));
          }
        }
        default -> throw unexpected(option);
      }
    }
    return pieces(verb, plain, mode + 1, ARGUMENTS_MAX);
  }

  private static List<List<Bytes>> divided(String verb, List<Bytes> command) {
    return switch (verb) {
      case "del", "unlink" -> pieces("del", command, 1, 1);
      case "mset", "msetnx" -> pieces("set", command, 1, 2);
      case "zadd" -> {
        long options =
            command.stream()
                .skip(2)
                .map(Arguments::lower)
                .takeWhile(ZADD_OPTIONS::contains)
                .count();
        yield pieces(verb, command, 2 + (int) options, ARGUMENTS_MAX);
      }
      default ->
          switch (CommandTable.replay(verb)) {
            case ELEMENTS_OF_KEY -> pieces(verb, command, 2, ARGUMENTS_MAX);
            case ELEMENTS_OF_GROUP -> pieces(verb, command, 3, ARGUMENTS_MAX);
            case NEVER -> throw RedisSyntaxException.of(RdbKey.FOREIGN_FILTER);
            case WHOLE, TIMED -> {
              require(
                  command.size() <= ARGUMENTS_MAX,
                  "it has more than " + ARGUMENTS_MAX + " arguments");
              yield List.of(command);
            }
          };
    };
  }

  /** Each piece repeats the first {@code head} arguments, and has up to {@code step} others. */
  private static List<List<Bytes>> pieces(String verb, List<Bytes> command, int head, int step) {
    List<List<Bytes>> pieces = new ArrayList<>();
    for (int at = head; at == head || at < command.size(); at += step) {
      List<Bytes> piece = new ArrayList<>(command.subList(0, head));
      piece.set(0, Bytes.utf8(verb));
      piece.addAll(command.subList(at, Math.min(command.size(), at + step)));
      pieces.add(piece);
    }
    return pieces;
  }

  /** Also drops the conditions, which have held, and {@code GET}, whose reply has a limit. */
  private static void rewriteOptions(List<Bytes> command, int first) {
    List<Bytes> tail = command.subList(first, command.size());
    Iterator<Bytes> options = List.copyOf(tail).iterator();
    tail.clear();
    while (options.hasNext()) {
      Bytes option = options.next();
      switch (Arguments.lower(option)) {
        case "nx", "xx", "fnx", "fxx", "get" -> {}
        case "ifeq", "ifne", "ifdeq", "ifdne" -> {
          // The source removes a compared value "get" together with the option GET.
          if (options.hasNext()) {
            options.next();
          }
        }
        case "keepttl" -> tail.add(option);
        case "pxat" -> tail.addAll(List.of(option, held(options.next())));
        case "exat" ->
            tail.addAll(
                RespCodec.command(
                    "pxat", HeldExpiry.hold(1000 * Arguments.number(options.next()))));
        case "fields" -> {
          Bytes count = options.next();
          tail.addAll(List.of(option, count));
          Stream.generate(options::next).limit(2 * Arguments.number(count)).forEach(tail::add);
        }
        default -> throw unexpected(option);
      }
    }
  }

  /**
   * Redis makes an approximate trim exact, but leaves its {@code LIMIT}, which is then invalid.
   * {@code KEEPREF} is the default.
   */
  private static void rewriteTrim(List<Bytes> command) {
    int at = 2;
    while (at < command.size()) {
      switch (Arguments.lower(command.get(at))) {
        case "nomkstream" -> at++;
        case "maxlen", "minid" -> at += command.get(at + 1).toUtf8().equals("=") ? 3 : 2;
        case "keepref" -> command.remove(at);
        case "delref", "acked" -> throw unexpected(command.get(at));
        case "limit" -> command.subList(at, at + 2).clear();
        default -> at = command.size();
      }
    }
  }

  private static List<List<Bytes>> restoring(List<Bytes> command) {
    Bytes key = command.get(1);
    RestoredValue value = new RestoredValue(DumpPayload.decode(command.get(3), growth -> {}));
    List<List<Bytes>> commands = new ArrayList<>(List.of(RespCodec.command("del", key)));
    value
        .type()
        .ifPresentOrElse(
            type -> value.forEach(element -> commands.add(adding(key, type, element))),
            () -> commands.add(RespCodec.command("set", key, value.string())));
    if (Arguments.number(command.get(2)) != 0) {
      commands.add(RespCodec.command("pexpireat", key, held(command.get(2))));
    }
    return commands;
  }

  private static List<Bytes> adding(Bytes key, ObjectType type, RdbElement element) {
    long expiry = HeldExpiry.hold(element.expiryMillis());
    return switch (type) {
      case HASH ->
          expiry == 0
              ? RespCodec.command("hset", key, element.name(), element.value())
              : RespCodec.command(
                  "hsetex", key, "pxat", expiry, "fields", 1, element.name(), element.value());
      case SET -> RespCodec.command("sadd", key, element.name());
      case SORTED_SET ->
          RespCodec.command(
              "zadd", key, RedisDoubles.text(ScoreValue.score(element.value())), element.name());
      case LIST -> RespCodec.command("rpush", key, element.value());
      case JSON -> RespCodec.command("json.set", key, "$", element.value());
      case STREAM, BLOOM -> throw RedisSyntaxException.of("its value is a " + type.token());
    };
  }

  private static Bytes held(Bytes millis) {
    return Bytes.utf8(Long.toString(HeldExpiry.hold(Math.max(1, Arguments.number(millis)))));
  }

  private static RedisSyntaxException unexpected(Bytes option) {
    return RedisSyntaxException.of("unexpected option " + Arguments.shown(option));
  }

  private static void require(boolean possible, String otherwise) {
    if (!possible) {
      throw RedisSyntaxException.of(otherwise);
    }
  }
}
