package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;

/**
 * The row of a hash's field, format 1 or 2, specified in {@code docs/internals/formats}. The rows
 * of other elements read like format 1. Pure functions.
 */
final class FieldRow {
  private static final int PLAIN = 1;
  private static final int EXTENDED = 2;

  private FieldRow() {}

  static Bytes encode(long serial, long expiryMillis, Bytes value) {
    if (serial == 0 && expiryMillis == 0) {
      return new ByteWriter(1 + value.length()).u8(PLAIN).raw(value).toBytes();
    }
    return new ByteWriter(1 + varintBytes(serial) + varintBytes(expiryMillis) + value.length())
        .u8(EXTENDED)
        .varint(serial)
        .varint(expiryMillis)
        .raw(value)
        .toBytes();
  }

  /** A writer of the exact size does not copy the value a second time. */
  private static int varintBytes(long number) {
    return 1 + (Long.SIZE - 1 - Long.numberOfLeadingZeros(number | 1)) / 7;
  }

  /** The field's number in the order of insertion, from 1; 0 = it has none. */
  static long serial(Bytes row) {
    return isExtended(row) ? new ByteReader(row).skip(1).varint() : 0;
  }

  /** The replicated time from which on the field counts as absent; 0 = never. */
  static long expiryMillis(Bytes row) {
    return isExtended(row) ? afterSerial(row).varint() : 0;
  }

  static Bytes value(Bytes row) {
    if (!isExtended(row)) {
      return row.isEmpty() ? Bytes.EMPTY : row.slice(1);
    }
    ByteReader reader = afterSerial(row);
    reader.varint();
    return reader.rest();
  }

  static int valueLength(Bytes row) {
    if (!isExtended(row)) {
      return Math.max(0, row.length() - 1);
    }
    ByteReader reader = afterSerial(row);
    reader.varint();
    return reader.remaining();
  }

  private static boolean isExtended(Bytes row) {
    return !row.isEmpty() && row.at(0) == EXTENDED;
  }

  private static ByteReader afterSerial(Bytes row) {
    ByteReader reader = new ByteReader(row).skip(1);
    reader.varint();
    return reader;
  }
}
