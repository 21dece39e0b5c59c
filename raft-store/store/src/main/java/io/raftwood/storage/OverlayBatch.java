package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * A batch kept as an overlay above a view: what every implementation of the port uses to let a
 * batch read its own writes. Not thread-safe.
 *
 * <p>Small rows are read from the view once: the commands of one log entry meet in the same ones,
 * such as a tree's root.
 */
public final class OverlayBatch implements StorageBatch, ChangedRows {
  /** Larger rows are not kept: hundreds of commands may each read one of many mebibytes. */
  static final int KEPT_BYTES_MAX = 4096;

  /** Bounds all cached rows together: one command may read a hundred thousand rows. */
  private static final long ALL_KEPT_BYTES_MAX = 16 << 20;

  /** Bounds the larger rows that are kept by a batch {@link #keepingLargeRows}. */
  private static final long LARGE_KEPT_BYTES_MAX = 33 << 20;

  /** With more changes in place since the savepoint, a row is copied instead. */
  private static final int PATCHES_MAX = 64;

  /** What a row takes on the heap beside its bytes. */
  private static final int ROW_OVERHEAD = 200;

  private final StorageView base;

  /** What was changed, and what was read and is kept. */
  private final Map<Bytes, Row> rows = new HashMap<>();

  /** The changed rows, in the order of their first changes. */
  private final List<Row> changes = new ArrayList<>();

  /** The changed rows by key, as of the last step of a cursor: sorting is slow. */
  private final NavigableMap<Bytes, Row> sorted = new TreeMap<>();

  /** How many of the first {@link #changes} are in {@link #sorted}. */
  private int changesSorted;

  /** The undo log of rows that were changed both before the savepoint and after it. */
  private final List<Overwritten> overwritten = new ArrayList<>();

  /** The undo log of the changes in place to such rows. */
  private final List<Patch> patches = new ArrayList<>();

  /** The base's rows in these ranges are deleted. All of {@link #changes} apply after that. */
  private final List<KeyRange> cleared = new ArrayList<>();

  private final OverlayUsage usage = new OverlayUsage();
  private long savepoint = 1;
  private int changesAtSavepoint;

  private long bytesKept;
  private long largeBytesLeft;

  /** Null if cursors pass all removed rows. */
  private Gaps gaps;

  /** The base has no rows here. */
  private KeyRange unused = KeyRange.of(Bytes.EMPTY, Bytes.EMPTY);

  /** A row as the batch shows it; without a value it is absent. */
  static final class Row {
    final Bytes key;
    Optional<Bytes> value;

    /** The number of the savepoint behind which it was last changed; 0 if it was only read. */
    private long savepoint;

    /** Whether this batch has made the value's array, and so may change it. */
    private boolean owned;

    Row(Bytes key, Optional<Bytes> value) {
      this.key = key;
      this.value = value;
    }
  }

  private record Overwritten(Row row, Optional<Bytes> value) {}

  private record Patch(Bytes value, int offset, Bytes part) {
    void apply() {
      System.arraycopy(part.unsafeArray(), 0, value.unsafeArray(), offset, part.length());
    }
  }

  /** An empty batch above {@code base}, which must not change while the batch is in use. */
  public OverlayBatch(StorageView base) {
    this.base = base;
  }

  /**
   * An empty batch whose cursors pass a run of removed rows only once. {@link
   * OverlayUsage#removedPassed} then depends on earlier scans, so it must not be charged.
   */
  public static OverlayBatch withGaps(StorageView base) {
    OverlayBatch batch = new OverlayBatch(base);
    batch.gaps = new Gaps();
    return batch;
  }

  /** An empty batch that also reads a large row only once, as far as its cache reaches. */
  public static OverlayBatch keepingLargeRows(StorageView base) {
    OverlayBatch batch = new OverlayBatch(base);
    batch.largeBytesLeft = LARGE_KEPT_BYTES_MAX;
    return batch;
  }

  private void mayHaveRow(Bytes key) {
    if (gaps != null) {
      gaps.putting(key);
    }
  }

  @Override
  public void put(Bytes key, Bytes value) {
    mayHaveRow(key);
    change(key, Optional.of(value));
  }

  @Override
  public void delete(Bytes key) {
    change(key, Optional.empty());
  }

  @Override
  public void deleteRange(KeyRange range) {
    if (range.to().isEmpty() || range.isEmpty()) {
      throw new IllegalArgumentException("an empty or endless range: " + range);
    }
    rows.values().removeIf(row -> row.savepoint == 0 && range.contains(row.key));
    sorted().subMap(range.from(), range.to().get()).keySet().forEach(this::delete);
    cleared.add(range);
  }

  @Override
  public List<KeyRange> deletedRanges() {
    return Collections.unmodifiableList(cleared);
  }

  private boolean isAbsentBelow(Bytes key) {
    return unused.contains(key)
        || !cleared.isEmpty() && cleared.stream().anyMatch(range -> range.contains(key));
  }

  @Override
  public Bytes overwrite(Bytes key, Bytes value, int offset, Bytes part) {
    Row row = rows.get(key);
    boolean saved = row != null && row.savepoint != savepoint;
    if (row == null || !row.owned || saved && patches.size() == PATCHES_MAX) {
      Bytes next = StorageBatch.super.overwrite(key, value, offset, part);
      rows.get(key).owned = true;
      return next;
    }
    Bytes own = row.value.orElseThrow();
    if (saved) {
      byte[] old = Arrays.copyOfRange(own.unsafeArray(), offset, offset + part.length());
      patches.add(new Patch(own, offset, Bytes.wrap(old)));
      usage.undoBytes += old.length;
    }
    new Patch(own, offset, part).apply();
    usage.copiedBytes += part.length();
    return own;
  }

  private void change(Bytes key, Optional<Bytes> value) {
    Row row = rows.computeIfAbsent(key, absent -> new Row(absent, value));
    long held = row.savepoint == 0 ? 0 : heapBytes(key, row.value);
    long more = heapBytes(key, value) - held;
    MemoryMeter.keep(Math.max(0, more));
    usage.changedBytes += more;
    usage.copiedBytes += key.length() + (long) length(value);
    if (row.savepoint == 0) {
      changes.add(row);
    } else if (row.savepoint != savepoint) {
      overwritten.add(new Overwritten(row, row.value));
      usage.undoBytes += MemoryMeter.footprint(length(row.value));
    }
    row.savepoint = savepoint;
    row.value = value;
    row.owned = false;
  }

  private static int length(Optional<Bytes> value) {
    return value.isPresent() ? value.get().length() : 0;
  }

  /** The heap size of a changed row, including the copy at commit, which cannot wait for memory. */
  private static long heapBytes(Bytes key, Optional<Bytes> value) {
    long bytes = key.length() + (long) length(value);
    return ROW_OVERHEAD + MemoryMeter.footprint(bytes) + bytes;
  }

  @Override
  public Runnable savepoint() {
    savepoint++;
    changesAtSavepoint = changes.size();
    overwritten.clear();
    patches.clear();
    usage.undoBytes = 0;
    int ranges = cleared.size();
    return () -> rollBack(ranges);
  }

  @Override
  public void assumeUnused(KeyRange range) {
    if (!unused.encloses(range)) {
      unused = range;
    }
  }

  /** A range in which the base has no rows; may be empty. */
  public KeyRange unused() {
    return unused;
  }

  /** Before a commit: a row that the base lacks, or loses with its range, needs no tombstone. */
  public void dropNeedlessDeletions() {
    if (!unused.isEmpty() || !cleared.isEmpty()) {
      changes.removeIf(row -> row.value.isEmpty() && isAbsentBelow(row.key));
      forgetOrder();
    }
  }

  private void rollBack(int ranges) {
    if (cleared.size() > ranges) {
      cleared.subList(ranges, cleared.size()).clear();
      gaps = gaps == null ? null : new Gaps();
    }
    for (Overwritten old : overwritten) {
      usage.changedBytes +=
          heapBytes(old.row().key, old.value()) - heapBytes(old.row().key, old.row().value);
      old.row().value = old.value();
      old.row().owned = false;
      mayHaveRow(old.row().key);
    }
    while (!patches.isEmpty()) {
      patches.removeLast().apply();
    }
    List<Row> later = changes.subList(changesAtSavepoint, changes.size());
    for (Row row : later) {
      rows.remove(row.key);
      usage.changedBytes -= heapBytes(row.key, row.value);
      mayHaveRow(row.key);
      sorted.remove(row.key);
    }
    later.clear();
    changesSorted = Math.min(changesSorted, changes.size());
  }

  @Override
  public int changes() {
    return changes.size();
  }

  public OverlayUsage usage() {
    return usage;
  }

  /** Moves the changes to {@code target}, and frees the indexes first. Nothing else may follow. */
  public void moveTo(StorageBatch target) {
    if (!unused.isEmpty()) {
      target.assumeUnused(unused);
    }
    cleared.forEach(target::deleteRange);
    rows.clear();
    forgetOrder();
    for (int i = 0; i < changes.size(); i++) {
      Row row = changes.set(i, null);
      row.value.ifPresentOrElse(value -> target.put(row.key, value), () -> target.delete(row.key));
    }
    changes.clear();
  }

  /** In the order in which the keys were first changed. */
  @Override
  public void forEach(BiConsumer<Bytes, Optional<Bytes>> row) {
    changes.forEach(changed -> row.accept(changed.key, changed.value));
  }

  @Override
  public Optional<Bytes> get(Bytes key) {
    Row row = rows.get(key);
    if (row != null || isAbsentBelow(key)) {
      usage.cacheHits++;
      return row != null ? row.value : Optional.empty();
    }
    Optional<Bytes> found = base.get(key);
    int length = length(found);
    long bytes = (long) ROW_OVERHEAD + key.length() + length;
    boolean small = length <= KEPT_BYTES_MAX;
    long heap = small ? bytes : MemoryMeter.footprint(bytes);
    if (small ? bytesKept < ALL_KEPT_BYTES_MAX : heap <= largeBytesLeft) {
      MemoryMeter.keep(heap);
      usage.cachedBytes += heap;
      bytesKept += small ? heap : 0;
      largeBytesLeft -= small ? 0 : heap;
      rows.put(key, new Row(key, found));
    }
    return found;
  }

  @Override
  public Optional<Bytes> peek(Bytes key) {
    Row row = rows.get(key);
    if (row != null) {
      return row.value;
    }
    return isAbsentBelow(key) ? Optional.empty() : base.peek(key);
  }

  @Override
  public void prefetch(List<Bytes> keys) {
    base.prefetch(keys);
  }

  @Override
  public Optional<ReadAhead> readAhead() {
    return base.readAhead();
  }

  private NavigableMap<Bytes, Row> sorted() {
    while (changesSorted < changes.size()) {
      Row row = changes.get(changesSorted++);
      sorted.put(row.key, row);
    }
    return sorted;
  }

  private void forgetOrder() {
    sorted.clear();
    changesSorted = 0;
  }

  @Override
  public StorageCursor scan(KeyRange range) {
    return cursor(range, false);
  }

  @Override
  public StorageCursor scanBackward(KeyRange range) {
    return cursor(range, true);
  }

  private StorageCursor cursor(KeyRange range, boolean backward) {
    return gaps == null || changes.size() < GapCursor.TOMBSTONES_MIN
        ? merged(range, backward)
        : new GapCursor(new Segments(), range, backward);
  }

  private StorageCursor merged(KeyRange range, boolean backward) {
    List<KeyRange> parts = unused.encloses(range) ? List.of() : range.without(cleared);
    return new MergedCursor(
        ChainedCursor.of(base, parts, backward), this::sorted, usage, range, backward);
  }

  /** The batch for one {@link GapCursor}. */
  private final class Segments implements GapCursor.Source {
    private long reported = usage.removedPassed;

    @Override
    public boolean isOfOneMoment() {
      return false;
    }

    @Override
    public Optional<KeyRange> firstGap(KeyRange range, boolean backward) {
      return gaps.first(range, backward);
    }

    @Override
    public StorageCursor open(KeyRange range, boolean backward) {
      return merged(range, backward);
    }

    @Override
    public long tombstonesPassed() {
      long before = reported;
      reported = usage.removedPassed;
      return reported - before;
    }

    @Override
    public void found(KeyRange gap, long tombstones) {
      gaps.found(gap, gaps.stamp(), tombstones);
    }

    @Override
    public void close() {
      // It holds nothing.
    }
  }
}
