package io.raftwood.redis.rdb;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** The checksum of RDB: a reflected CRC-64 with Jones' polynomial, which starts at 0. */
final class Crc64 {
  private static final long POLYNOMIAL = Long.reverse(0xad93d23594c935a9L);

  /** The remainders of each byte when 0 to 7 zero bytes follow it, for eight bytes at a time. */
  private static final long[] SLICES = slices();

  private static final VarHandle LONG =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

  private Crc64() {}

  private static long[] slices() {
    long[] slices = new long[Long.BYTES << Byte.SIZE];
    for (int at = 0; at < slices.length; at++) {
      slices[at] = remainder(at < 256 ? at : slices[at - 256]);
    }
    return slices;
  }

  private static long remainder(long value) {
    long rest = value;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      rest = rest >>> 1 ^ (rest & 1) * POLYNOMIAL;
    }
    return rest;
  }

  static long update(long checksum, byte[] bytes, int from, int to) {
    long next = checksum;
    int at = from;
    while (at + Long.BYTES <= to) {
      long word = next ^ (long) LONG.get(bytes, at);
      next = 0;
      for (int slice = Long.BYTES - 1; slice >= 0; slice--) {
        next ^= SLICES[slice << Byte.SIZE | (int) word & 0xff];
        word >>>= Byte.SIZE;
      }
      at += Long.BYTES;
    }
    while (at < to) {
      next = SLICES[(int) (next ^ bytes[at++]) & 0xff] ^ next >>> Byte.SIZE;
    }
    return next;
  }
}
