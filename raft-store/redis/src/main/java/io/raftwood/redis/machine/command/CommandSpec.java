package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandParser;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.redis.syntax.Replay;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.UnaryOperator;

/**
 * An entry of the {@link io.raftwood.redis.machine.CommandTable}.
 *
 * @param form name, arity and key positions, as {@code COMMAND} shows them
 * @param level the feature level from which the log and scripts may have the command
 * @param replay what {@code import --follow} may do with the command
 * @param keyFinder from all arguments to the keys among them; may throw a syntax error
 * @param parser for a command that is logged as a record with a tag of its own
 */
public record CommandSpec(
    CommandSignature form,
    Set<CommandFlag> flags,
    int level,
    Replay replay,
    UnaryOperator<List<Bytes>> keyFinder,
    Implementation implementation,
    Optional<CommandParser> parser) {
  /** The code that executes a command on a replica. */
  @FunctionalInterface
  public interface Implementation {
    /**
     * Runs the command. Before its first change it may throw a {@link RefusedException} or a {@link
     * io.raftwood.redis.RedisSyntaxException}, which become the reply.
     *
     * @param arguments positioned after the name; their number fits the arity
     */
    RedisReply run(CommandContext context, Arguments arguments);
  }

  /** A command that reads the key in its first argument. */
  public static CommandSpec read(String name, int arity, Implementation implementation) {
    return of(new CommandSignature(name, arity, false, 1, 1, 1), implementation);
  }

  /** A command that may change the key in its first argument. */
  public static CommandSpec write(String name, int arity, Implementation implementation) {
    return of(new CommandSignature(name, arity, true, 1, 1, 1), implementation);
  }

  /** A command with its keys at the positions that {@code form} gives. */
  public static CommandSpec of(CommandSignature form, Implementation implementation) {
    return new CommandSpec(
        form,
        form.writes() ? Set.of(CommandFlag.WRITE) : Set.of(),
        Feature.GENERIC_COMMANDS.level(),
        Replay.WHOLE,
        arguments -> positionalKeys(form, arguments),
        implementation,
        Optional.empty());
  }

  /** A command that is parsed to a record, which has its keys. */
  public static CommandSpec ofRecord(CommandParser parser) {
    CommandSpec spec =
        of(
            parser.form(),
            (context, arguments) -> context.execute(parser.reader().apply(arguments)));
    return spec.withKeys(arguments -> List.of()).replayed(parser.replay()).parsedBy(parser);
  }

  /** This entry for a command that clients send as a record. */
  public CommandSpec parsedBy(CommandParser reader) {
    return new CommandSpec(
        form, flags, level, replay, keyFinder, implementation, Optional.of(reader));
  }

  /** A command that only nodes send. None makes the data grow for long. */
  public static <T> CommandSpec internal(
      InternalCommand<T> command, boolean writes, BiFunction<CommandContext, T, RedisReply> code) {
    return of(
            new CommandSignature(command.name(), 2, writes, 0, 0, 0),
            (context, arguments) -> code.apply(context, command.layout().decode(arguments.any())))
        .with(CommandFlag.ALLOWED_WHEN_FULL);
  }

  /** This entry with further flags. */
  public CommandSpec with(CommandFlag first, CommandFlag... others) {
    Set<CommandFlag> all = EnumSet.of(first, others);
    all.addAll(flags);
    return new CommandSpec(form, Set.copyOf(all), level, replay, keyFinder, implementation, parser);
  }

  /** This entry for a command that exists only from feature level {@code first}. */
  public CommandSpec since(int first) {
    return new CommandSpec(form, flags, first, replay, keyFinder, implementation, parser);
  }

  /** This entry for a command whose keys do not all have fixed positions. */
  public CommandSpec withKeys(UnaryOperator<List<Bytes>> finder) {
    return new CommandSpec(form, flags, level, replay, finder, implementation, parser);
  }

  /** This entry for a write that is not simply replayed whole. */
  public CommandSpec replayed(Replay how) {
    return new CommandSpec(form, flags, level, how, keyFinder, implementation, parser);
  }

  public boolean has(CommandFlag flag) {
    return flags.contains(flag);
  }

  /** Checks {@code arguments}, and returns the command for the receiving node to send. */
  public RedisCommand parse(List<Bytes> arguments) {
    if (parser.isPresent()) {
      return parser.get().parse(arguments);
    }
    return generic(arguments);
  }

  /** Like {@link #parse}, but the replicas get the arguments as they are. */
  public GenericCommand generic(List<Bytes> arguments) {
    RedisSyntax.check(form, arguments);
    Invocation invocation = new Invocation(arguments, 0, SlotRange.ALL, 0, Invocation.Mode.NORMAL);
    return new GenericCommand(
        invocation, keyFinder.apply(arguments), onlyReads(arguments) ? flagsAsRead() : flags);
  }

  private Set<CommandFlag> flagsAsRead() {
    return has(CommandFlag.UNDECLARED_KEYS) ? Set.of(CommandFlag.UNDECLARED_KEYS) : Set.of();
  }

  private boolean onlyReads(List<Bytes> arguments) {
    return has(CommandFlag.OPTIONAL_DESTINATION) && keyFinder.apply(arguments).size() == 1;
  }

  private static List<Bytes> positionalKeys(CommandSignature form, List<Bytes> arguments) {
    int last = form.lastKey() < 0 ? arguments.size() + form.lastKey() : form.lastKey();
    List<Bytes> keys = new ArrayList<>();
    for (int at = form.firstKey(); at > 0 && at <= last; at += form.keyStep()) {
      keys.add(Arguments.key(arguments.get(at)));
    }
    Arguments.requireKeys(keys.size());
    return keys;
  }
}
