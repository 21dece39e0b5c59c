package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageException;

/**
 * The head of an object, format 1 to 4, specified in {@code docs/internals/formats}.
 *
 * @param number stands before its elements; no other object of the group ever has it
 * @param created the group's revision at the command that made it, where it was first made
 * @param modRevision the group's revision at the last write of the object or an element
 * @param expiryMillis replicated time from which on it counts as absent; 0 = never
 * @param size how many elements it has, expired fields included, from 1; a stream may have none
 * @param tombstones from format 2
 * @param detail type-specific data, from format 3
 * @param count in format 4
 */
public record ObjectRow(
    ObjectType type,
    long number,
    long created,
    long modRevision,
    long expiryMillis,
    long size,
    Tombstones tombstones,
    Bytes detail,
    ByteCount count) {
  private static final int FORMAT = 1;
  private static final int WITH_TOMBSTONES = 2;
  private static final int WITH_DETAIL = 3;

  /** Varints make room for the count. Rows are priced by their length, so that stays the same. */
  private static final int WITH_COUNT = 4;

  private static final int BYTES = 2 + 5 * Long.BYTES;

  /** Reads a head; {@link StorageException} when it is none of a known format, which is a fault. */
  public static ObjectRow decode(Bytes row) {
    boolean longer = row.length() > BYTES;
    int format = row.length() < BYTES ? 0 : row.at(0);
    boolean known = longer ? format == WITH_TOMBSTONES || format == WITH_DETAIL : format == FORMAT;
    if (!known && format != WITH_COUNT) {
      throw new StorageException("not an object of format 1 to 4: " + row);
    }
    ByteReader reader = new ByteReader(row);
    reader.u8();
    ObjectType type =
        ObjectType.of(reader.u8())
            .orElseThrow(() -> new StorageException("an object of unknown type: " + row));
    try {
      if (format == WITH_COUNT) {
        return readCounted(type, reader);
      }
      return new ObjectRow(
          type,
          reader.u64(),
          reader.u64(),
          reader.u64(),
          reader.u64(),
          reader.u64(),
          longer ? Tombstones.read(reader) : Tombstones.NONE,
          format == WITH_DETAIL ? reader.rest() : Bytes.EMPTY,
          ByteCount.UNKNOWN);
    } catch (MalformedBytesException e) {
      throw new StorageException("not an object of format " + format + ": " + row, e);
    }
  }

  private static ObjectRow readCounted(ObjectType type, ByteReader reader) {
    int afterPadding = reader.remaining() - (BYTES - 2);
    long number = reader.varint();
    long created = reader.varint();
    long modRevision = reader.varint();
    long expiryMillis = reader.varint();
    long size = reader.varint();
    ByteCount count = ByteCount.read(reader);
    reader.skip(Math.max(0, reader.remaining() - afterPadding));
    Tombstones tombstones = reader.remaining() > 0 ? Tombstones.read(reader) : Tombstones.NONE;
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, size, tombstones, reader.rest(), count);
  }

  Bytes encode() {
    boolean longer = !tombstones.equals(Tombstones.NONE) || !detail.isEmpty();
    ByteWriter writer = new ByteWriter(BYTES);
    if (count.equals(ByteCount.UNKNOWN)) {
      int longFormat = detail.isEmpty() ? WITH_TOMBSTONES : WITH_DETAIL;
      writer.u8(longer ? longFormat : FORMAT).u8(type.number());
      writer.u64(number).u64(created).u64(modRevision).u64(expiryMillis).u64(size);
    } else {
      writer.u8(WITH_COUNT).u8(type.number());
      writer.varint(number).varint(created).varint(modRevision).varint(expiryMillis).varint(size);
      count.write(writer);
      writer.padTo(BYTES);
    }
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
        type,
        number,
        created,
        modRevision,
        expiryMillis,
        size + elements,
        tombstones,
        detail,
        count);
  }

  ObjectRow written(long revision) {
    return new ObjectRow(
        type, number, created, revision, expiryMillis, size, tombstones, detail, count);
  }

  ObjectRow until(long expiry) {
    return new ObjectRow(
        type, number, created, modRevision, expiry, size, tombstones, detail, count);
  }

  ObjectRow with(Tombstones next) {
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, size, next, detail, count);
  }

  ObjectRow with(ByteCount next) {
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, size, tombstones, detail, next);
  }

  /** What it adds to the totals under {@code name}. */
  public Catalogue.Objects figures(Bytes name) {
    return count.measured()
        ? new Catalogue.Objects(1, size, 0, 0, name.length() + count.bytes())
        : new Catalogue.Objects(1, size, 1, size, 0);
  }

  ObjectRow renumbered(long next) {
    // The bands of a sorted set describe its tombstones.
    Bytes kept =
        switch (type) {
          case HASH, BLOOM -> detail;
          case SET, SORTED_SET, LIST, STREAM, JSON -> Bytes.EMPTY;
        };
    return new ObjectRow(
        type, next, created, modRevision, expiryMillis, size, Tombstones.NONE, kept, count);
  }

  ObjectRow withDetail(Bytes next) {
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, size, tombstones, next, count);
  }

  /** A list or stream whose elements begin at {@code floor}. */
  ObjectRow reshaped(long elements, Bytes floor, Bytes nextDetail) {
    Tombstones from = new Tombstones(0, floor, Bytes.EMPTY);
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, elements, from, nextDetail, count);
  }

  /** The rows of a list's or stream's elements. None that was removed lies at a list's ends. */
  KeyRange sequence() {
    Bytes floor = tombstones.floor();
    Bytes from = ObjectKeys.row(number, ObjectKeys.ELEMENTS, floor);
    return switch (type) {
      case LIST -> KeyRange.of(from, ObjectKeys.position(number, firstPosition() + size));
      case STREAM -> KeyRange.of(from, ObjectKeys.order(number, ObjectKeys.ELEMENTS + 1));
      case HASH, SET, SORTED_SET, JSON, BLOOM ->
          throw new IllegalStateException(type + " is no sequence");
    };
  }

  /** The rows of its elements. */
  KeyRange elements() {
    KeyRange all = type.isSequence() ? sequence() : ObjectKeys.elements(number, 0);
    // An empty stream's floor is an ID too, whose row may be waiting for a purge.
    return size == 0 ? KeyRange.of(all.from(), all.from()) : all;
  }

  /** All its rows but the head. */
  public KeyRange rows() {
    KeyRange all = ObjectKeys.rows(number);
    return switch (type) {
      case LIST -> sequence();
      case STREAM -> new KeyRange(sequence().from(), all.to());
      case HASH, SET, SORTED_SET, JSON, BLOOM -> all;
    };
  }

  /** Where a list begins. */
  long firstPosition() {
    return new ByteReader(tombstones.floor()).u64();
  }
}
