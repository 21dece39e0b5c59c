package io.raftwood.change;

import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * A ring buffer of one group's most recent changes. Any number of threads read without locks:
 * written bytes are never modified, only left to the garbage collector.
 */
public final class ChangeRing {
  private static final int PIECE_BYTES_MAX = 32 << 10;
  private static final int PIECE_BYTES_MIN = 1 << 10;
  private static final int PIECES_LEAST = 8;
  private static final long AWAITED_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LongSupplier budget;
  private final Optional<SharedBudget> shared;
  private final ConcurrentNavigableMap<ChangePosition, Piece> pieces =
      new ConcurrentSkipListMap<>();
  private Optional<Piece> last = Optional.empty();
  private long bytes;
  private volatile int restarts;

  private volatile ChangePosition begin = ChangePosition.FIRST;

  /** The ring has all messages from here on, although other changes may be gone. */
  private volatile ChangePosition messagesBegin = ChangePosition.FIRST;

  /** For each name with dropped key events, the position from which the ring has them all. */
  private final Map<EventName, ChangePosition> namesBegin = new EnumMap<>(EventName.class);

  private final Map<Object, Hold> holds = new ConcurrentHashMap<>();
  private volatile ChangePosition end = ChangePosition.FIRST;
  private volatile Runnable listener = () -> {};
  private volatile KeyListener keys = KeyListener.NONE;
  private volatile long askedNanos = System.nanoTime() - AWAITED_NANOS;
  private final Set<CompletableFuture<Void>> waiting = ConcurrentHashMap.newKeySet();

  /**
   * An empty ring.
   *
   * @param budget how many bytes it may take now
   */
  public ChangeRing(LongSupplier budget) {
    this.budget = budget;
    this.shared = Optional.empty();
  }

  ChangeRing(SharedBudget shared) {
    this.budget = () -> Long.MAX_VALUE;
    this.shared = Optional.of(shared);
  }

  private record Hold(ChangePosition from, long untilNanos) {}

  /**
   * The events that remain after a gap among the key events.
   *
   * @param missing the names of those that are gone
   */
  public record Remainder(Set<EventName> missing, ChangeScan walk) {}

  /** A segment of consecutive encoded changes, which avoids an object per change. */
  static final class Piece {
    final ByteBuffer changes;
    final long firstMillis;

    /** The position after the last change; used by the writing thread. */
    private ChangePosition behind = ChangePosition.FIRST;

    private int count;

    /** The time of the last append, by the clock of the {@link SharedBudget}. */
    private volatile long written;

    /** The number of readable bytes. */
    volatile int length;

    volatile Optional<Piece> next = Optional.empty();

    Piece(int capacity, long firstMillis) {
      this.changes = ByteBuffer.allocate(capacity);
      this.firstMillis = firstMillis;
    }

    int budget() {
      return changes.capacity() - length;
    }

    /** Copies the changes from {@code from} on that fit; returns the offset reached. */
    int fill(ByteBuffer source, int from, int to) {
      int at = from;
      int lastAt = from;
      while (at < to && at + ChangeLayout.length(source, at) - from <= budget()) {
        lastAt = at;
        at += ChangeLayout.length(source, at);
        count++;
      }
      changes.put(length, source, from, at - from);
      behind = ChangeLayout.place(source, lastAt).following();
      length = length + at - from;
      return at;
    }
  }

  /** Sets the task that the writing thread runs after new changes. It must be short. */
  public void onChange(Runnable task) {
    listener = task;
  }

  /**
   * Tells {@code next} of the key events that are {@linkplain #addEvents added} from now on,
   * instead of the listener so far. A new one has {@linkplain KeyListener#missed missed} the rest.
   */
  public void reportKeysTo(KeyListener next) {
    if (!next.equals(keys)) {
      keys = next;
      next.missed();
    }
  }

  private void changed() {
    listener.run();
    if (!waiting.isEmpty()) {
      waiting.forEach(news -> news.complete(null));
    }
  }

  /**
   * Completes when there is a change from {@code from} on, on the writing thread; at the latest
   * after {@code patience}.
   */
  @SuppressWarnings("UndefinedEquals") // A future is found by its identity.
  public CompletableFuture<Void> news(ChangePosition from, Duration patience) {
    CompletableFuture<Void> news = new CompletableFuture<>();
    waiting.add(news);
    if (walk(from).map(ChangeScan::next).orElse(true)) {
      news.complete(null);
    }
    return news.completeOnTimeout(null, patience.toMillis(), TimeUnit.MILLISECONDS)
        .thenRun(() -> waiting.remove(news));
  }

  /** Records that another node has requested changes. */
  public void asked() {
    askedNanos = System.nanoTime();
  }

  /** Whether another node has requested changes recently. */
  public boolean isAwaited() {
    return System.nanoTime() - askedNanos < AWAITED_NANOS;
  }

  /**
   * Asks the {@link SharedBudget} to keep the changes from {@code from} on, for {@code time} or
   * until {@code reader} asks anew. For readers that advance at the pace of a node, never of a
   * client.
   */
  public void hold(Object reader, ChangePosition from, Duration time) {
    long now = System.nanoTime();
    holds.values().removeIf(hold -> hold.untilNanos - now <= 0);
    holds.put(reader, new Hold(from, now + time.toNanos()));
  }

  /** Whether its oldest piece has a change that a reader holds. */
  synchronized boolean isOldestHeld() {
    Map.Entry<ChangePosition, Piece> oldest = pieces.firstEntry();
    long now = System.nanoTime();
    return oldest != null
        && holds.values().stream()
            .filter(hold -> hold.untilNanos - now > 0)
            .anyMatch(hold -> hold.from.compareTo(oldest.getValue().behind) < 0);
  }

  /** The position from which the ring has all changes. */
  public ChangePosition begin() {
    return begin;
  }

  /** The position after the last change. */
  public ChangePosition end() {
    return end;
  }

  /** How often the ring was restarted. */
  public int restarts() {
    return restarts;
  }

  /** Clears the ring and restarts it at {@code place}. */
  public synchronized void restart(ChangePosition place) {
    restarts = restarts + 1;
    // Set first, so that no reader expects older changes. None precede the first revision.
    begin = place.equals(ChangePosition.behind(0)) ? ChangePosition.FIRST : place;
    messagesBegin = begin;
    pieces.clear();
    last = Optional.empty();
    bytes = 0;
    end = place;
    changed();
  }

  /** Adds what the commands up to {@code revision} have changed. */
  public void add(PendingChanges changes, long revision) {
    add(changes.recordBuffer(), revision);
  }

  /** Adds the events of the commands up to {@code revision}. */
  public void addEvents(PendingChanges changes, long revision) {
    add(changes.eventBuffer(), revision);
    KeyListener told = keys;
    if (!told.equals(KeyListener.NONE)) {
      changes.eventBuffer().reportKeysTo(told);
    }
  }

  private void add(ChangeBuffer changes, long revision) {
    if (changes.tooMany()) {
      restart(ChangePosition.behind(revision));
    } else {
      add(changes.buffer(), changes.length(), changes.omitted(), ChangePosition.behind(revision));
    }
  }

  /**
   * Adds changes as another ring has them.
   *
   * @param next up to where they are shown; the rest is shown when a later call passes it
   */
  public void add(EncodedChanges changes, ChangePosition next) {
    add(changes.buffer(), changes.encoded().length(), Set.of(), next);
  }

  private void add(ByteBuffer changes, int length, Set<EventName> omitted, ChangePosition next) {
    if (append(changes, length, omitted, next)) {
      shared.ifPresent(all -> all.grown(this));
    }
  }

  /** Returns whether the ring has allocated more memory. */
  private synchronized boolean append(
      ByteBuffer changes, int length, Set<EventName> omitted, ChangePosition next) {
    long before = bytes;
    for (int at = 0; at < length; ) {
      Piece piece = pieceFor(changes, at);
      piece.written = shared.isPresent() ? shared.get().now() : 0;
      at = piece.fill(changes, at, length);
    }
    if (!omitted.isEmpty()) {
      // Before the end moves, or a reader could pass the gap without noticing it.
      begin = next;
      omitted.forEach(name -> namesBegin.put(name, next));
    }
    end = next;
    if (length > 0) {
      trim();
      changed();
    }
    return bytes > before;
  }

  /** A ring for changes from {@code place} on, for {@link #prepend}; it has the same budget. */
  public ChangeRing older(ChangePosition place) {
    ChangeRing older = new ChangeRing(budget);
    older.restart(place);
    return older;
  }

  /**
   * Takes the changes before its own from {@code older}, which must not be used any more.
   *
   * @return false if there would be a gap: nothing has changed
   */
  public synchronized boolean prepend(ChangeRing older) {
    if (!older.end().equals(begin)) {
      return false;
    }
    Optional<Piece> first = Optional.ofNullable(pieces.firstEntry()).map(Map.Entry::getValue);
    older.last.ifPresent(before -> before.next = first);
    last = last.or(() -> older.last);
    pieces.putAll(older.pieces);
    bytes += older.bytes;
    // Set last, so that no reader looks for the older changes before they are linked.
    begin = older.begin;
    trim();
    return true;
  }

  /** The last piece if the change fits into it, else a new one. */
  private Piece pieceFor(ByteBuffer changes, int at) {
    int needed = ChangeLayout.length(changes, at);
    Optional<Piece> present = last;
    if (present.isPresent() && present.get().budget() >= needed) {
      return present.get();
    }
    long usual =
        Math.max(PIECE_BYTES_MIN, Math.min(PIECE_BYTES_MAX, budget.getAsLong() / PIECES_LEAST));
    Piece piece = new Piece((int) Math.max(needed, usual), ChangeLayout.timeMillis(changes, at));
    bytes += piece.changes.capacity();
    pieces.put(ChangeLayout.place(changes, at), piece);
    present.ifPresent(before -> before.next = Optional.of(piece));
    last = Optional.of(piece);
    return piece;
  }

  private void trim() {
    while (bytes > budget.getAsLong() && pieces.firstEntry().getValue() != last.orElseThrow()) {
      dropOldest();
    }
  }

  /** Forgets its oldest piece, if it has one. */
  synchronized void dropOldest() {
    Map.Entry<ChangePosition, Piece> oldest = pieces.firstEntry();
    if (oldest != null) {
      begin = begin.max(oldest.getValue().behind);
      noteDropped(oldest.getValue());
      pieces.remove(oldest.getKey());
      bytes -= oldest.getValue().changes.capacity();
      last = last.filter(piece -> piece != oldest.getValue());
    }
  }

  private void noteDropped(Piece piece) {
    ByteBuffer changes = piece.changes;
    for (int at = 0; at < piece.length; at += ChangeLayout.length(changes, at)) {
      ChangeKind kind = ChangeLayout.kind(changes, at);
      if (kind == ChangeKind.MESSAGE) {
        messagesBegin = ChangeLayout.place(changes, at).following();
      } else if (kind == ChangeKind.OBJECT) {
        ChangePosition behind = ChangeLayout.place(changes, at).following();
        namesBegin.merge(ChangeLayout.eventName(changes, at), behind, ChangePosition::max);
      } else {
        return; // A ring of records has no events.
      }
    }
  }

  /** When its oldest piece was last added to; never if it has none. */
  long oldestWritten() {
    Map.Entry<ChangePosition, Piece> oldest = pieces.firstEntry();
    return oldest == null ? Long.MAX_VALUE : oldest.getValue().written;
  }

  synchronized long bytes() {
    return bytes;
  }

  /** The changes from {@code from} on; empty if the ring does not reach back so far. */
  public Optional<ChangeScan> walk(ChangePosition from) {
    return walk(from, ChangeFilter.ALL);
  }

  /**
   * Like {@link #walk(ChangePosition)}, but a filter for messages ignores other dropped changes.
   */
  public Optional<ChangeScan> walk(ChangePosition from, ChangeFilter wanted) {
    ChangePosition stop = end;
    Map.Entry<ChangePosition, Piece> floor = pieces.floorEntry(from);
    Map.Entry<ChangePosition, Piece> start = floor == null ? pieces.firstEntry() : floor;
    // Checked last, in case the piece was dropped while it was being looked up.
    if (from.compareTo(wanted.takesOnlyMessages() ? messagesBegin : begin) < 0) {
      return Optional.empty();
    }
    return Optional.of(
        new ChangeScan(Optional.ofNullable(start).map(Map.Entry::getValue), from, stop));
  }

  /** The events that it still has from {@code from} on; empty if a message is missing. */
  public synchronized Optional<Remainder> remainder(ChangePosition from) {
    Set<EventName> missing =
        namesBegin.keySet().stream()
            .filter(name -> from.compareTo(namesBegin.get(name)) < 0)
            .collect(Collectors.toSet());
    return walk(from, ChangeFilter.of(Set.of(ChangeKind.MESSAGE)))
        .map(walk -> new Remainder(missing, walk));
  }

  public long changes() {
    return pieces.values().stream().mapToLong(piece -> piece.length == 0 ? 0 : piece.count).sum();
  }

  /** The group's time at the oldest change; empty if there is none. */
  public Optional<Long> oldestMillis() {
    return Optional.ofNullable(pieces.firstEntry()).map(first -> first.getValue().firstMillis);
  }
}
