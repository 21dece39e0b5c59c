package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.Optional;

/**
 * The layout of a row in a byte array: the lengths of key and value, the key, the value. Thousands
 * of them are one object for the collector.
 *
 * <p>A read that races with a write returns garbage but never throws: the reader must validate it
 * with the array's owner.
 */
final class PackedRow {
  private static final VarHandle INT =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.nativeOrder());

  private static final int VALUE_LENGTH_AT = Integer.BYTES;

  /** Where the key begins in a row. */
  static final int KEY_AT = VALUE_LENGTH_AT + Integer.BYTES;

  private static final int NOTHING_STORED = -1;

  private static final int CACHE_LINE_BYTES = 64;
  private static final int ROW_BYTES_USUAL = 3 * CACHE_LINE_BYTES;

  private PackedRow() {}

  /** The packed size of the row. */
  static int bytes(Bytes key, Optional<Bytes> value) {
    return KEY_AT + key.length() + (value.isPresent() ? value.get().length() : 0);
  }

  /** Writes the row at {@code at}; without a value it says that nothing is stored. */
  static void write(byte[] array, int at, Bytes key, Optional<Bytes> value) {
    int length = value.isPresent() ? value.get().length() : NOTHING_STORED;
    INT.set(array, at, key.length());
    INT.set(array, at + VALUE_LENGTH_AT, length);
    System.arraycopy(key.unsafeArray(), 0, array, at + KEY_AT, key.length());
    if (length > 0) {
      System.arraycopy(value.get().unsafeArray(), 0, array, at + KEY_AT + key.length(), length);
    }
  }

  /** Whether the row at {@code at} is the one under {@code key}. */
  static boolean isUnder(byte[] array, int at, Bytes key) {
    int from = at + KEY_AT;
    int length = key.length();
    return (int) INT.get(array, at) == length
        && length <= array.length - from
        && Arrays.equals(array, from, from + length, key.unsafeArray(), 0, length);
  }

  /** The key of the row at {@code at}, which nobody may be writing. */
  static Bytes key(byte[] array, int at) {
    int from = at + KEY_AT;
    return Bytes.wrap(Arrays.copyOfRange(array, from, from + (int) INT.get(array, at)));
  }

  /** How the key of the row at {@code at} compares with {@code key}. */
  static int compareKey(byte[] array, int at, Bytes key) {
    int from = at + KEY_AT;
    return Arrays.compareUnsigned(
        array, from, from + keyLength(array, at), key.unsafeArray(), 0, key.length());
  }

  static int keyLength(byte[] array, int at) {
    return (int) INT.get(array, at);
  }

  /** Where the row at {@code at} ends, which nobody may be writing. */
  static int end(byte[] array, int at) {
    int valueLength = (int) INT.get(array, at + VALUE_LENGTH_AT);
    return at + KEY_AT + keyLength(array, at) + Math.max(0, valueLength);
  }

  /** The value of the row at {@code at}, which is under {@code key}. */
  static Optional<Bytes> value(byte[] array, int at, Bytes key) {
    int length = (int) INT.get(array, at + VALUE_LENGTH_AT);
    int from = at + KEY_AT + key.length();
    return length < 0 || length > array.length - from
        ? Optional.empty()
        : Optional.of(Bytes.wrap(Arrays.copyOfRange(array, from, from + length)));
  }

  /**
   * Reads a little of each of the first cache lines behind {@code at}, the usual length of a row.
   *
   * @return something that depends on what was read
   */
  static int touch(byte[] array, int at) {
    int sum = 0;
    int end = Math.min(at + ROW_BYTES_USUAL, array.length);
    for (int i = at; i < end; i += CACHE_LINE_BYTES) {
      sum += array[i];
    }
    return sum;
  }
}
