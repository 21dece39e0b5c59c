package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisSyntaxException;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parser of Redis commands. Pure functions, except for drawing the seed with which all replicas
 * make the same random choices.
 */
public final class RedisSyntax {
  private static final Map<String, CommandParser> BY_NAME =
      Stream.of(
              StringCommands.ALL,
              KeyCommands.ALL,
              HashCommands.ALL,
              SetCommands.ALL,
              SortedSetCommands.ALL)
          .flatMap(List::stream)
          .collect(
              Collectors.toUnmodifiableMap(reader -> reader.form().name(), Function.identity()));

  private static final List<CommandSignature> FORMS =
      BY_NAME.values().stream()
          .map(CommandParser::form)
          .sorted(Comparator.comparing(CommandSignature::name))
          .toList();

  private RedisSyntax() {}

  /** The signatures of the commands that {@link #read} knows, sorted by name. */
  public static List<CommandSignature> forms() {
    return FORMS;
  }

  /**
   * The command that {@code arguments} ask for; empty if its name is not known here.
   *
   * @param arguments the name first, in upper or lower case; at least one
   * @throws RedisSyntaxException when the arguments are invalid; it has the reply
   */
  public static Optional<RedisCommand> read(List<Bytes> arguments) {
    return Optional.ofNullable(BY_NAME.get(Arguments.lower(arguments.get(0))))
        .map(known -> known.parse(arguments));
  }

  /** The parsers of the commands that are logged as records. */
  public static Collection<CommandParser> parsers() {
    return BY_NAME.values();
  }

  /**
   * The keys of a call that has nothing else.
   *
   * @throws RedisSyntaxException when there are too many, or one is too long
   */
  public static List<Bytes> keys(List<Bytes> arguments) {
    return new Arguments(Arguments.lower(arguments.get(0)), arguments).keys();
  }

  /**
   * Checks the number and the total length of a command's arguments.
   *
   * @throws RedisSyntaxException when the arguments are invalid
   */
  public static void check(CommandSignature form, List<Bytes> arguments) {
    if (!form.takes(arguments.size())) {
      throw Arguments.wrongNumber(form.name());
    }
    checkLength(arguments);
  }

  /** The part of {@link #check} that is the same for all commands. */
  public static void checkLength(List<Bytes> arguments) {
    long bytes = RedisLimits.callBytes(arguments);
    if (bytes > RedisLimits.CALL_BYTES_MAX) {
      throw RedisSyntaxException.of(
          "a command has at most %d bytes, not %d".formatted(RedisLimits.CALL_BYTES_MAX, bytes));
    }
  }
}
