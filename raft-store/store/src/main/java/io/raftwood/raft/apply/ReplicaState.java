package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.PendingChanges;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.Command;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.storage.TabletStore;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * A replica's applied state: its tablet, and what turns entries into it. Entries come from one
 * thread (the apply thread), queries from any.
 */
public final class ReplicaState implements AutoCloseable {
  /**
   * A round's changes are committed in pieces that take about this much working memory: after a
   * restart one round may have all that is in the log.
   */
  private static final long BYTES_PER_COMMIT = 2 << 20;

  /** An entry is held as it is stored, decoded, as its commands, and as their arguments. */
  private static final int ENTRY_COPIES = 4;

  /** A round also commits after this many bytes of events: published messages are in no row. */
  private static final int EVENT_BYTES_PER_COMMIT = 1 << 20;

  private final String group;
  private final TabletStore store;
  private final EntryApplier applier;
  private final QueryRunner queries;
  private final LevelGate levels;
  private final BarrierHashes hashes;
  private final OpenSnapshots held = new OpenSnapshots();
  private final PendingChanges changes = new PendingChanges();
  private final ChangeRing ring;
  private final ChangeRing events;

  private final WorkingMemory memory;
  private volatile View view;
  private long urgentIndex;

  /** The index of the last commit that has begun: it is set before any of its rows shows. */
  private volatile long committing;

  /** The ownership of the last commit that has begun; set before any of its rows shows. */
  private volatile Ownership comingOwnership;

  /** For a group that nobody watches. */
  public ReplicaState(
      String group, TabletStore store, List<Machine> machines, BarrierHashes hashes) {
    this(group, store, machines, hashes, new ChangeRing(() -> 0));
  }

  /** For a replica that rethrows the exceptions of its state machines. */
  public ReplicaState(
      String group,
      TabletStore store,
      List<Machine> machines,
      BarrierHashes hashes,
      ChangeRing ring) {
    this(group, store, machines, hashes, ring, new ChangeRing(() -> 0), Containment.NONE);
  }

  /**
   * Opens the group's tablet, or creates an empty one.
   *
   * @param ring gets what is changed from now on, once it is visible
   * @param events gets the events likewise
   * @param containment is told of commands that were undone
   */
  public ReplicaState(
      String group,
      TabletStore store,
      List<Machine> machines,
      BarrierHashes hashes,
      ChangeRing ring,
      ChangeRing events,
      Containment containment) {
    this.group = group;
    this.store = store;
    this.ring = ring;
    this.events = events;
    this.applier = new EntryApplier(machines, changes, containment);
    this.queries = new QueryRunner(machines, changes.stamps()::of);
    this.levels = new LevelGate(group, machines);
    this.hashes = hashes;
    memory =
        machines.stream().allMatch(Machine::isMetered)
            ? WorkingMemory.OF_PROCESS
            : WorkingMemory.UNBOUNDED;
    Tablet tablet = store.open(group);
    load(tablet);
  }

  private void load(Tablet tablet) {
    applier.load(tablet);
    changes.stamps().stampAll(applier.position().revision());
    publish(tablet);
    ChangePosition present = ChangePosition.behind(applier.position().revision());
    ring.restart(present);
    events.restart(present);
  }

  private void publish(Tablet tablet) {
    comingOwnership = applier.ownership();
    view = new View(tablet, applier.position(), applier.level(), applier.ownership());
  }

  /** The position of the committed state, as queries see it. */
  public Position applied() {
    return view.position;
  }

  /** The group's {@link FeatureLevel} in the committed state. */
  public int level() {
    return view.level;
  }

  /** The slots that the group serves in the committed state. */
  public Ownership ownership() {
    return view.ownership;
  }

  /** Whether all machines are {@linkplain Machine#isSettled settled}. */
  public boolean isSettled() {
    return read(applier::isSettled);
  }

  /** How many items that a purge may have to remove were written since this replica started. */
  public long purgeable() {
    return applier.purgeable();
  }

  /** Why {@code command} must not enter the log yet, if its feature level is above the group's. */
  public Optional<LevelTooLowException> tooEarly(Command command) {
    return levels.refusal(command, view.level);
  }

  /** What bounds the memory of this group's work. */
  public WorkingMemory memory() {
    return memory;
  }

  /** Where its queries wait for the disk. A group that is never kept waiting reads for itself. */
  public DiskReads disk() {
    return memory == WorkingMemory.UNBOUNDED ? DiskReads.INLINE : view.tablet.disk();
  }

  /** The present tablet, for figures and checkpoints. */
  public Tablet tablet() {
    return view.tablet;
  }

  /**
   * A snapshot of the committed state, for a long-running reader. Closed by the reader, or by this
   * replica when it installs a snapshot or stops: then what is read of it fails with {@link
   * IllegalStateException}.
   *
   * @throws TabletClosedException when this replica has stopped
   */
  public StorageSnapshot hold() {
    while (true) {
      Tablet tablet = view.tablet;
      StorageSnapshot moment = held.hold(tablet.snapshot());
      if (isCurrent(tablet)) {
        return moment;
      }
      // A snapshot was installed meanwhile and may not have seen this one to release it.
      moment.close();
    }
  }

  /** Evaluates a query on the present state, by its replicated time alone. */
  public QueryResult query(Query query, ReadConsistency consistency) {
    return query(query, consistency, QueryClock.APPLIED_ONLY);
  }

  /**
   * Evaluates a query on the present state.
   *
   * @param leaderMillis see {@link QueryClock}
   * @return of {@link ReadConsistency#LOCAL} if it is outdated by that clock
   * @throws ReplicationException if it was routed by another slot epoch
   */
  public QueryResult query(Query query, ReadConsistency consistency, LongSupplier leaderMillis) {
    return ofPresent(
        leaderMillis,
        reads -> {
          requireEpoch(query.slotEpoch(), reads.ownership());
          Bytes result = queries.query(reads, query);
          return new QueryResult(
              result, reads.index(), reads.isOutdated() ? ReadConsistency.LOCAL : consistency);
        });
  }

  /**
   * Runs {@code reader} on the state that a query would see, possibly more than once.
   *
   * @return empty if that is outdated by {@code leaderMillis}
   */
  public <T> Optional<T> query(Function<QueryContext, T> reader, LongSupplier leaderMillis) {
    return ofPresent(
        leaderMillis,
        reads -> {
          T result = reads.read(reader);
          return reads.isOutdated() ? Optional.empty() : Optional.of(result);
        });
  }

  private void requireEpoch(int routedBy, Ownership ownership) {
    if (routedBy != ownership.epoch() && !TestFault.NO_SLOT_EPOCH.active()) {
      throw otherEpoch(routedBy, ownership);
    }
  }

  private ReplicationException otherEpoch(int routedBy, Ownership ownership) {
    return routedBy < ownership.epoch()
        ? new SlotsMovedException(group)
        : new GroupUnavailableException(
            group + ": this replica has not reached slot epoch " + routedBy);
  }

  private boolean hasRulesOf(View earlier) {
    return earlier.level == view.level && earlier.ownership.equals(comingOwnership);
  }

  private <T> T ofPresent(LongSupplier leaderMillis, Function<QueryReads, T> reader) {
    while (true) {
      View now = view;
      QueryReads reads =
          new QueryReads(
              now.tablet, now.position, now.level, now.ownership, () -> committing, leaderMillis);
      try {
        T result = reader.apply(reads);
        if (hasRulesOf(now)) {
          return result;
        }
      } catch (RuntimeException e) {
        if (isCurrent(now.tablet) && hasRulesOf(now)) {
          throw e;
        }
      }
      // A snapshot was installed meanwhile, or level or slots changed: rows may have moved.
    }
  }

  @SuppressWarnings("ReferenceEquality") // An installed snapshot brings another tablet object.
  private boolean isCurrent(Tablet tablet) {
    return tablet == view.tablet;
  }

  /**
   * Runs {@code reader} on the live rows, which may change meanwhile.
   *
   * @throws TabletClosedException when this replica has stopped
   */
  public <T> T read(Function<StorageView, T> reader) {
    while (true) {
      Tablet tablet = view.tablet;
      try {
        return reader.apply(tablet);
      } catch (TabletClosedException e) {
        if (isCurrent(tablet)) {
          throw e;
        }
        // A snapshot was installed meanwhile.
      }
    }
  }

  /**
   * Evaluates a query on one snapshot.
   *
   * @throws TabletClosedException when this replica has stopped
   */
  public ChangeSource.Moment queryMoment(Query query) {
    while (true) {
      View now = view;
      try (StorageSnapshot moment = hold()) {
        Position position = Position.read(moment);
        Bytes result = queries.query(moment, position, LevelRow.read(moment), query);
        return new ChangeSource.Moment(
            result, position.revision(), OwnershipRow.read(moment).epoch());
      } catch (RuntimeException e) {
        if (isCurrent(now.tablet)) {
          throw e;
        }
        // A snapshot was installed meanwhile.
      }
    }
  }

  private void show(PendingChanges committed) {
    if (TestFault.DROP_CHANGE.active() && applier.position().revision() % 16 == 0) {
      committed.clear();
    }
    ring.add(committed, applier.position().revision());
    events.addEvents(committed, applier.position().revision());
    if (committed.hasPublished() || committed.eventBytes() > 0 && events.isAwaited()) {
      urgentIndex = applier.position().index();
    }
    committed.clear();
  }

  /** The last commit with a message, or an event that another node waits for; apply thread only. */
  public long urgentIndex() {
    return urgentIndex;
  }

  /** Begins a round of entries; apply thread only. */
  public Round beginRound() {
    return new Round();
  }

  /**
   * Replaces the state by a checkpoint from another replica; apply thread only.
   *
   * @throws io.raftwood.storage.StorageException a fault; the old state is whole
   */
  public void install(Path checkpoint) {
    Tablet old = view.tablet;
    Tablet installed = store.install(group, checkpoint);
    load(installed);
    held.releaseAll();
    hashes.cancelAll();
    old.close();
    store.deleteSuperseded(group);
  }

  /** Flushes and closes the tablet. */
  @Override
  public void close() {
    held.releaseAll();
    hashes.cancelAll();
    view.tablet.close();
  }

  /** The tablet and its applied position, published together so that an install is atomic. */
  private record View(Tablet tablet, Position position, int level, Ownership ownership) {}

  /** The entries that JRaft hands over at once: one batch, unless it grows large. */
  public final class Round implements AutoCloseable {
    private final Tablet tablet = view.tablet;
    private final MemoryMeter meter =
        MemoryMeter.waiting(memory.grant(WorkingMemory.Purpose.APPLY));
    private StorageBatch batch = tablet.newBatch();

    /** Reports the commands of the following entries to {@code progress}. */
    public void reportTo(ApplyProgress progress) {
      applier.reportTo(progress);
    }

    /** The split that the entry would perform if it were applied next. */
    public Optional<KernelCommand.Split> splitBy(long index, Bytes entry) {
      return applier.splitBy(batch, index, entry);
    }

    /**
     * Applies one entry to the round's batch; visible to queries after {@link #commit}. Waits if it
     * needs more working memory than is free. That memory is kept at least until the next entry or
     * commit, since this thread copies the results of forwarded commands.
     */
    public AppliedEntry apply(long index, long term, Bytes entry) {
      return apply(index, term, entry.length(), () -> entry);
    }

    /** As the other {@code apply}, for an entry of {@code length} bytes that is not loaded yet. */
    public AppliedEntry apply(long index, long term, int length, Supplier<Bytes> entry) {
      if (index <= applier.position().index()) {
        return AppliedEntry.SKIPPED;
      }
      if (isCommitted()) {
        meter.release();
      }
      AppliedEntry result =
          meter.run(() -> {
            MemoryMeter.use(ENTRY_COPIES * MemoryMeter.footprint(length));
            return applier.apply(batch, index, term, entry.get());
          });
      if (result.barrier().isPresent()) {
        commit();
        hashes.take(result.barrier().getAsLong(), tablet.snapshot());
      } else if (meter.hasSlot()
          || meter.keptBytes() >= BYTES_PER_COMMIT
          || changes.eventBytes() >= EVENT_BYTES_PER_COMMIT
          || applier.level() != view.level
          || !applier.ownership().equals(view.ownership)) {
        // Queries know of a new level before there is a row that needs it.
        commitBatch();
      }
      return result;
    }

    /** Makes all changes of the round so far visible, and releases the working memory. */
    public void commit() {
      commitBatch();
      meter.release();
    }

    private void commitBatch() {
      if (batch.changes() > 0) {
        comingOwnership = applier.ownership();
        committing = applier.position().index();
        applier.committing(tablet, view.position.index(), batch);
        tablet.commit(batch);
        batch = tablet.newBatch();
      }
      publish(tablet);
      show(changes);
    }

    /** Whether all entries so far are visible. */
    public boolean isCommitted() {
      return view.position.index() == applier.position().index();
    }

    /** Releases the working memory, even if an entry has failed. */
    @Override
    public void close() {
      meter.release();
    }
  }
}
