package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.machine.blocking.BlockingCommands;
import io.raftwood.redis.machine.blocking.ReceiptCommands;
import io.raftwood.redis.machine.blocking.WaitQueries;
import io.raftwood.redis.machine.bloom.BloomCommands;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.geo.GeoCommands;
import io.raftwood.redis.machine.hash.FieldExpiryCommands;
import io.raftwood.redis.machine.json.JsonEdits;
import io.raftwood.redis.machine.json.JsonReads;
import io.raftwood.redis.machine.json.JsonWrites;
import io.raftwood.redis.machine.key.DatabaseCommands;
import io.raftwood.redis.machine.key.DumpCommands;
import io.raftwood.redis.machine.key.KeyReader;
import io.raftwood.redis.machine.key.KeyWriter;
import io.raftwood.redis.machine.key.MemoryCommands;
import io.raftwood.redis.machine.key.SortCommand;
import io.raftwood.redis.machine.list.ListEdits;
import io.raftwood.redis.machine.list.ListReads;
import io.raftwood.redis.machine.list.QueueCommands;
import io.raftwood.redis.machine.script.FunctionCalls;
import io.raftwood.redis.machine.script.FunctionCommands;
import io.raftwood.redis.machine.script.LibraryCopies;
import io.raftwood.redis.machine.script.ScriptingCommands;
import io.raftwood.redis.machine.stream.ClaimCommands;
import io.raftwood.redis.machine.stream.PendingCommands;
import io.raftwood.redis.machine.stream.StreamCommands;
import io.raftwood.redis.machine.stream.StreamGroupCommands;
import io.raftwood.redis.machine.stream.StreamInfoCommands;
import io.raftwood.redis.machine.stream.StreamReadCommands;
import io.raftwood.redis.machine.string.BitmapCommands;
import io.raftwood.redis.machine.string.ConditionalCommands;
import io.raftwood.redis.machine.string.HyperLogLogCommands;
import io.raftwood.redis.machine.string.LcsCommand;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.CommandParser;
import io.raftwood.redis.syntax.CommandSignature;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.redis.syntax.Replay;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The table of all Redis data commands. The port parses requests by it, replicas run generic
 * commands by it, and scripts find in it what they may call. A subcommand has the name {@code
 * command|subcommand}.
 */
public final class CommandTable {
  private static final Map<String, CommandSpec> BY_NAME =
      Stream.of(
              RedisSyntax.parsers().stream().map(CommandTable::ofRecord).toList(),
              FieldExpiryCommands.ALL,
              QueueCommands.ALL,
              ListReads.ALL,
              ListEdits.ALL,
              StreamCommands.ALL,
              StreamReadCommands.ALL,
              StreamGroupCommands.ALL,
              StreamInfoCommands.ALL,
              PendingCommands.ALL,
              ClaimCommands.ALL,
              BitmapCommands.ALL,
              ConditionalCommands.ALL,
              HyperLogLogCommands.ALL,
              GeoCommands.ALL,
              JsonWrites.ALL,
              JsonEdits.ALL,
              JsonReads.ALL,
              BloomCommands.ALL,
              BlockingCommands.ALL,
              SortCommand.ALL,
              DumpCommands.ALL,
              LcsCommand.ALL,
              DatabaseCommands.ALL,
              PubSubCommands.ALL,
              ScriptingCommands.ALL,
              FunctionCalls.ALL,
              FunctionCommands.ALL,
              MemoryCommands.ALL)
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableMap(spec -> spec.form().name(), Function.identity()));

  /** Kept separate, so that neither clients nor scripts can call these commands. */
  private static final Map<String, CommandSpec> INTERNAL =
      Stream.of(ReceiptCommands.ALL, WaitQueries.ALL, LibraryCopies.ALL)
          .flatMap(List::stream)
          .collect(Collectors.toUnmodifiableMap(spec -> spec.form().name(), Function.identity()));

  private static final Set<String> WITH_SUBCOMMANDS =
      BY_NAME.keySet().stream()
          .filter(name -> name.contains("|"))
          .map(name -> name.substring(0, name.indexOf('|')))
          .collect(Collectors.toUnmodifiableSet());

  private static final List<CommandSignature> FORMS =
      BY_NAME.values().stream()
          .map(spec -> NewerOptions.form(spec.form().name()).orElse(spec.form()))
          .sorted(Comparator.comparing(CommandSignature::name))
          .toList();

  /** The table as a running command sees it. */
  record AtLevel(int level) implements CommandContext.Commands {
    @Override
    public Optional<CommandSpec> find(String name, List<Bytes> arguments) {
      return CommandTable.find(name, arguments, level);
    }

    @Override
    public RedisReply write(ApplyContext context, RedisWrite command) {
      return command.dispatch(new KeyWriter(context));
    }

    @Override
    public RedisReply read(QueryContext context, RedisRead command) {
      return command.dispatch(new KeyReader(context));
    }

    @Override
    public Prefetch named(int database, CommandSpec spec, List<Bytes> arguments) {
      return RedisPrefetches.named(database, spec, arguments);
    }
  }

  private CommandTable() {}

  private static CommandSpec ofRecord(CommandParser parser) {
    return parser.form().hasKeys() ? CommandSpec.ofRecord(parser) : ListingCommands.of(parser);
  }

  /** The forms of all commands and subcommands, by name. */
  public static List<CommandSignature> forms() {
    return FORMS;
  }

  /**
   * The command that {@code arguments} ask for in database 0; empty if the table does not have it.
   *
   * @param arguments the name first, in any case
   * @throws io.raftwood.redis.RedisSyntaxException when the arguments are invalid; it has the reply
   */
  public static Optional<RedisCommand> parse(List<Bytes> arguments) {
    return parse(Arguments.lower(arguments.get(0)), arguments, 0);
  }

  /**
   * Like {@link #parse(List)}, but in {@code database}, with {@code name} already in lower case.
   */
  public static Optional<RedisCommand> parse(String name, List<Bytes> arguments, int database) {
    return find(name, arguments, FeatureLevel.NEWEST)
        .map(spec ->
            name.equals("copy")
                ? DatabaseCommands.parseCopy(arguments, database)
                : spec.parse(arguments))
        .map(command -> InDatabase.of(database, command));
  }

  /** A {@link io.raftwood.redis.RedisListing} with these {@code arguments}, for a transaction. */
  public static RedisCommand listingWithin(List<Bytes> arguments, int database) {
    return InDatabase.of(database, find(arguments).orElseThrow().generic(arguments));
  }

  /** Whether the table has the command, and the number of {@code arguments} fits its arity. */
  public static boolean accepts(List<Bytes> arguments) {
    return find(arguments).filter(spec -> spec.form().takes(arguments.size())).isPresent();
  }

  /** Whether an option of that command may name a key beyond those of its form. */
  public static boolean hasOptionalDestination(CommandSignature form) {
    return has(form.name(), CommandFlag.OPTIONAL_DESTINATION);
  }

  /** Whether there is a command {@code name}, in lower case, that has {@code flag}. */
  public static boolean has(String name, CommandFlag flag) {
    return BY_NAME.containsKey(name) && BY_NAME.get(name).has(flag);
  }

  /** The source key of a command with an optional destination, and that key if it is given. */
  public static List<Bytes> sourceAndDestination(List<Bytes> arguments) {
    return find(arguments).orElseThrow().keyFinder().apply(arguments);
  }

  /**
   * The flags in the entry of the command that {@code arguments} ask for; none if it has no entry.
   */
  public static Set<CommandFlag> flags(List<Bytes> arguments) {
    return find(arguments).map(CommandSpec::flags).orElse(Set.of());
  }

  /** How the command {@code name}, in lower case, is replayed from a replication stream. */
  public static Replay replay(String name) {
    return BY_NAME.containsKey(name) ? BY_NAME.get(name).replay() : Replay.WHOLE;
  }

  /** Finds a command that a node has sent to a replica, including internal ones. */
  static Optional<CommandSpec> findSent(List<Bytes> arguments, int level) {
    String name = Arguments.lower(arguments.get(0));
    return find(name, arguments, level).or(() -> Optional.ofNullable(INTERNAL.get(name)));
  }

  static Optional<CommandSpec> find(List<Bytes> arguments) {
    return find(Arguments.lower(arguments.get(0)), arguments, FeatureLevel.NEWEST);
  }

  private static Optional<CommandSpec> find(String name, List<Bytes> arguments, int level) {
    Optional<CommandSpec> newer = NewerOptions.find(name, arguments, level);
    if (newer.isPresent()) {
      return newer;
    }
    if (arguments.size() > 1 && WITH_SUBCOMMANDS.contains(name)) {
      return Optional.ofNullable(BY_NAME.get(name + "|" + Arguments.lower(arguments.get(1))));
    }
    return name.indexOf('|') < 0 ? Optional.ofNullable(BY_NAME.get(name)) : Optional.empty();
  }
}
