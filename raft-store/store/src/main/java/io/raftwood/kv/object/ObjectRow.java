package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageException;

/**
 * The head of an object, format 1 to 3, specified in {@code docs/internals/formats}.
 *
 * @param number stands before its elements; no other object of the group ever has it
 * @param created the group's revision at the command that made it, where it was first made
 * @param modRevision the group's revision at the last write of the object or an element
 * @param expiryMillis replicated time from which on it counts as absent; 0 = never
 * @param size how many elements it has, expired fields included, from 1; a stream may have none
 * @param tombstones from format 2
 * @param detail type-specific data, in format 3
 */
public record ObjectRow(
    ObjectType type,
    long number,
    long created,
    long modRevision,
    long expiryMillis,
    long size,
    Tombstones tombstones,
    Bytes detail) {
  private static final int FORMAT = 1;
  private static final int WITH_TOMBSTONES = 2;
  private static final int WITH_DETAIL = 3;
  private static final int BYTES = 2 + 5 * Long.BYTES;

  /** Reads a head; {@link StorageException} when it is none of a known format, which is a fault. */
  public static ObjectRow decode(Bytes row) {
    boolean longer = row.length() > BYTES;
    int format = row.length() < BYTES ? 0 : row.at(0);
    if (longer ? format != WITH_TOMBSTONES && format != WITH_DETAIL : format != FORMAT) {
      throw new StorageException("not an object of format 1 to 3: " + row);
    }
    ByteReader reader = new ByteReader(row);
    reader.u8();
    ObjectType type =
        ObjectType.of(reader.u8())
            .orElseThrow(() -> new StorageException("an object of unknown type: " + row));
    try {
      return new ObjectRow(
          type,
          reader.u64(),
          reader.u64(),
          reader.u64(),
          reader.u64(),
          reader.u64(),
          longer ? Tombstones.read(reader) : Tombstones.NONE,
          format == WITH_DETAIL ? reader.rest() : Bytes.EMPTY);
    } catch (MalformedBytesException e) {
      throw new StorageException("not an object of format " + format + ": " + row, e);
    }
  }

  Bytes encode() {
    boolean longer = !tombstones.equals(Tombstones.NONE) || !detail.isEmpty();
    int longFormat = detail.isEmpty() ? WITH_TOMBSTONES : WITH_DETAIL;
    ByteWriter writer =
        new ByteWriter(BYTES)
            .u8(longer ? longFormat : FORMAT)
            .u8(type.number())
            .u64(number)
            .u64(created)
            .u64(modRevision)
            .u64(expiryMillis)
            .u64(size);
    if (longer) {
      tombstones.write(writer);
    }
    return writer.raw(detail).toBytes();
  }

  /** Whether the object is unexpired at {@code clockMillis}. */
  boolean liveAt(long clockMillis) {
    long end = endMillis();
    return end == 0 || clockMillis < end;
  }

  /** When it expires, or loses its last field to an expiry; 0 = never. */
  long endMillis() {
    HashDetail hash = HashDetail.of(this);
    return hash.expiring() == size ? expiryOr(hash.latest()) : expiryMillis;
  }

  /** When the purge has to visit it; 0 = never. */
  long dueMillis() {
    return expiryOr(HashDetail.of(this).earliest());
  }

  /** The sooner one of two times, where 0 is never. */
  private long expiryOr(long other) {
    return expiryMillis == 0 || other != 0 && other < expiryMillis ? other : expiryMillis;
  }

  ObjectRow plus(long elements) {
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, size + elements, tombstones, detail);
  }

  ObjectRow written(long revision) {
    return new ObjectRow(type, number, created, revision, expiryMillis, size, tombstones, detail);
  }

  ObjectRow until(long expiry) {
    return new ObjectRow(type, number, created, modRevision, expiry, size, tombstones, detail);
  }

  ObjectRow with(Tombstones next) {
    return new ObjectRow(type, number, created, modRevision, expiryMillis, size, next, detail);
  }

  ObjectRow renumbered(long next) {
    // The bands of a sorted set describe its tombstones.
    Bytes kept =
        switch (type) {
          case HASH -> detail;
          case SET, SORTED_SET, LIST, STREAM -> Bytes.EMPTY;
        };
    return new ObjectRow(
        type, next, created, modRevision, expiryMillis, size, Tombstones.NONE, kept);
  }

  ObjectRow withDetail(Bytes next) {
    return new ObjectRow(type, number, created, modRevision, expiryMillis, size, tombstones, next);
  }

  /** A list or stream whose elements begin at {@code floor}. */
  ObjectRow reshaped(long elements, Bytes floor, Bytes nextDetail) {
    Tombstones from = new Tombstones(0, floor, Bytes.EMPTY);
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, elements, from, nextDetail);
  }

  /** The rows of a list's or stream's elements. None that was removed lies at a list's ends. */
  KeyRange sequence() {
    Bytes floor = tombstones.floor();
    Bytes from = ObjectKeys.row(number, ObjectKeys.ELEMENTS, floor);
    return switch (type) {
      case LIST -> KeyRange.of(from, ObjectKeys.position(number, firstPosition() + size));
      case STREAM -> KeyRange.of(from, ObjectKeys.order(number, ObjectKeys.ELEMENTS + 1));
      case HASH, SET, SORTED_SET -> throw new IllegalStateException(type + " is no sequence");
    };
  }

  /** All its rows but the head. */
  public KeyRange rows() {
    KeyRange all = ObjectKeys.rows(number);
    return switch (type) {
      case LIST -> sequence();
      case STREAM -> new KeyRange(sequence().from(), all.to());
      case HASH, SET, SORTED_SET -> all;
    };
  }

  /** Where a list begins. */
  long firstPosition() {
    return new ByteReader(tombstones.floor()).u64();
  }
}
