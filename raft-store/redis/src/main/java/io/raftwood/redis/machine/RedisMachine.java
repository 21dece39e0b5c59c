package io.raftwood.redis.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.object.ExpiryTally;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.FlushReport;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.KeyLimits;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.MeteredView;
import io.raftwood.raft.machine.Prefetch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.RecordState;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.AllowanceCodec;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.DatabaseCodec.Wrapped;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.machine.blocking.StoredReceipts;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.redis.machine.command.RefusedException;
import io.raftwood.redis.machine.key.DatabaseCommands;
import io.raftwood.redis.machine.key.KeyReader;
import io.raftwood.redis.machine.key.KeyWriter;
import io.raftwood.redis.machine.script.ScriptingCommands;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.slot.SlotSpan;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/** The state machine of Redis commands and queries. No outcome depends on its state. */
public final class RedisMachine implements TransactionalMachine {
  /** Deletes the foreign receipts after a split. Scripts stay on both sides. */
  public static final RowSweep TRIM = StoredReceipts.TRIM;

  private static final Bytes CROWDED = RedisReplyCodec.encode(RedisErrors.CROWDED);

  /** Lists the keys of the other databases as it does those of database 0. */
  private static final KvMachine RECORDS = new KvMachine();

  private final BiConsumer<String, SlotSpan> applied;
  private final BiConsumer<String, SlotSpan> queried;
  private final ExpiryCounts expired;
  private final ExpiryTally expiring = new ExpiryTally();

  /** A machine that does not report slot spans. */
  public RedisMachine() {
    this((name, span) -> {}, (name, span) -> {});
  }

  /** Reports the slots that each script or SORT has used, in a log entry or in a query. */
  public RedisMachine(BiConsumer<String, SlotSpan> applied, BiConsumer<String, SlotSpan> queried) {
    this(applied, queried, new ExpiryCounts());
  }

  /** Also counts the {@code expired} fields that writes remove ahead of the purge. */
  public RedisMachine(
      BiConsumer<String, SlotSpan> applied,
      BiConsumer<String, SlotSpan> queried,
      ExpiryCounts expired) {
    this.expired = expired;
    this.applied = applied;
    this.queried = queried;
  }

  /** The heap that the compiled scripts of all groups take. */
  public static long scriptBytes() {
    return ScriptingCommands.compiledBytes();
  }

  @Override
  public int family() {
    return Family.REDIS.id();
  }

  /**
   * {@inheritDoc}
   *
   * <p>A reply with a value may exceed the size limit of a result. Such a command is therefore sent
   * in a transaction, which is undone in that case.
   */
  @Override
  public Bytes apply(ApplyContext context, Bytes command) {
    return applyWithin(context, command, RedisMachine::noFurtherRevision);
  }

  private static ApplyContext noFurtherRevision() {
    throw new IllegalStateException("a script has come outside of a transaction");
  }

  @Override
  public Bytes applyWithin(
      ApplyContext context, Bytes command, Supplier<ApplyContext> nextRevision) {
    if (!context.budget().isLeft()) {
      return CROWDED;
    }
    List<FlushReport> flushes = new ArrayList<>();
    Function<ApplyContext, RedisReply> write =
        limited(
            limits(context, command),
            decode(AllowanceCodec.unmarked(command), context.level(), nextRevision, flushes::add));
    // The steps of a large transaction share its account, and are undone together.
    RedisReply reply =
        context.batch() instanceof MeteredBatch ? write.apply(context) : metered(context, write);
    expired.fields().add(context.budget().drainExpiredFields());
    Bytes result = encode(context.level(), reply);
    return flushes.isEmpty() || isCrowded(result)
        ? result
        : RedisReplyCodec.withReport(flushes.get(0), result);
  }

  /** What a full database accepts meets no limit here either, so that workers can drain it. */
  private KeyLimits limits(ApplyContext context, Bytes command) {
    KeyLimits limits = KeyLimitMachine.limits(context);
    return limits.isNone()
            || !adds(command)
            || InvocationCodec.isInvocation(command)
                && InvocationCodec.isInMode(command, Invocation.Mode.AT_LIMIT)
        ? KeyLimits.NONE
        : limits;
  }

  /** Undoes all of a command or script that makes a key too large. */
  private static Function<ApplyContext, RedisReply> limited(
      KeyLimits limits, Function<ApplyContext, RedisReply> write) {
    if (limits.isNone()) {
      return write;
    }
    return context -> {
      Runnable undo = context.savepoint();
      try {
        return write.apply(context.with(limits));
      } catch (KeyLimits.ExceededException e) {
        undo.run();
        return RedisErrors.aboveLimit(e.database());
      }
    };
  }

  private static Bytes encode(int level, RedisReply reply) {
    return RedisReplyCodec.encode(LimitErrors.atLevel(level, reply));
  }

  private static RedisReply metered(
      ApplyContext context, Function<ApplyContext, RedisReply> write) {
    WorkAccount account =
        Feature.METERED_WORK.isEnabledAt(context.level())
            ? WorkAccount.of(WorkAccount.COMMAND_MAX)
            : WorkAccount.legacy(Long.MAX_VALUE);
    Runnable undo = context.savepoint();
    try {
      return write.apply(
          context.with(MeteredBatch.ofCommand(context.batch(), account, context.level())));
    } catch (WorkAccount.ExceededException e) {
      undo.run();
      return LimitErrors.WORK;
    } finally {
      context.budget().takeWork(account);
    }
  }

  private Function<ApplyContext, RedisReply> decode(
      Bytes command,
      int level,
      Supplier<ApplyContext> nextRevision,
      Consumer<FlushReport> flushes) {
    if (!InvocationCodec.isInvocation(command)) {
      Wrapped inner = unwrap(command);
      RedisWrite write = RedisWriteCodec.decode(inner.payload());
      return context ->
          reply(() -> write.dispatch(new KeyWriter(Databases.in(inner.database(), context))));
    }
    try {
      Invocation invocation = InvocationCodec.decode(command);
      CommandSpec spec = spec(invocation, level);
      return context -> {
        CommandContext run =
            new CommandContext(new CommandTable.AtLevel(level), invocation, context, nextRevision);
        RedisReply reply = run.run(spec, applied);
        run.flushes().report().ifPresent(flushes);
        return reply;
      };
    } catch (MalformedBytesException e) {
      throw new CorruptEntryException("redis command: " + e.getMessage(), e);
    }
  }

  /** A command without a database wrapper belongs to database 0. */
  private static Wrapped unwrap(Bytes command) {
    return DatabaseCodec.unwrap(command)
        .filter(inner -> inner.family() == Family.REDIS.id())
        .orElseGet(() -> new Wrapped(0, Family.REDIS.id(), command));
  }

  private static CommandSpec spec(Invocation invocation, int level) {
    return CommandTable.findSent(invocation.arguments(), level)
        .orElseThrow(() -> new MalformedBytesException("the command's name is unknown"));
  }

  /** The entry of a generic command; empty if {@code payload} cannot be read. */
  private static Optional<CommandSpec> specOf(Bytes payload) {
    try {
      List<Bytes> name = InvocationCodec.decodeName(payload).arguments();
      boolean byOptions = NewerOptions.form(Arguments.lower(name.get(0))).isPresent();
      return CommandTable.findSent(
          byOptions ? InvocationCodec.decode(payload).arguments() : name, FeatureLevel.NEWEST);
    } catch (MalformedBytesException e) {
      return Optional.empty();
    }
  }

  private static RedisReply reply(Supplier<RedisReply> work) {
    try {
      return work.get();
    } catch (RefusedException e) {
      return e.reply();
    }
  }

  @Override
  public Optional<Bytes> replaces(Bytes command, int level) {
    if (InvocationCodec.isInvocation(command) || AllowanceCodec.isMarked(command)) {
      return Optional.empty();
    }
    Wrapped inner = unwrap(command);
    boolean ofObject = RedisWriteCodec.isOfObjects(inner.payload());
    return RedisWriteCodec.firstKey(inner.payload())
        .map(key -> ofObject ? StoredObject.row(key) : StoredKey.row(key, level))
        .map(row -> inner.database() == 0 ? row : Databases.prefix(inner.database()).concat(row));
  }

  @Override
  public Prefetch prefetch(Bytes command) {
    return prefetch(
        AllowanceCodec.unmarked(command),
        write -> RedisPrefetches.of(RedisWriteCodec.decode(write)));
  }

  private static Prefetch prefetch(Bytes payload, Function<Bytes, Prefetch> ofRecord) {
    if (InvocationCodec.isInvocation(payload)) {
      Invocation invocation = InvocationCodec.decode(payload);
      return scratch ->
          RedisPrefetches.of(spec(invocation, scratch.level()), invocation).run(scratch);
    }
    Wrapped inner = unwrap(payload);
    return RedisPrefetches.in(inner.database(), ofRecord.apply(inner.payload()));
  }

  @Override
  public Prefetch prefetchOfQuery(Bytes query) {
    return prefetch(query, read -> RedisPrefetches.of(RedisReadCodec.decode(read)));
  }

  @Override
  public boolean adds(Bytes command) {
    if (InvocationCodec.isInvocation(command)) {
      return !InvocationCodec.isInMode(command, Invocation.Mode.REMOVE_ONLY)
          && specOf(command).filter(spec -> spec.has(CommandFlag.ALLOWED_WHEN_FULL)).isEmpty();
    }
    return !AllowanceCodec.isMarked(command) && !RedisWriteCodec.removes(unwrap(command).payload());
  }

  @Override
  public int commandLevel(Bytes command) {
    return queryLevel(AllowanceCodec.unmarked(command));
  }

  /** A command that a served group may lack is generic, and has a {@link CommandSpec#since}. */
  @Override
  public int queryLevel(Bytes query) {
    Optional<Wrapped> wrapped = DatabaseCodec.unwrap(query);
    if (wrapped.isPresent() && wrapped.get().family() == RECORDS.family()) {
      return RECORDS.queryLevel(wrapped.get().payload());
    }
    return InvocationCodec.isInvocation(query)
        ? specOf(query)
            .map(CommandSpec::level)
            .filter(level -> level > FeatureLevel.OLDEST_SERVED)
            .orElse(FeatureLevel.FIRST)
        : FeatureLevel.FIRST;
  }

  @Override
  public Bytes query(QueryContext context, Bytes query) {
    Optional<Wrapped> wrapped = DatabaseCodec.unwrap(query);
    if (wrapped.isPresent()) {
      QueryContext database = Databases.in(wrapped.get().database(), context);
      Bytes inner = wrapped.get().payload();
      return wrapped.get().family() == RECORDS.family()
          ? RECORDS.query(database, inner)
          : read(database, inner);
    }
    if (query.equals(DatabaseCodec.PURGE_LAGS)) {
      return encode(context.level(), DatabaseCommands.purgeLags(context));
    }
    if (query.equals(DatabaseCodec.SIZES)) {
      return encode(
          context.level(),
          replyMetered(context, false, false, view -> DatabaseCommands.sizes(view, expiring)));
    }
    return InvocationCodec.isInvocation(query)
        ? encode(context.level(), query(context, InvocationCodec.decode(query)))
        : read(context, query);
  }

  private static Bytes read(QueryContext context, Bytes query) {
    return encode(
        context.level(),
        query(context, RedisReadCodec.decode(query), RedisReadCodec.isOfOneKey(query)));
  }

  private RedisReply query(QueryContext context, Invocation invocation) {
    CommandSpec spec = spec(invocation, context.level());
    var crossings = context.clock().isOfEntry() ? applied : queried;
    boolean brief = invocation.mode() == Invocation.Mode.BRIEF;
    return replyMetered(
        context,
        brief,
        brief,
        view ->
            new CommandContext(new CommandTable.AtLevel(context.level()), invocation, view)
                .run(spec, crossings));
  }

  private static RedisReply query(QueryContext context, RedisRead read, boolean ofOneKey) {
    return ofOneKey
        ? dispatch(context, read)
        : replyMetered(
            context,
            isShort(read) || read instanceof ObjectRead.PickName,
            read instanceof RedisRead.IfShort,
            view -> dispatch(view, read));
  }

  /**
   * The {@code GET} replies for a prefix of {@code keys}, ending once the values total {@code
   * bytesEnough}.
   */
  public static List<RedisReply> get(QueryContext context, List<Bytes> keys, int bytesEnough) {
    KeyReader reader = new KeyReader(context);
    reader.prefetch(keys);
    List<RedisReply> replies = new ArrayList<>(keys.size());
    long bytes = 0;
    while (replies.size() < keys.size() && bytes < bytesEnough) {
      RedisRead.Get query = new RedisRead.Get(keys.get(replies.size()));
      RedisReply reply = reply(() -> reader.get(query));
      bytes += reply instanceof RedisReply.Bulk bulk ? bulk.value().length() : 0;
      replies.add(reply);
    }
    return replies;
  }

  /**
   * The reply to a read of few rows on an I/O thread, without codecs; {@link RedisErrors#LONG} if
   * it needs more work than such a thread allows.
   */
  public static RedisReply readBriefly(QueryContext context, int database, RedisRead read) {
    boolean brief = read instanceof RedisRead.IfShort || read.keys().size() > RedisLimits.FEW_KEYS;
    return replyMetered(Databases.in(database, context), true, brief, view -> dispatch(view, read));
  }

  /** Whether {@code read} touches so few rows that it can be repeated if they change meanwhile. */
  public static boolean isShort(RedisRead read) {
    if (read instanceof RedisRead.GetMany || read instanceof RedisRead.Exists) {
      return read.keys().size() <= RedisLimits.PINNED_KEYS_MAX;
    }
    return read instanceof RedisRead.IfShort
        || read instanceof RedisRead.OfObjects ofObjects && ofObjects.isShort();
  }

  /**
   * Evaluates {@code read} under a work limit; inside a transaction, under the transaction's.
   *
   * @param repeatable whether it is short enough to do without a snapshot
   * @param brief whether it has the limit of an I/O thread
   */
  private static RedisReply replyMetered(
      QueryContext context,
      boolean repeatable,
      boolean brief,
      Function<QueryContext, RedisReply> read) {
    if (context.view() instanceof MeteredView) {
      return read.apply(context);
    }
    WorkAccount account =
        brief ? WorkAccount.ofShortQuery() : WorkAccount.of(WorkAccount.QUERY_MAX);
    try {
      if (repeatable) {
        return read.apply(context.with(new MeteredView(context.view(), account)));
      }
      try (StorageSnapshot moment = context.view().moment()) {
        return read.apply(context.with(new MeteredView(moment, account)));
      }
    } catch (WorkAccount.ExceededException e) {
      return brief ? RedisErrors.LONG : LimitErrors.WORK;
    }
  }

  private static RedisReply dispatch(QueryContext context, RedisRead read) {
    return reply(() -> read.dispatch(new KeyReader(context)));
  }

  /** Conditions are about the revision of a key, which stands for its version. */
  @Override
  public Optional<RecordState> finding(Bytes reply) {
    if (RedisReplyCodec.decode(reply) instanceof RedisReply.Number revision) {
      return revision.number() == 0
          ? Optional.empty()
          : Optional.of(new RecordState(revision.number(), Bytes.EMPTY));
    }
    throw new CorruptEntryException("a condition of family " + Family.REDIS.id());
  }

  @Override
  public int kind(Bytes payload) {
    return RedisKinds.of(payload);
  }

  @Override
  public boolean isCrowded(Bytes result) {
    return result.equals(CROWDED);
  }

  @Override
  public void committing(StorageView before, ChangedRows rows, long fromIndex, long toIndex) {
    expiring.committing(before, rows, fromIndex, toIndex);
  }

  @Override
  public boolean takesRetryKeys() {
    return true;
  }

  /** As in Redis, a command that fails does not undo the others. */
  @Override
  public boolean isRefusal(Bytes command, Bytes result) {
    return false;
  }
}
