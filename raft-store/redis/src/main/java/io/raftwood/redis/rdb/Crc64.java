package io.raftwood.redis.rdb;

import java.util.stream.LongStream;

/** The checksum of RDB: a reflected CRC-64 with Jones' polynomial, which starts at 0. */
final class Crc64 {
  private static final long POLYNOMIAL = Long.reverse(0xad93d23594c935a9L);
  private static final long[] TABLE = LongStream.range(0, 256).map(Crc64::remainder).toArray();

  private Crc64() {}

  private static long remainder(long value) {
    long rest = value;
    for (int bit = 0; bit < Byte.SIZE; bit++) {
      rest = rest >>> 1 ^ (rest & 1) * POLYNOMIAL;
    }
    return rest;
  }

  static long update(long checksum, byte[] bytes, int from, int to) {
    long next = checksum;
    for (int at = from; at < to; at++) {
      next = TABLE[(int) (next ^ bytes[at]) & 0xff] ^ next >>> Byte.SIZE;
    }
    return next;
  }
}
