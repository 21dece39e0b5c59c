package io.raftwood.redis.machine.command;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ChannelSet;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.row.Databases;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.slot.DatabaseKey;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotSpan;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * The execution context of a generic command on a replica. Its view is metered. For one command, on
 * one thread.
 */
public final class CommandContext {

  /** The approximate heap overhead of the rows written for one argument. */
  private static final long ARGUMENT_OVERHEAD = 100;

  /** A call with no more arguments names too few rows to read them side by side. */
  private static final int FEW_ARGUMENTS = 4;

  /** The other commands, which a command may run as a part of itself. */
  public interface Commands {
    Optional<CommandSpec> find(String name, List<Bytes> arguments);

    RedisReply write(ApplyContext context, RedisWrite command);

    RedisReply read(QueryContext context, RedisRead command);

    /** Of the keys and elements that a call in {@code database} names. */
    Prefetch named(int database, CommandSpec spec, List<Bytes> arguments);
  }

  private final Commands commands;
  private final Invocation invocation;
  private final QueryContext reads;
  private final Supplier<ApplyContext> nextRevision;
  private final SeededNumbers random;
  private final FullDiskScript onFullDisks = new FullDiskScript(this);
  private Optional<ApplyContext> writes;
  private boolean inScript;
  private final FlushAttempts flushes = new FlushAttempts();

  /** The slots used so far, if the command can use undeclared keys. */
  private Optional<SlotSpan> touched = Optional.empty();

  /** The selected database. {@link #reads} and {@link #writes} are of the whole group. */
  private int database;

  /** For a query. */
  public CommandContext(Commands commands, Invocation invocation, QueryContext context) {
    this(
        commands,
        invocation,
        context,
        Optional.empty(),
        Optional.<ApplyContext>empty()::orElseThrow);
  }

  /** For a command of the log; a script gets further revisions from {@code nextRevision}. */
  public CommandContext(
      Commands commands,
      Invocation invocation,
      ApplyContext context,
      Supplier<ApplyContext> nextRevision) {
    this(
        commands,
        invocation,
        new StoredNames(context).found().context(),
        Optional.of(context),
        nextRevision);
  }

  private CommandContext(
      Commands commands,
      Invocation invocation,
      QueryContext reads,
      Optional<ApplyContext> writes,
      Supplier<ApplyContext> nextRevision) {
    this.commands = commands;
    this.nextRevision = nextRevision;
    this.invocation = invocation;
    this.reads = reads;
    this.writes = writes;
    this.database = invocation.database();
    this.random = new SeededNumbers(invocation.seed());
  }

  /** Runs the command. If it is aborted, its changes are undone. */
  public RedisReply run(CommandSpec spec, BiConsumer<String, SlotSpan> crossings) {
    inScript = spec.has(CommandFlag.SCRIPT);
    if (spec.has(CommandFlag.UNDECLARED_KEYS) || spec.has(CommandFlag.ALL_KEYS)) {
      touched = Optional.of(new SlotSpan());
    }
    Runnable undo = writes.map(ApplyContext::savepoint).orElse(() -> {});
    try {
      return reply(() -> implement(spec, invocation.arguments()));
    } catch (AbortedException e) {
      undo.run();
      flushes.undo();
      return e.reply();
    } finally {
      // However it ends, a split between these keys would make it end otherwise.
      touched.ifPresent(span -> crossings.accept(spec.form().name(), withDeclared(spec, span)));
    }
  }

  /** The declared keys route the command; without any it goes where its transaction does. */
  private SlotSpan withDeclared(CommandSpec spec, SlotSpan span) {
    List<Bytes> declared;
    try {
      declared = spec.keyFinder().apply(invocation.arguments());
    } catch (RedisSyntaxException e) {
      // Counting must not change the outcome, which is this error as a reply.
      return span;
    }
    declared.forEach(key -> span.add(invocation.database(), RoutingKey.of(key)));
    if (declared.isEmpty()) {
      span.add(invocation.database(), invocation.route());
    }
    return span;
  }

  /** Runs a command that a script calls, with the checks that the port makes for a client. */
  public RedisReply call(CommandSpec spec, List<Bytes> arguments) {
    return reply(() -> {
      account().memory().beginCall();
      RedisSyntax.check(spec.form(), arguments);
      Footprint.keysOf(spec.flags(), arguments, database, spec.keyFinder().apply(arguments))
          .forEach(this::requireInGroup);
      if (spec.form().writes()) {
        beginWrite(spec, arguments);
        if (hasDefect(TestFault.DROP_SCRIPT_WRITE)) {
          return new RedisReply.Number(1);
        }
      }
      RedisReply reply =
          writes.isPresent() && arguments.size() > FEW_ARGUMENTS
              ? commands
                  .named(database, spec, arguments)
                  .during(writes.get(), () -> implement(spec, arguments))
              : implement(spec, arguments);
      if (mode().isFull() && spec.form().writes()) {
        onFullDisks.note(spec, arguments, reply);
      }
      return reply;
    });
  }

  /**
   * Each write has its own revision, which numbers the object that it creates. Its arguments were
   * not in the log entry, so they take from the entry's budget.
   */
  private void beginWrite(CommandSpec spec, List<Bytes> arguments) {
    ApplyContext before = writes.orElseThrow();
    if (!before.budget().isLeft()) {
      throw new AbortedException(RedisErrors.CROWDED);
    }
    if (mode().isFull() && !onFullDisks.admits(spec, arguments)) {
      throw new AbortedException(RedisErrors.SCRIPT_ADDS);
    }
    for (Bytes argument : arguments) {
      before.budget().take(argument.length() + ARGUMENT_OVERHEAD);
    }
    writes = Optional.of(nextRevision.get().with(before.batch()).with(before.limits()));
  }

  private RedisReply implement(CommandSpec spec, List<Bytes> arguments) {
    return spec.implementation()
        .run(this, new Arguments(spec.form().name(), arguments, this::seed));
  }

  /** An error gets the text of the level here, before a script or an array can take it in. */
  private RedisReply reply(Supplier<RedisReply> command) {
    try {
      return LimitErrors.atLevel(level(), command.get());
    } catch (RefusedException e) {
      return LimitErrors.atLevel(level(), e.reply());
    } catch (RedisSyntaxException e) {
      return e.reply();
    }
  }

  /** Runs another command of the table as a part of this one; its refusal is the reply. */
  public RedisReply delegate(List<Bytes> arguments) {
    CommandSpec spec = find(Arguments.lower(arguments.get(0)), arguments).orElseThrow();
    return reply(() -> implement(spec, arguments));
  }

  public Optional<CommandSpec> find(String name, List<Bytes> arguments) {
    return commands.find(name, arguments);
  }

  /** Runs a command that has a record, as a part of this one. */
  public RedisReply execute(RedisCommand command) {
    RedisTransaction.keys(command).forEach(this::requireInGroup);
    return command instanceof RedisWrite write
        ? commands.write(stored().context(), write)
        : commands.read(found().context(), (RedisRead) command);
  }

  /** Aborts the command unless this group owns {@code key}: for keys that routing has not seen. */
  public void requireInGroup(Bytes key) {
    requireInGroup(new DatabaseKey(database, key));
  }

  private void requireInGroup(DatabaseKey key) {
    requireAllowed(key.database());
    touched.ifPresent(span -> span.add(key.database(), key));
    Ownership own = reads.ownership();
    // At the first slot epoch a group does not know its slots, and several groups have no tags or
    // pins.
    if (!(own.epoch() == 0 ? invocation.slots().contains(Slot.of(key.name())) : own.admits(key))) {
      throw outsideGroup(LimitErrors.OTHER_GROUP);
    }
  }

  /** Aborts the command unless this group has every key of the database {@code whole}. */
  public void requireWhole(int whole) {
    touched.ifPresent(span -> span.addWhole(whole));
    Ownership own = reads.ownership();
    if (!(own.epoch() == 0 ? invocation.slots().equals(SlotRange.ALL) : own.admitsAll(whole))) {
      throw outsideGroup(RedisErrors.SEVERAL_GROUPS);
    }
  }

  /** A split cannot break what is refused already, so the command is not counted. */
  private AbortedException outsideGroup(RedisReply.Error error) {
    touched = Optional.empty();
    return new AbortedException(error);
  }

  /** The databases of the client's user. */
  public DatabaseSet allowed() {
    return invocation.allowed();
  }

  /** The channels of the client's user. */
  public ChannelSet channels() {
    return invocation.channels();
  }

  /** Refuses the command unless the client's user has the database {@code other}. */
  public void requireAllowed(int other) {
    if (!allowed().contains(other)) {
      throw new RefusedException(RedisErrors.forbiddenDatabase(other));
    }
  }

  public FlushAttempts flushes() {
    return flushes;
  }

  public boolean mayFlush(int other) {
    return invocation.mayFlush(other);
  }

  /** See {@link Invocation#json}. */
  public boolean knowsJson() {
    return invocation.json();
  }

  /** Keys and objects for reading, with what the command has changed so far. */
  public FoundNames found() {
    return found(database);
  }

  /** Like {@link #found()}, but for any database. The view of database 0 also has the scripts. */
  public FoundNames found(int other) {
    return new FoundNames(Databases.in(other, reads));
  }

  /** Keys and objects for changing; only a write has them. */
  public StoredNames stored() {
    return stored(database);
  }

  /** Like {@link #stored()}, but for any database. */
  public StoredNames stored(int other) {
    return new StoredNames(Databases.in(other, writes.orElseThrow()));
  }

  public int level() {
    return reads.level();
  }

  public int database() {
    return database;
  }

  /** Selects a database for the rest of the script. */
  public void select(int other) {
    requireAllowed(other);
    database = other;
  }

  /** The work account. The view charges for rows; a command must charge for its other work. */
  public WorkAccount account() {
    return ((MeteredView) reads.view()).account();
  }

  /** The next pseudorandom number from the command's seed. */
  public long seed() {
    return random.next();
  }

  /** Whether {@code fault} strikes this write: one in seven, the same on all replicas. */
  public boolean hasDefect(TestFault fault) {
    return fault.active() && writes.orElseThrow().revision() % 7 == 0;
  }

  /** Whether the running command is a script, or was called by one. */
  public boolean isInScript() {
    return inScript;
  }

  public Invocation.Mode mode() {
    return invocation.mode();
  }
}
