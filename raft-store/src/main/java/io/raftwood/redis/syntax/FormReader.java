package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import java.util.List;
import java.util.function.Function;

/**
 * A form and what makes the command.
 *
 * @param reader takes the words behind the name; their number is right
 */
public record FormReader(CommandForm form, Function<Words, RedisCommand> reader) {
  /** A command that may change one key. */
  static FormReader write(String name, int arity, Function<Words, RedisCommand> reader) {
    return new FormReader(new CommandForm(name, arity, true, 1, 1, 1), reader);
  }

  /** A command that looks at one key. */
  static FormReader read(String name, int arity, Function<Words, RedisCommand> reader) {
    return new FormReader(new CommandForm(name, arity, false, 1, 1, 1), reader);
  }

  /** A command that looks at all keys. */
  static FormReader list(String name, int arity, Function<Words, RedisCommand> reader) {
    return new FormReader(new CommandForm(name, arity, false, 0, 0, 0), reader);
  }

  /** A command whose keys stand behind their number. */
  static FormReader counted(
      String name, int arity, boolean writes, Function<Words, RedisCommand> reader) {
    return new FormReader(new CommandForm(name, arity, writes, 0, 0, 0, 1), reader);
  }

  /** A command that changes its first key, and reads those that stand behind their number. */
  static FormReader store(String name, Function<Words, RedisCommand> reader) {
    return new FormReader(new CommandForm(name, -4, true, 1, 1, 1, 2), reader);
  }

  /** This command with keys up to {@code last}, each {@code step} behind the one before. */
  FormReader keysTo(int last, int step) {
    return new FormReader(
        new CommandForm(form.name(), form.arity(), form.writes(), form.firstKey(), last, step),
        reader);
  }

  /**
   * The command that {@code arguments} ask for, the name first.
   *
   * @throws io.raftwood.redis.RedisSyntaxException when they do not fit
   */
  public RedisCommand parse(List<Bytes> arguments) {
    RedisSyntax.check(form, arguments);
    return reader.apply(new Words(form.name(), arguments));
  }
}
