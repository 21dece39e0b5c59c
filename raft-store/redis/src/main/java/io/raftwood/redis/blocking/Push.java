package io.raftwood.redis.blocking;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Awaited;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.slot.DatabaseKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The elements that a request adds to a key, as far as its arguments tell.
 *
 * @param certain whether they are there afterwards unless the request fails
 */
record Push(DatabaseKey key, Awaited.Kind kind, int elements, boolean certain) {
  private static final Pattern KEEPING_XADD = Pattern.compile("(maxlen ([~=] )?[1-9]\\d* )?\\* ");
  private static final int HEAD_WORDS = 4;
  private static final int WORD_BYTES_MAX = 20;

  /** The pushes of {@code commands}, which are applied together, to the {@code awaited} keys. */
  static List<Push> of(List<RedisCommand> commands, Predicate<DatabaseKey> awaited) {
    if (!mayFill(commands)) {
      return List.of();
    }
    Map<DatabaseKey, Push> pushes = new LinkedHashMap<>();
    calls(commands)
        .flatMap(call -> of(call).stream())
        .filter(push -> awaited.test(push.key))
        .forEach(push -> pushes.merge(push.key, push, Push::plus));
    if (pushes.isEmpty()) {
      return List.of();
    }
    calls(commands)
        .filter(call -> call.writes() && of(call).isEmpty())
        .flatMap(call -> Footprint.of(call).keys().stream())
        .forEach(key -> pushes.computeIfPresent(key, (same, push) -> push.doubted()));
    boolean doubtful =
        commands.stream().anyMatch(Push::watches) || calls(commands).anyMatch(Push::writesAnyKey);
    return pushes.values().stream().map(push -> doubtful ? push.doubted() : push).toList();
  }

  private static boolean watches(RedisCommand command) {
    return command instanceof RedisTransaction calls && !calls.watched().isEmpty();
  }

  private static boolean writesAnyKey(RedisCommand call) {
    return call.writes() && (call.has(CommandFlag.SCRIPT) || call.has(CommandFlag.ALL_KEYS));
  }

  /** All that other writes pay while a client waits. */
  private static boolean mayFill(List<RedisCommand> commands) {
    for (RedisCommand one : commands) {
      if (one instanceof RedisTransaction calls
          ? mayFill(calls.calls())
          : one.has(CommandFlag.FILLS_QUEUE)) {
        return true;
      }
    }
    return false;
  }

  private static Stream<RedisCommand> calls(List<RedisCommand> commands) {
    return commands.stream()
        .flatMap(
            one -> one instanceof RedisTransaction calls ? calls.calls().stream() : Stream.of(one));
  }

  private static Optional<Push> of(RedisCommand call) {
    if (InDatabase.unwrap(call) instanceof SortedSetWrite.Add add) {
      // A member that is added twice is one element.
      DatabaseKey key = new DatabaseKey(call.database(), add.key());
      return add.when() == RedisWrite.When.PRESENT
          ? Optional.empty()
          : Optional.of(new Push(key, Awaited.Kind.MEMBER, add.members().size(), false));
    }
    if (!(call instanceof GenericCommand generic && generic.has(CommandFlag.ENQUEUES))) {
      return Optional.empty();
    }
    List<Bytes> arguments = generic.invocation().arguments();
    DatabaseKey key = new DatabaseKey(call.database(), generic.keys().get(0));
    return switch (Arguments.lower(arguments.get(0))) {
      case "lpush", "rpush" ->
          Optional.of(new Push(key, Awaited.Kind.ELEMENT, arguments.size() - 2, true));
      case "xadd" -> Optional.of(new Push(key, Awaited.Kind.GROUP_ENTRY, 1, keepsEntry(arguments)));
      default -> Optional.empty();
    };
  }

  /** An {@code XADD} with an ID may be refused, and one that trims may remove its own entry. */
  private static boolean keepsEntry(List<Bytes> xadd) {
    String head =
        xadd.stream()
            .skip(2)
            .limit(HEAD_WORDS)
            .takeWhile(word -> word.length() <= WORD_BYTES_MAX)
            .map(Arguments::lower)
            .collect(Collectors.joining(" ", "", " "));
    return KEEPING_XADD.matcher(head).lookingAt();
  }

  private Push plus(Push next) {
    return kind == next.kind
        ? new Push(key, kind, elements + next.elements, certain && next.certain)
        : doubted();
  }

  private Push doubted() {
    return new Push(key, kind, elements, false);
  }
}
