package io.raftwood.raft.jraft.history;

import io.raftwood.raft.RecoveryWindow;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.jraft.log.DurableLogStorage;
import io.raftwood.raft.jraft.snapshot.SnapshotListener;
import io.raftwood.storage.DurableFiles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The history of one replica. It keeps every snapshot and log segment until it is told to drop
 * some, and knows which windows they give. A failure here loses history, never the replica.
 * Thread-safe, but one thread does all dropping; methods may wait for the disk.
 */
public final class ReplicaHistory implements SnapshotListener {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaHistory.class);

  private final HistoryDirectory files;
  private final ReplicaState state;
  private volatile DurableLogStorage log;

  /** Whether no snapshot was begun since the last end. Apply thread only. */
  private boolean ended;

  /**
   * What a replay from one base can reach before the next.
   *
   * @param leadMillis the larger lead of replicated time at its two ends
   */
  record Span(BaseSnapshot base, RecoveryWindow window, long leadMillis) {}

  private ReplicaHistory(HistoryDirectory files, ReplicaState state) {
    this.files = files;
    this.state = state;
    // If a snapshot was installed without an end, a later end must not pass for it.
    files.bases().stream()
        .reduce((older, newer) -> newer)
        .filter(base -> base.generation() != state.tablet().generation())
        .filter(base -> files.untilEnd(base).isEmpty())
        .ifPresent(base -> addEnd(base.index(), base.millis()));
  }

  /**
   * Opens the history below {@code root}, or deletes it if none is {@code wanted}. That of another
   * cluster ID is deleted too: an unsafe recovery gives a new ID, and may reuse log indexes.
   */
  public static Optional<ReplicaHistory> open(
      Path root, boolean wanted, String clusterId, ReplicaState state) {
    try {
      Path own = root.resolve(clusterId);
      if (!wanted || Files.notExists(own)) {
        delete(root, wanted ? "the cluster has a new ID" : "history.retention is 0");
      }
      return wanted
          ? Optional.of(new ReplicaHistory(new HistoryDirectory(own), state))
          : Optional.empty();
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("no history is kept in {}: {}", root, e.toString());
      return Optional.empty();
    }
  }

  /** Deletes the history below {@code root}, and logs {@code why} if there is any. */
  public static void delete(Path root, String why) throws IOException {
    if (Files.exists(root)) {
      LOG.warn("deleting the history in {}: {}", root, why);
    }
    DurableFiles.deleteTree(root);
  }

  /** Takes the segments that {@code storage} gives up; before that is opened. */
  public void attach(DurableLogStorage storage) {
    storage.retainIn(files.log());
    log = storage;
  }

  @Override
  public void taking() {
    ended = false;
  }

  @Override
  public void taken(Path directory, Position position, long generation) {
    try {
      // Before its first entry, a group has no time.
      if (!files.log().isSuspended() && position.clockMillis() > 0) {
        files.add(BaseSnapshot.of(position, generation), directory);
      }
    } catch (IOException | UncheckedIOException e) {
      LOG.warn("history cannot keep the snapshot in {}: {}", directory, e.toString());
    }
  }

  @Override
  public void loading(long index, long term) {
    if (!isLogged(index, term)) {
      // The log will skip to that entry, and its files may hold uncommitted ones up to there.
      installing();
    }
  }

  @Override
  public void installing() {
    Position applied = state.applied();
    if (isLogged(applied.index(), applied.term())) {
      endBefore(applied.index() + 1);
      return;
    }
    // The state is ahead of the log, as after a crash: only what that has given up is committed.
    List<BaseSnapshot> bases = files.bases();
    for (int i = 0; i < bases.size(); i++) {
      if (i == bases.size() - 1 || bases.get(i + 1).index() >= log.getFirstLogIndex()) {
        addEnd(bases.get(i).index(), bases.get(i).millis());
      }
    }
  }

  /** Whether that committed entry, and so each before it, has reached this replica's log. */
  boolean isLogged(long index, long term) {
    return log.getTerm(index) == term || index < log.getFirstLogIndex();
  }

  /** No replay may apply the entry at {@code index}. On the apply thread, before that commits. */
  public void endBefore(long index) {
    if (!ended) {
      ended = true;
      addEnd(index - 1, state.applied().clockMillis());
    }
  }

  private void addEnd(long index, long millis) {
    try {
      files.addEnd(index, millis);
    } catch (IOException e) {
      // After a restart, the tablet's generation or the audit's entry still stops a replay.
      LOG.warn("cannot record where a window of history ends: {}", e.toString());
    }
  }

  /** What can be replayed here, oldest first. */
  public List<RecoveryWindow> windows() {
    return RecoveryWindow.merged(spans().stream().map(Span::window).toList());
  }

  List<Span> spans() {
    List<BaseSnapshot> points = new ArrayList<>(files.bases());
    points.add(BaseSnapshot.of(state.applied(), state.tablet().generation()));
    List<Span> spans = new ArrayList<>();
    for (int i = 1; i < points.size(); i++) {
      BaseSnapshot base = points.get(i - 1);
      BaseSnapshot next = points.get(i);
      spans.add(
          new Span(
              base,
              window(base, next, i == points.size() - 1),
              Math.max(base.leadMillis(), next.leadMillis())));
    }
    return spans;
  }

  /**
   * A version that keeps no history may have run meanwhile: it leaves gaps, and records no ends.
   */
  private RecoveryWindow window(BaseSnapshot base, BaseSnapshot next, boolean newest) {
    Optional<RecoveryWindow> cut =
        files.untilEnd(base).filter(window -> window.toIndex() <= next.index());
    RecoveryWindow window = cut.orElse(base.until(next.index(), next.millis(), newest));
    long written = Math.min(window.toIndex(), log.durableIndex());
    boolean whole =
        (cut.isPresent() || base.generation() == next.generation())
            && log.segments().reachAfter(base.index()) >= written;
    return whole ? window : base.until(base.index(), base.millis(), false);
  }

  /** Whether the replica has a state that could be a base. */
  public boolean hasBegun() {
    return state.applied().clockMillis() > 0;
  }

  /** Whether no window is open, or its newest base is older than {@code interval}. */
  public boolean wantsBase(Duration interval) {
    return spans().stream()
        .map(Span::window)
        .noneMatch(
            last -> last.open() && last.toMillis() - last.fromMillis() <= interval.toMillis());
  }

  /** Drops what no moment of the last {@code retention} of replicated time needs. */
  public void expire(Duration retention) throws IOException {
    long horizon = state.applied().clockMillis() - retention.toMillis();
    for (Span span : spans()) {
      if (!span.window.open() && span.window.toMillis() <= horizon) {
        files.delete(span.base);
      }
    }
    files.deleteUnreachable();
  }

  /**
   * Drops bases inside windows until {@code most} are left, evenly spread over time and log. That
   * makes replays longer, but no window shorter.
   */
  public void thin(int most) throws IOException {
    for (int surplus = files.bases().size() - most; surplus > 0; surplus--) {
      Optional<BaseSnapshot> base = mostCrowded(spans());
      if (base.isEmpty()) {
        return;
      }
      files.delete(base.get());
    }
  }

  private static Optional<BaseSnapshot> mostCrowded(List<Span> spans) {
    BaseSnapshot oldest = spans.get(0).base;
    BaseSnapshot newest = spans.getLast().base;
    IntToDoubleFunction place =
        i ->
            spans.get(i).base.index() / (newest.index() - oldest.index() + 1.0)
                + spans.get(i).base.millis() / (newest.millis() - oldest.millis() + 1.0);
    IntPredicate reachesNext = i -> spans.get(i).window.toIndex() == spans.get(i + 1).base.index();
    return IntStream.range(1, spans.size() - 1)
        .filter(i -> reachesNext.test(i - 1) && reachesNext.test(i))
        .boxed()
        .min(
            Comparator.comparingDouble(
                i -> place.applyAsDouble(i + 1) - place.applyAsDouble(i - 1)))
        .map(i -> spans.get(i).base);
  }

  /** The replicated time up to which {@link #dropOldest} would drop; empty without a base. */
  public OptionalLong oldestEndMillis() {
    return spans().stream()
        .mapToLong(span -> span.window.open() ? Long.MAX_VALUE : span.window.toMillis())
        .findFirst();
  }

  /** Drops the oldest base, and the log up to the next. */
  public void dropOldest() throws IOException {
    drop(1);
  }

  /** Drops everything, and keeps nothing until {@link #resume}. */
  public void suspend() throws IOException {
    files.log().setSuspended(true);
    drop(Integer.MAX_VALUE);
  }

  private void drop(int bases) throws IOException {
    for (BaseSnapshot base : files.bases().stream().limit(bases).toList()) {
      files.delete(base);
    }
    files.deleteUnreachable();
  }

  public void resume() {
    files.log().setSuspended(false);
  }

  public HistorySize size() throws IOException {
    return files.size();
  }

  /** Once the replica has stopped: from now on its directory can be deleted undisturbed. */
  public void close() {
    files.close();
  }

  Path pathOf(BaseSnapshot base) {
    return files.pathOf(base);
  }

  ReplicaState state() {
    return state;
  }

  DurableLogStorage log() {
    return log;
  }
}
