package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;

/**
 * Reads ascending ranges, one after another, with one cursor: a seek costs a fraction of opening
 * another. A range that the cursor has already reached or passed costs no seek. For one thread.
 */
final class SeekingScan implements StorageCursor {
  private final StorageView view;
  private final Bytes end;

  /** Null until the first range. */
  private StorageCursor rows;

  /** The key that {@link #rows} stands on; null before its first row and behind its last. */
  private Bytes key;

  private Bytes rangeEnd = Bytes.EMPTY;

  /** Whether {@link #next} has yet to show the row at {@link #key}. */
  private boolean pending;

  /** For ranges of {@code view} that end with {@code end} at the latest. */
  SeekingScan(StorageView view, Bytes end) {
    this.view = view;
    this.end = end;
  }

  /** Goes on with {@code range}, which has an end, and lies behind the rows shown so far. */
  SeekingScan over(KeyRange range) {
    if (rows == null) {
      rows = view.scan(KeyRange.of(range.from(), end));
      arrive(rows.next());
    } else if (key != null && key.compareTo(range.from()) < 0) {
      arrive(rows.skipTo(range.from()));
    }
    rangeEnd = range.to().orElseThrow();
    pending = true;
    return this;
  }

  /** Right after {@link #over}: whether the range has a row. */
  boolean hasNext() {
    return key != null && key.compareTo(rangeEnd) < 0;
  }

  private void arrive(boolean found) {
    key = found ? rows.key() : null;
  }

  @Override
  public boolean next() {
    if (!pending) {
      arrive(rows.next());
    }
    pending = !hasNext();
    return !pending;
  }

  @Override
  public Bytes key() {
    return key;
  }

  @Override
  public Bytes value() {
    return rows.value();
  }

  @Override
  public void close() {
    if (rows != null) {
      rows.close();
    }
  }
}
