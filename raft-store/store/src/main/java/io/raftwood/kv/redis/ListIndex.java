package io.raftwood.kv.redis;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;

/** The index of a list's element as an {@link ElementItem} has it, from 0 at the left end. */
public final class ListIndex {
  /** The highest one. */
  public static final long MAX = 1L << 62;

  private ListIndex() {}

  public static Bytes of(long index) {
    return new ByteWriter(Long.BYTES).u64(index).toBytes();
  }

  /** The index in {@code bytes}, which are eight. */
  public static long index(Bytes bytes) {
    return new ByteReader(bytes).u64();
  }

  /** Whether {@code bytes} are an index. */
  public static boolean isOne(Bytes bytes) {
    return bytes.length() == Long.BYTES && index(bytes) >= 0 && index(bytes) <= MAX;
  }
}
