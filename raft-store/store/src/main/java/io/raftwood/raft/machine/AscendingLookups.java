package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * Lookups of ascending keys. A long and dense run of them is answered by a cursor, whose step costs
 * a fraction of a lookup in RocksDB. The results and the charges are those of the lookups either
 * way. The rows must not change meanwhile. For one thread.
 */
public final class AscendingLookups implements AutoCloseable {
  /** How many rows the cursor may read for each lookup, on average, before it is given up. */
  public static final int ROWS_PER_LOOKUP = 4;

  /** A shorter run does not pay for a cursor. */
  private static final int LOOKUPS_FIRST = 64;

  /** The least that a row counts for, so that long rows end the cursor sooner. */
  private static final int ROW_BYTES = 256;

  private final StorageView view;

  /** The same view, for as long as a cursor may read below its meter; else null. */
  private MeteredView metered;

  private final Optional<Bytes> end;
  private final long longestRow;
  private int lookups;
  private long bytesLeft;

  /** Null unless it is in use. */
  private StorageCursor cursor;

  /** The cursor's row; the key is null behind the last one. */
  private Bytes rowKey = Bytes.EMPTY;

  private Bytes rowValue = Bytes.EMPTY;

  private AscendingLookups(
      StorageView view, MeteredView metered, Optional<Bytes> end, long longestRow) {
    this.view = view;
    this.metered = metered;
    this.end = end;
    this.longestRow = longestRow;
  }

  /**
   * For keys within {@code range}, which must not have many more tombstones than rows.
   *
   * @param longestRow about the most bytes of a row. Any step may read so many, so no cursor is
   *     opened until the lookups have paid for that.
   */
  public static AscendingLookups within(StorageView view, KeyRange range, long longestRow) {
    return view instanceof MeteredView meter && meter.mayScanForLookups()
        ? new AscendingLookups(view, meter, range.to(), longestRow)
        : oneByOne(view);
  }

  /** Plain lookups, of any keys, in rows that may change. */
  public static AscendingLookups oneByOne(StorageView view) {
    return new AscendingLookups(view, null, Optional.empty(), 0);
  }

  /** The value under {@code key}, which is not below the key of the last call. */
  public Optional<Bytes> get(Bytes key) {
    if (metered == null || !reach(key)) {
      return view.get(key);
    }
    boolean found = key.equals(rowKey);
    metered.charge(key.length(), found ? rowValue.length() : 0);
    return found ? Optional.of(rowValue) : Optional.empty();
  }

  /** Whether the cursor has come to {@code key}, or past it. */
  private boolean reach(Bytes key) {
    bytesLeft += (long) ROWS_PER_LOOKUP * Math.max(ROW_BYTES, key.length());
    if (cursor == null) {
      if (lookups++ < LOOKUPS_FIRST || bytesLeft < longestRow) {
        return false;
      }
      cursor = metered.unmetered().scan(new KeyRange(key, end));
    }
    while (rowKey != null && rowKey.compareTo(key) < 0) {
      if (bytesLeft < 0) {
        close();
        return false;
      }
      step();
    }
    return true;
  }

  private void step() {
    if (cursor.next()) {
      rowKey = cursor.key();
      rowValue = cursor.value();
      bytesLeft -= Math.max(ROW_BYTES, (long) rowKey.length() + rowValue.length());
    } else {
      rowKey = null;
    }
  }

  @Override
  public void close() {
    metered = null;
    if (cursor != null) {
      cursor.close();
      cursor = null;
    }
  }
}
