package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntPredicate;

/**
 * A sorted index over rows that are stored by hash. Built lazily, so that only range reads pay for
 * it. Thread-safe.
 */
final class KeyOrder {
  /** Sorting in more at once takes longer than having RocksDB do it, and commits wait meanwhile. */
  private static final int MISSING_MAX = 2048;

  private final Keys keys;
  private int[] rows = new int[0];
  private int sorted;

  /** The keys of rows that are numbered from 0 on. A key never changes, and no two are equal. */
  interface Keys {
    Bytes of(int row);

    /** As {@code of(row).compareTo(key)}, without a copy. */
    int compare(int row, Bytes key);
  }

  KeyOrder(Keys keys) {
    this.keys = keys;
  }

  /**
   * The first rows in {@code range}, at most {@code most}; empty if too many are to be sorted in.
   *
   * @param count how many rows there are
   */
  synchronized Optional<int[]> first(KeyRange range, boolean backward, int most, int count) {
    if (count - sorted > MISSING_MAX) {
      return Optional.empty();
    }
    sortIn(count);
    int from = before(range.from());
    int to = range.to().isPresent() ? before(range.to().get()) : sorted;
    int[] first = new int[Math.max(0, Math.min(most, to - from))];
    for (int i = 0; i < first.length; i++) {
      first[i] = rows[backward ? to - 1 - i : from + i];
    }
    return Optional.of(first);
  }

  private void sortIn(int count) {
    if (count > rows.length) {
      rows = Arrays.copyOf(rows, 2 * count);
    }
    while (sorted < count) {
      int at = before(keys.of(sorted));
      System.arraycopy(rows, at, rows, at + 1, sorted - at);
      rows[at] = sorted;
      sorted++;
    }
  }

  /** How many of the sorted rows stand before {@code key}. */
  private int before(Bytes key) {
    return rank(sorted, index -> keys.compare(rows[index], key) < 0);
  }

  /** The first index below {@code count} that is not {@code before}, by bisection; else count. */
  static int rank(int count, IntPredicate before) {
    int low = 0;
    int high = count;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (before.test(middle)) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
