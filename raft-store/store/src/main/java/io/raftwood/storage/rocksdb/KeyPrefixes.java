package io.raftwood.storage.rocksdb;

import java.util.Arrays;

/**
 * Abbreviated keys: short numbers that sort nearly as the keys do. Keys with the same first byte
 * often have much more in common, such as a prefix that an application gives to all of them: that
 * is left out. Not thread-safe.
 */
final class KeyPrefixes {
  /** Bits of a number: the first byte, and what fits of the bytes that differ. */
  static final int BITS = Byte.SIZE + 28;

  private static final int FIRST_BYTES = 1 << Byte.SIZE;

  /** By first byte: one of its keys, and how much of that all others have in common with it. */
  private final byte[][] arrays = new byte[FIRST_BYTES][];

  private final int[] starts = new int[FIRST_BYTES];
  private final int[] common = new int[FIRST_BYTES];

  /** Takes the key of the {@link PackedRow} at {@code at} into account. */
  void see(byte[] array, int at) {
    int length = PackedRow.keyLength(array, at);
    if (length == 0) {
      return;
    }
    int start = at + PackedRow.KEY_AT;
    int first = array[start] & 0xff;
    if (arrays[first] == null) {
      arrays[first] = array;
      starts[first] = start;
      common[first] = length;
      return;
    }
    int most = Math.min(common[first], length);
    int other = starts[first];
    int mismatch = Arrays.mismatch(array, start, start + most, arrays[first], other, other + most);
    common[first] = mismatch < 0 ? most : mismatch;
  }

  /** The number of a key that was {@link #see seen}. */
  long of(byte[] array, int at) {
    int length = PackedRow.keyLength(array, at);
    if (length == 0) {
      return 0;
    }
    int start = at + PackedRow.KEY_AT;
    int first = array[start] & 0xff;
    long next = 0;
    for (int i = common[first]; i < common[first] + Integer.BYTES; i++) {
      next = next << Byte.SIZE | (i < length ? array[start + i] & 0xff : 0);
    }
    return (long) first << BITS - Byte.SIZE | next >>> Integer.SIZE - (BITS - Byte.SIZE);
  }
}
