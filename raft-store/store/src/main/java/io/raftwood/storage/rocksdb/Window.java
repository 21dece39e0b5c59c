package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import java.util.Arrays;
import java.util.Optional;

/**
 * All live rows of one short key range, in order and without tombstones. They share one array, so
 * the collector has few objects to copy. Not thread-safe.
 */
final class Window {
  /** Most that the rows of a window usually take together. */
  static final int ROWS_BYTES_MAX = 16 << 10;

  private final int bytesMax;
  private KeyRange range;

  /** {@link PackedRow}s in the order of their arrival; dead ones stay until the array is full. */
  private byte[] rows = new byte[0];

  /** The offsets of the live rows, in the order of their keys. */
  private int[] starts = new int[12];

  private int size;
  private int filled;
  private int liveBytes;

  /** A window without rows; {@code range} must have an end. */
  Window(KeyRange range) {
    this(range, ROWS_BYTES_MAX);
  }

  /** One whose rows may take {@code bytesMax}. */
  Window(KeyRange range, int bytesMax) {
    this.range = range;
    this.bytesMax = bytesMax;
  }

  KeyRange range() {
    return range;
  }

  /** Sets the range to {@code part}, which has all of the rows. */
  void narrow(KeyRange part) {
    range = part;
  }

  int size() {
    return size;
  }

  /** The heap that its arrays take. */
  int bytes() {
    int bounds = range.from().length() + range.to().orElseThrow().length();
    return bounds + rows.length + Integer.BYTES * starts.length;
  }

  Bytes key(int index) {
    return PackedRow.key(rows, starts[index]);
  }

  /** The value of the row at {@code index}, which has {@code key}. */
  Optional<Bytes> value(int index, Bytes key) {
    return PackedRow.value(rows, starts[index], key);
  }

  Optional<Bytes> get(Bytes key) {
    int index = rank(key);
    return isAt(index, key) ? value(index, key) : Optional.empty();
  }

  /** The number of rows before {@code key}. */
  int rank(Bytes key) {
    return KeyOrder.rank(size, index -> PackedRow.compareKey(rows, starts[index], key) < 0);
  }

  private boolean isAt(int index, Bytes key) {
    return index < size && PackedRow.isUnder(rows, starts[index], key);
  }

  /**
   * Changes a row; without a value it is deleted.
   *
   * @return false if the row does not fit, and is missing now
   */
  boolean change(Bytes key, Optional<Bytes> value) {
    int index = rank(key);
    if (isAt(index, key)) {
      if (value.isPresent() && PackedRow.bytes(key, value) == length(index)) {
        PackedRow.write(rows, starts[index], key, value);
        return true;
      }
      liveBytes -= length(index);
      size--;
      System.arraycopy(starts, index + 1, starts, index, size - index);
    }
    return value.isEmpty() || insert(index, key, value);
  }

  private boolean insert(int index, Bytes key, Optional<Bytes> value) {
    int needed = PackedRow.bytes(key, value);
    if (liveBytes + needed > bytesMax) {
      return false;
    }
    liveBytes += needed;
    if (filled + needed > rows.length) {
      compactInto(new byte[2 * liveBytes]);
    }
    starts = size < starts.length ? starts : Arrays.copyOf(starts, 2 * size);
    System.arraycopy(starts, index, starts, index + 1, size - index);
    starts[index] = filled;
    size++;
    PackedRow.write(rows, filled, key, value);
    filled += needed;
    return true;
  }

  private void compactInto(byte[] target) {
    filled = 0;
    for (int index = 0; index < size; index++) {
      int length = length(index);
      System.arraycopy(rows, starts[index], target, filled, length);
      starts[index] = filled;
      filled += length;
    }
    rows = target;
  }

  private int length(int index) {
    return PackedRow.end(rows, starts[index]) - starts[index];
  }
}
