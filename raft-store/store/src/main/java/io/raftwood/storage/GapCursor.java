package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import java.util.Optional;

/**
 * Scans a range in segments that leave out its known {@link Gaps}, and reports the new ones that it
 * passes. Not thread-safe.
 */
public final class GapCursor implements StorageCursor {
  /** Stepping over fewer consecutive tombstones is much faster than opening a new cursor. */
  public static final int TOMBSTONES_MIN = 4;

  /** What a known gap counts for, so that a run of small ones is reported as one. */
  private static final int GAP_TOMBSTONES = TOMBSTONES_MIN / 4;

  private final Source source;
  private final KeyRange range;
  private final boolean backward;

  /** What lies beyond the present segment; empty if that ends with the range. */
  private Optional<KeyRange> rest = Optional.empty();

  /** Null until it is needed. */
  private StorageCursor segment;

  /** Null while the cursor is on no entry. */
  private Bytes key;

  private long passed;
  private boolean ended;
  private boolean closed;

  /** One state of a store, for one cursor. */
  public interface Source {
    /** Whether a cursor shows the moment of its opening, and not the changes made after that. */
    boolean isOfOneMoment();

    Optional<KeyRange> firstGap(KeyRange range, boolean backward);

    /** A plain cursor. There is more than one only after {@link #firstGap} has found a gap. */
    StorageCursor open(KeyRange range, boolean backward);

    /** How many tombstones its cursors have passed since it was last asked. */
    long tombstonesPassed();

    /** Whether its cursors have read so much from files that no later one should. */
    default boolean hasReadMuch() {
      return false;
    }

    void found(KeyRange gap, long tombstones);

    void close();
  }

  /** Over {@code range} of {@code source}, which it closes. */
  public GapCursor(Source source, KeyRange range, boolean backward) {
    this.source = source;
    this.range = range;
    this.backward = backward;
    if (source.isOfOneMoment()) {
      segment = open(range);
    }
  }

  private StorageCursor segment() {
    if (segment == null) {
      segment = open(range);
    }
    return segment;
  }

  /** Opens the first segment of {@code ahead}. */
  private StorageCursor open(KeyRange ahead) {
    Optional<KeyRange> gap = source.firstGap(ahead, backward);
    while (gap.isPresent() && beginsIn(ahead, gap.get())) {
      passed += GAP_TOMBSTONES;
      ahead =
          backward ? before(ahead, gap.get().from()) : from(ahead, gap.get().to().orElseThrow());
      gap = source.firstGap(ahead, backward);
    }
    rest = Optional.empty();
    if (gap.isPresent()) {
      // The rest begins with the gap, which may have got a row by the time that it is reached.
      Bytes cut = backward ? gap.get().to().orElseThrow() : gap.get().from();
      rest = Optional.of(backward ? before(ahead, cut) : from(ahead, cut));
      ahead = backward ? from(ahead, cut) : before(ahead, cut);
    }
    return source.open(ahead, backward);
  }

  private boolean beginsIn(KeyRange ahead, KeyRange gap) {
    return backward
        ? ahead.to().isPresent() && ahead.to().get().compareTo(gap.to().orElseThrow()) <= 0
        : ahead.from().compareTo(gap.from()) >= 0;
  }

  private static KeyRange from(KeyRange range, Bytes key) {
    return new KeyRange(key, range.to());
  }

  private static KeyRange before(KeyRange range, Bytes key) {
    return KeyRange.of(range.from(), key);
  }

  @Override
  public boolean next() {
    if (ended) {
      return false;
    }
    // After a move that throws, the segment has no more rows, which must not be taken for a gap.
    ended = true;
    return arrive(segment().next(), Optional.empty());
  }

  @Override
  public boolean skipTo(Bytes least) {
    ended = true;
    if (rest.isEmpty() || least.compareTo(rest.get().from()) < 0) {
      return arrive(segment.skipTo(least), Optional.of(least));
    }
    segment.close();
    segment = open(from(range, least));
    return arrive(segment.next(), Optional.of(least));
  }

  /** Goes on to the next row, if the segment has ended; the move began at {@code start}, if any. */
  private boolean arrive(boolean moved, Optional<Bytes> start) {
    boolean there = moved;
    passed += source.tombstonesPassed();
    while (!there && rest.isPresent()) {
      segment.close();
      segment = open(rest.get());
      there = segment.next();
      passed += source.tombstonesPassed();
    }
    Bytes previous = key;
    key = there ? segment.key() : null;
    boolean allEmpty = !there && previous == null;
    if (passed >= TOMBSTONES_MIN || allEmpty && source.hasReadMuch()) {
      report(Optional.ofNullable(previous), Optional.ofNullable(key), start);
    }
    passed = 0;
    ended = !there;
    return there;
  }

  private void report(Optional<Bytes> left, Optional<Bytes> reached, Optional<Bytes> start) {
    source.found(
        start
            .map(least -> new KeyRange(least, reached.or(range::to)))
            .orElseGet(() -> backward ? between(reached, left) : between(left, reached)),
        passed >= TOMBSTONES_MIN ? passed : RangeSet.FRAGILE);
  }

  /** What lies between two rows; where one is missing, the range ends. */
  private KeyRange between(Optional<Bytes> lower, Optional<Bytes> upper) {
    return new KeyRange(
        lower.map(row -> row.concat(Bytes.of(0))).orElse(range.from()), upper.or(range::to));
  }

  @Override
  public Bytes key() {
    return key != null ? key : segment().key();
  }

  @Override
  public Bytes value() {
    return segment().value();
  }

  boolean isClosed() {
    return closed;
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      ended = true;
      key = null;
      if (segment != null) {
        segment.close();
      }
      source.close();
    }
  }
}
