package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageCursor;
import java.util.List;

/** A cursor that merges RocksDB's rows with buffered ones, which win. Not thread-safe. */
final class OverlaidCursor implements StorageCursor {
  private final StorageCursor stored;
  private final List<UnwrittenStart.Row> rows;
  private final boolean backward;
  private boolean started;
  private boolean onStored;
  private Bytes storedKey = Bytes.EMPTY;
  private int nextRow;
  private Bytes key = Bytes.EMPTY;
  private Bytes value = Bytes.EMPTY;

  /** {@code stored} and {@code rows} must have the same order, state and range. */
  OverlaidCursor(StorageCursor stored, List<UnwrittenStart.Row> rows, boolean backward) {
    this.stored = stored;
    this.rows = rows;
    this.backward = backward;
  }

  @Override
  public boolean next() {
    if (!started) {
      started = true;
      moveStored();
    }
    while (onStored || nextRow < rows.size()) {
      int order = compareHeads();
      if (order < 0) {
        key = storedKey;
        value = stored.value();
        moveStored();
        return true;
      }
      if (order == 0) {
        moveStored();
      }
      UnwrittenStart.Row row = rows.get(nextRow);
      nextRow++;
      if (row.value().isPresent()) {
        key = row.key();
        value = row.value().get();
        return true;
      }
    }
    return false;
  }

  private void moveStored() {
    onStored = stored.next();
    storedKey = onStored ? stored.key() : Bytes.EMPTY;
  }

  /** Below 0 if RocksDB's entry comes first, 0 if a row is in its place. */
  private int compareHeads() {
    if (!onStored || nextRow == rows.size()) {
      return onStored ? -1 : 1;
    }
    int order = storedKey.compareTo(rows.get(nextRow).key());
    return backward ? -order : order;
  }

  @Override
  public Bytes key() {
    return key;
  }

  @Override
  public Bytes value() {
    return value;
  }

  @Override
  public void close() {
    stored.close();
  }
}
