package io.raftwood.redis.syntax;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.RedisCommand;
import java.util.List;
import java.util.function.Function;

/**
 * A command's signature and parser.
 *
 * @param reader parses the arguments after the name, whose number is already checked
 */
public record CommandParser(
    CommandSignature form, Function<Arguments, RedisCommand> reader, Replay replay) {

  CommandParser(CommandSignature form, Function<Arguments, RedisCommand> reader) {
    this(form, reader, Replay.WHOLE);
  }

  /** A command that may change one key. */
  static CommandParser write(String name, int arity, Function<Arguments, RedisCommand> reader) {
    return new CommandParser(new CommandSignature(name, arity, true, 1, 1, 1), reader);
  }

  /** A command that looks at one key. */
  static CommandParser read(String name, int arity, Function<Arguments, RedisCommand> reader) {
    return new CommandParser(new CommandSignature(name, arity, false, 1, 1, 1), reader);
  }

  /** A command that looks at all keys. */
  static CommandParser list(String name, int arity, Function<Arguments, RedisCommand> reader) {
    return new CommandParser(new CommandSignature(name, arity, false, 0, 0, 0), reader);
  }

  /** A command whose keys follow a key count. */
  static CommandParser counted(
      String name, int arity, boolean writes, Function<Arguments, RedisCommand> reader) {
    return new CommandParser(new CommandSignature(name, arity, writes, 0, 0, 0, 1), reader);
  }

  /** A command that changes its first key, and reads the keys that follow a key count. */
  static CommandParser store(String name, Function<Arguments, RedisCommand> reader) {
    return new CommandParser(new CommandSignature(name, -4, true, 1, 1, 1, 2), reader);
  }

  /** This command with keys up to position {@code last}, {@code step} positions apart. */
  CommandParser keysTo(int last, int step) {
    return new CommandParser(
        new CommandSignature(form.name(), form.arity(), form.writes(), form.firstKey(), last, step),
        reader,
        replay);
  }

  CommandParser replayed(Replay how) {
    return new CommandParser(form, reader, how);
  }

  /**
   * The command that {@code arguments} ask for, the name first.
   *
   * @throws io.raftwood.redis.RedisSyntaxException when the arguments are invalid
   */
  public RedisCommand parse(List<Bytes> arguments) {
    RedisSyntax.check(form, arguments);
    return reader.apply(new Arguments(form.name(), arguments));
  }
}
