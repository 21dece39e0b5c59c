package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeSink;
import io.raftwood.change.PendingChanges;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.Entry;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.ChangedRows;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.ReadAhead;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The deterministic kernel of a group: turns committed entries into changes of a batch. Equal
 * entries in equal order give equal rows and results on every replica, however they are split into
 * batches and wherever a restart falls.
 *
 * <p>A command on which its machine throws is undone and has the result {@link Committed#UNDONE};
 * the other commands of its entry go on.
 *
 * <p>Used by one thread at a time, the group's apply thread. Batches are committed in the order in
 * which they were filled. When {@link #apply} throws, or a batch is not committed, the node stops;
 * a test goes on with {@link #load}.
 */
public final class EntryApplier {
  /** How long a result is remembered by its idempotency key, in milliseconds of replicated time. */
  public static final long IDEMPOTENCY_MILLIS = 600_000;

  /** Longest result of a command, in bytes. */
  public static final int RESULT_BYTES_MAX = 65_536;

  /**
   * Most results forgotten by one entry beyond the number of its own commands: enough for the table
   * to shrink whatever the packing, little enough for an entry after a pause to stay short.
   */
  static final int PURGE_SURPLUS = 16;

  /** Prefetching for fewer commands costs more than it saves. */
  private static final int PREFETCHED_MIN = 8;

  private static final int INDEX_APART_EVERY = 64;

  private final MachineTable machines;
  private final PendingChanges changes;
  private final Containment containment;
  private final IdempotencyTable idempotency = new IdempotencyTable();
  private final OwnershipChanges splits;
  private final AtomicLong purgeable = new AtomicLong();
  private Position position = Position.ZERO;
  private int level = FeatureLevel.FIRST;
  private Ownership ownership = Ownership.INITIAL;
  private ApplyProgress progress = ApplyProgress.IGNORED;

  /**
   * An applier of an empty group that nobody watches, and that throws what its machines throw.
   *
   * @throws IllegalArgumentException when two machines have the same family, or one has family 0
   */
  public EntryApplier(List<Machine> machines) {
    this(machines, PendingChanges.unwanted(), Containment.NONE);
  }

  /** An applier that reports to {@code changes}, even changes that are never committed. */
  public EntryApplier(List<Machine> machines, PendingChanges changes, Containment containment) {
    this.containment = containment;
    this.machines = new MachineTable(machines);
    this.changes = changes;
    this.splits = new OwnershipChanges(this.machines);
  }

  /**
   * Takes over the state of {@code view}: at start and after a snapshot was installed.
   *
   * @throws CorruptEntryException when it is written in a format that this version does not know
   */
  public void load(StorageView view) {
    position = Position.read(view);
    level = LevelRow.read(view);
    ownership = OwnershipRow.read(view);
    idempotency.load(view);
    changes.recordKeysOf(WatchMark.read(view));
  }

  /**
   * Where the last applied entry left the group; ahead of the tablet until the batch is committed.
   */
  public Position position() {
    return position;
  }

  /** The sum of {@link EntryBudget#purgeable} over all entries so far; any thread. */
  public long purgeable() {
    return purgeable.get();
  }

  void reportTo(ApplyProgress listener) {
    progress = listener;
  }

  int level() {
    return level;
  }

  /** The slots that the group serves after the last applied entry. */
  public Ownership ownership() {
    return ownership;
  }

  /**
   * Whether all machines are {@linkplain Machine#isSettled settled} in {@code view}; any thread.
   */
  public boolean isSettled(StorageView view) {
    return splits.isSettled(view);
  }

  /** Shows the machines a {@code batch} that is about to be committed to {@code before}. */
  public void committing(StorageView before, long beforeIndex, StorageBatch batch) {
    if (batch instanceof ChangedRows rows) {
      machines.all().forEach(one -> one.committing(before, rows, beforeIndex, position().index()));
    }
  }

  /** The split that the entry would perform if it were applied next. */
  Optional<KernelCommand.Split> splitBy(StorageView view, long index, Bytes entry) {
    if (!ownership.isPreparing() || index <= position.index()) {
      return Optional.empty();
    }
    return EntryCodec.kernelCommand(entry)
        .filter(KernelCommand.Split.class::isInstance)
        .map(KernelCommand.Split.class::cast)
        .filter(split -> splits.allows(view, ownership, split));
  }

  /**
   * Turns a clone of the state before a split into the first state of the new group.
   *
   * @param term the term with which the new group begins
   */
  public void becomeChild(StorageBatch batch, long term, KernelCommand.Split split) {
    Position next =
        new Position(position.index(), term, position.revision(), position.clockMillis());
    own(batch, next, OwnershipChanges.ofChild(ownership, split, next.revision()));
  }

  private AppliedEntry own(StorageBatch batch, Position next, Ownership changed) {
    Ownership before = ownership;
    if (!changed.equals(before)) {
      ownership = changed;
      OwnershipRow.write(batch, changed);
      machines
          .all()
          .forEach(machine -> machine.ownershipChanged(kernelContext(batch, next), before));
    }
    advance(batch, next);
    return new AppliedEntry(List.of(Bytes.EMPTY), OptionalLong.empty());
  }

  private ApplyContext kernelContext(StorageBatch batch, Position at) {
    return new ApplyContext(
        batch,
        at.revision(),
        at.clockMillis(),
        level,
        ChangeSink.NONE,
        new EntryBudget(),
        ownership);
  }

  /**
   * Applies one entry; its changes and the new position go into {@code batch}. An entry whose index
   * is not beyond the position's yields {@link AppliedEntry#SKIPPED}.
   *
   * @param index the entry's log index
   * @param term the entry's term
   * @throws CorruptEntryException when the entry or a command cannot be decoded or has no machine
   */
  public AppliedEntry apply(StorageBatch batch, long index, long term, Bytes bytes) {
    if (index <= position.index()) {
      return AppliedEntry.SKIPPED;
    }
    Entry entry = EntryCodec.decode(bytes);
    Position next =
        new Position(
            index,
            term,
            position.revision(),
            TestFault.machineTime(Math.max(position.clockMillis(), entry.stampMillis())));
    if (entry.commands().get(0).family() == Family.KERNEL.id()) {
      return applyKernel(batch, entry.commands().get(0), next);
    }
    new EntryPrefetch(machines, entry.commands()).expectIn(kernelContext(batch, next));
    try {
      return applyAll(batch, entry.commands(), next);
    } finally {
      batch.readAhead().ifPresent(ReadAhead::clear);
    }
  }

  private AppliedEntry applyKernel(StorageBatch batch, Command command, Position next) {
    return KernelCommand.decode(command.payload()).dispatch(new KernelChange(batch, next));
  }

  private AppliedEntry applyAll(StorageBatch batch, List<Command> commands, Position start) {
    prefetch(batch, commands);
    Round round = new Round(batch, start, new EntryBudget(start.index()));
    List<Bytes> results = new ArrayList<>(commands.size());
    for (Command command : commands) {
      results.add(round.apply(command));
      if (command.family() == Family.WATCH_MARK.id()) {
        changes.recordKeysOf(WatchMark.read(batch));
      }
    }
    purgeable.addAndGet(round.budget.purgeable());
    idempotency.purge(batch, start.clockMillis(), round.commands + PURGE_SURPLUS);
    advance(batch, new Position(start.index(), start.term(), round.revision, start.clockMillis()));
    return new AppliedEntry(results, OptionalLong.empty());
  }

  private void prefetch(StorageBatch batch, List<Command> commands) {
    if (commands.size() < PREFETCHED_MIN) {
      return;
    }
    List<Bytes> rows = new ArrayList<>(commands.size());
    for (Command command : commands) {
      try {
        machines
            .find(command.family())
            .flatMap(machine -> machine.replaces(command.payload(), level))
            .ifPresent(rows::add);
      } catch (RuntimeException e) {
        // Only a hint: what is wrong with the command shows when it is applied.
      }
    }
    batch.prefetch(rows);
  }

  private void advance(StorageBatch batch, Position next) {
    if (!TestFault.APPLIED_INDEX_APART.active() || next.index() % INDEX_APART_EVERY == 0) {
      next.write(batch);
    }
    position = next;
  }

  /** The commands of one entry, one after another. */
  private final class Round {
    private final StorageBatch batch;
    private final Position start;
    private final EntryBudget budget;
    private final StoredResults stored;
    private long revision;
    private int commands;

    Round(StorageBatch batch, Position start, EntryBudget budget) {
      this.budget = budget;
      this.batch = batch;
      this.start = start;
      this.stored = new StoredResults(idempotency, machines, batch, level, start.clockMillis());
      this.revision = start.revision();
    }

    Bytes apply(Command command) {
      if (command.slotEpoch() != ownership.epoch() && !TestFault.NO_SLOT_EPOCH.active()) {
        // The original of this retry may have been applied before the split.
        return stored.remembered(command).orElse(Committed.MOVED);
      }
      changes.from(RetryKey.origin(command.idempotencyKey()));
      return command.family() == Family.BUNDLE.id()
          ? stored.remembered(command).orElseGet(() -> applyParts(command))
          : applyOne(command);
    }

    private Bytes applyParts(Command bundle) {
      List<Command> parts = BundleCodec.commands(bundle.payload());
      prefetch(batch, parts);
      if (BundleCodec.isAtomic(bundle)) {
        return stored.rememberedAtomic(parts).orElseGet(() -> applyAllOrNone(parts));
      }
      List<Bytes> results = new ArrayList<>(parts.size());
      for (Command part : parts) {
        changes.from(RetryKey.origin(part.idempotencyKey().or(bundle::idempotencyKey)));
        results.add(applyOne(part));
        // Most of their commands need no budget, and would overtake the one that is sent again.
        if (Family.isOfRecordsOrTrees(part.family()) && isCrowded(part, results.getLast())) {
          break;
        }
      }
      Bytes result = BundleCodec.results(results);
      stored.rememberBundle(bundle, parts, results, result);
      return result;
    }

    /** Works on an overlay: savepoints do not nest, and each command takes one. */
    private Bytes applyAllOrNone(List<Command> parts) {
      OverlayBatch overlay = new OverlayBatch(batch);
      Position here = new Position(start.index(), start.term(), revision, start.clockMillis());
      Round trial = new Round(overlay, here, budget);
      boolean alone = budget.isWhole() && budget.isLeft();
      long reported = changes.mark();
      commands += parts.size();
      List<Bytes> results = new ArrayList<>(parts.size());
      for (Command part : parts) {
        Bytes result = trial.applyOne(part);
        if (fails(part, result)) {
          changes.dropBehind(reported);
          if (!alone && isCrowded(part, result)) {
            // Other commands have used the budget, so the router sends all of them again.
            return BundleCodec.results(Collections.nCopies(parts.size(), result));
          }
          Bytes rolledBack = BundleCodec.rolledBack(parts.size(), results.size(), result);
          stored.rememberRollback(parts, rolledBack);
          return rolledBack;
        }
        results.add(result);
      }
      overlay.moveTo(batch);
      revision = trial.revision;
      return BundleCodec.results(results);
    }

    private boolean fails(Command part, Bytes result) {
      return result.equals(Committed.UNDONE)
          || result.equals(Committed.KEY_REUSED)
          || isCrowded(part, result)
          || machines
              .find(part.family())
              .filter(machine -> machine.isRefusal(part.payload(), result))
              .isPresent();
    }

    private boolean isCrowded(Command part, Bytes result) {
      return machines.find(part.family()).filter(machine -> machine.isCrowded(result)).isPresent();
    }

    private Bytes applyOne(Command command) {
      commands++;
      progress.begins(budget.isLeft());
      long memory = MemoryMeter.mark();
      Bytes result = stored.remembered(command).orElseGet(() -> contained(command));
      MemoryMeter.reset(memory);
      MemoryMeter.keep(result.length());
      progress.ends(batch.readAhead().map(ReadAhead::drainWaitedNanos).orElse(0L));
      return result;
    }

    private Bytes contained(Command command) {
      Runnable rollBack = batch.savepoint();
      long reported = changes.mark();
      long before = revision;
      try {
        Bytes result =
            command.family() == Family.TRANSACTION.id()
                ? applyTransaction(command)
                : applyNew(command);
        TestFault.afterApply(command);
        changes.join(reported);
        return result;
      } catch (RuntimeException e) {
        if (Containment.isFault(e)
            || machines.find(command.family()).filter(Machine::failsFatally).isPresent()) {
          throw e;
        }
        rollBack.run();
        changes.dropBehind(reported);
        revision = before;
        containment.undone(start.index(), command.family(), e);
        stored.rememberUndone(command);
        return Committed.UNDONE;
      }
    }

    private Bytes applyNew(Command command) {
      revision++;
      changes.begin(revision, start.clockMillis());
      ApplyContext context =
          new ApplyContext(batch, revision, start.clockMillis(), level, changes, budget, ownership);
      int family = command.family();
      Optional<Machine> machine = machines.find(family);
      if (machine.isEmpty()) {
        throw new CorruptEntryException(
            "entry " + start.index() + ": family " + family + " is unknown");
      }
      Bytes result = machine.get().apply(context, command.payload());
      if (result.length() > RESULT_BYTES_MAX) {
        String where = "entry " + start.index() + ", family " + family;
        throw new IllegalStateException(where + ": a result of " + result.length() + " bytes");
      }
      stored.remember(
          command,
          result,
          Feature.LOOKUP_BUDGET.isEnabledAt(level) && machine.get().isCrowded(result));
      return result;
    }

    private Bytes applyTransaction(Command command) {
      ApplyContext context =
          new ApplyContext(batch, revision, start.clockMillis(), level, changes, budget, ownership);
      TransactionRun run = new TransactionRun(machines, context, changes);
      long reported = changes.mark();
      int bytesMax = stored.bytesLeft();
      Transaction transaction = TransactionCodec.decode(command.payload());
      TransactionResult result = run.run(transaction, bytesMax);
      Bytes encoded = TransactionCodec.encode(result);
      if (result instanceof TransactionResult.Done) {
        revision = run.revision();
        stored.charge(encoded.length());
      } else {
        changes.dropBehind(reported);
      }
      if (result instanceof TransactionResult.Crowded) {
        budget.end();
      }
      if (transaction.writes()) {
        stored.remember(command, encoded, result instanceof TransactionResult.Crowded);
      }
      return encoded;
    }
  }

  /** Applies kernel commands; {@code next} is the entry's position without their effects. */
  private final class KernelChange implements KernelCommand.Handler<AppliedEntry> {
    private final StorageBatch batch;
    private final Position next;

    KernelChange(StorageBatch batch, Position next) {
      this.batch = batch;
      this.next = next;
    }

    @Override
    public AppliedEntry barrier(KernelCommand.Barrier command) {
      advance(batch, next);
      if (command.equals(KernelCommand.Barrier.AUDIT)) {
        containment.auditRequested(next.index());
        return new AppliedEntry(List.of(Bytes.EMPTY), OptionalLong.empty());
      }
      return new AppliedEntry(List.of(Bytes.EMPTY), OptionalLong.of(command.id()));
    }

    @Override
    public AppliedEntry raise(KernelCommand.Raise command) {
      long revision = Math.max(next.revision(), command.revision());
      long clock = Math.max(next.clockMillis(), command.clockMillis());
      advance(batch, new Position(next.index(), next.term(), revision, clock));
      return new AppliedEntry(List.of(Bytes.EMPTY), OptionalLong.empty());
    }

    @Override
    public AppliedEntry raiseLevel(KernelCommand.RaiseLevel command) {
      LevelRow.requireKnown(command.level());
      if (command.level() > level) {
        int before = level;
        level = command.level();
        LevelRow.write(batch, level);
        ApplyContext raised = kernelContext(batch, next);
        machines.all().forEach(machine -> machine.raised(raised, before));
      }
      advance(batch, next);
      return new AppliedEntry(List.of(Bytes.EMPTY), OptionalLong.empty());
    }

    @Override
    public AppliedEntry prepareSplit(KernelCommand.PrepareSplit command) {
      return own(batch, next, splits.prepared(batch, ownership, command));
    }

    @Override
    public AppliedEntry split(KernelCommand.Split command) {
      return own(
          batch,
          next,
          splits.allows(batch, ownership, command)
              ? OwnershipChanges.ofParent(ownership, command, next.revision())
              : ownership);
    }

    @Override
    public AppliedEntry adoptRule(KernelCommand.AdoptRule command) {
      Ownership adopted = OwnershipChanges.adopted(ownership, command);
      return own(
          batch, new MovedDatabases(ownership, adopted).report(changes, next, level), adopted);
    }

    @Override
    public AppliedEntry stepTime(KernelCommand.StepTime command) {
      long clock = Math.max(next.clockMillis(), command.toMillis());
      new TimeRow(command.lagMillis(), idempotency.step(clock - next.clockMillis())).write(batch);
      advance(batch, new Position(next.index(), next.term(), next.revision(), clock));
      return new AppliedEntry(List.of(Bytes.EMPTY), OptionalLong.empty());
    }
  }
}
