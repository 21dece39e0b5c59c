package io.raftwood.raft.jraft.history;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.codec.v2.LogEntryV2CodecFactory;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeRing;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ProposalSettings;
import io.raftwood.raft.RecoveryTarget;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.Containment;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.machine.Machine;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.TabletStore;
import io.raftwood.storage.log.SegmentReader;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Rebuilds a past state of a replica in a scratch tablet, which shares the node's caches and
 * working memory. One at a time for a store, on one thread. No exception of it is a fault of the
 * node.
 */
public final class LogReplay implements AutoCloseable {
  /** The name of the scratch tablet, which no group has. */
  public static final String TABLET = "replay";

  private static final Duration WRITE_TIME = Duration.ofSeconds(10);

  private final ReplicaHistory history;
  private final RecoveryTarget target;
  private final TabletStore tablets;
  private final ReplicaHistory.Span span;
  private final long last;
  private Optional<ReplicaState> scratch = Optional.empty();

  /** Is told of each entry, and may throw to end the replay. */
  @FunctionalInterface
  public interface Progress {
    /** {@code done} entries are applied, of at most {@code total}. */
    void applied(long done, long total);
  }

  /** Plans a replay. A time after the last applied entry means that entry. */
  public LogReplay(ReplicaHistory history, RecoveryTarget target, TabletStore tablets) {
    this.history = history;
    this.target = target;
    this.tablets = tablets;
    span =
        history.spans().stream()
            .filter(one -> one.window().admits(target))
            .reduce((older, newer) -> newer)
            .orElseThrow(
                () -> new ReplayFailedException(target + " is outside this node's history"));
    last = Math.min(target.index(), span.window().toIndex());
    if (!target.isTime() && last < target.index()) {
      throw new ReplayFailedException(target + " is after the last entry, " + last);
    }
  }

  /** How far replicated time was seen ahead of this node's wall clock around the target. */
  public long leadMillis() {
    return span.leadMillis();
  }

  /**
   * Returns the state at the target, which can be read until this replay is closed.
   *
   * @param machines new ones, which report to nobody
   */
  public StorageSnapshot run(List<Machine> machines, Progress progress) throws IOException {
    awaitWritten();
    ReplicaState state = openBase(machines);
    try (ReplicaState.Round round = state.beginRound()) {
      applyLog(round, progress);
      round.commit();
    }
    Ownership now = history.state().ownership();
    if (now.hasSplit() && !now.slots().equals(state.ownership().slots())) {
      throw new ReplayFailedException("the group has split since " + target);
    }
    return state.hold();
  }

  /** A replica can apply a committed entry before its own disk has it. */
  private void awaitWritten() {
    Position applied = history.state().applied();
    BooleanSupplier written = () -> history.isLogged(applied.index(), applied.term());
    Deadline.after(WRITE_TIME).await(written);
    if (!written.getAsBoolean()) {
      throw new ReplayFailedException("this node's log is behind its state");
    }
  }

  private ReplicaState openBase(List<Machine> machines) {
    tablets.install(TABLET, history.pathOf(span.base())).close();
    BarrierHashes none =
        new BarrierHashes(task -> {
          throw new RejectedExecutionException();
        });
    ReplicaState state =
        new ReplicaState(
            TABLET,
            tablets,
            machines,
            none,
            new ChangeRing(() -> 0),
            new ChangeRing(() -> 0),
            new Uncontained());
    scratch = Optional.of(state);
    if (state.applied().index() != span.base().index()) {
      throw new ReplayFailedException(history.pathOf(span.base()) + " is damaged");
    }
    return state;
  }

  private void applyLog(ReplicaState.Round round, Progress progress) throws IOException {
    long base = span.base().index();
    long index = base + 1;
    while (index <= last) {
      try (SegmentReader segment = history.log().segments().readFrom(index)) {
        long end = Math.min(last, metered(round, segment.fileBytes(), () -> scan(segment)));
        for (; index <= end; index++) {
          if (!apply(round, segment, index)) {
            return;
          }
          progress.applied(index - base, last - base);
        }
      }
    }
  }

  /** What decides whether and how an entry with commands is applied. */
  private record Head(long term, long millis, int length) {
    static Optional<Head> of(LogEntry entry) {
      return Optional.of(entry)
          .filter(any -> any.getType() == EntryType.ENTRY_TYPE_DATA)
          .map(LogReplay::data)
          .map(data -> new Head(entry.getId().getTerm(), EntryCodec.timeOf(data), data.length()));
    }
  }

  /** False if the entry is after the target. A large one is held only within working memory. */
  private boolean apply(ReplicaState.Round round, SegmentReader segment, long index) {
    int size = segment.size(index);
    Optional<LogEntry> small =
        size > ProposalSettings.ENTRY_BYTES ? Optional.empty() : Optional.of(read(segment, index));
    Supplier<LogEntry> entry = () -> small.orElseGet(() -> read(segment, index));
    Optional<Head> head =
        small.isPresent()
            ? Head.of(entry.get())
            : metered(round, 3L * size, () -> Head.of(entry.get()));
    if (head.isPresent() && head.get().millis > target.millis()) {
      return false;
    }
    head.ifPresent(due -> round.apply(index, due.term, due.length, () -> data(entry.get())));
    return true;
  }

  /** Commits first: whoever waits for working memory must hold no other. */
  private <T> T metered(ReplicaState.Round round, long bytes, Supplier<T> work) {
    round.commit();
    WorkingMemory.Grant grant = history.state().memory().grant(WorkingMemory.Purpose.APPLY);
    try {
      grant.grow(bytes).join();
      return work.get();
    } finally {
      grant.release();
    }
  }

  private static long scan(SegmentReader segment) {
    try {
      return segment.scan();
    } catch (IOException e) {
      throw new ReplayFailedException(e.toString());
    }
  }

  private static LogEntry read(SegmentReader segment, long index) {
    try {
      return LogEntryV2CodecFactory.getInstance().decoder().decode(segment.read(index));
    } catch (IOException e) {
      throw new ReplayFailedException(e.toString());
    }
  }

  private static Bytes data(LogEntry entry) {
    byte[] bytes = new byte[entry.getData().remaining()];
    entry.getData().duplicate().get(bytes);
    return Bytes.wrap(bytes);
  }

  /** Deletes the scratch tablet. */
  @Override
  public void close() {
    try {
      scratch.ifPresent(ReplicaState::close);
    } finally {
      tablets.destroy(TABLET);
    }
  }

  /** Nothing shows that a replay would have the outcome that the group had. */
  private static final class Uncontained implements Containment {
    @Override
    public void undone(long index, int family, RuntimeException exception) {
      throw exception;
    }

    @Override
    public void auditRequested(long index) {
      throw new ReplayFailedException("an exception was contained before entry " + index);
    }
  }
}
