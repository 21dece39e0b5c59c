package io.raftwood.kv.machine;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.ObjectType;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The head of an object, format 1 or 2, byte by byte in {@code docs/formats.md}.
 *
 * @param number stands before its elements; no other object of the group ever has it
 * @param created the group's revision at the command that made it, where it was first made
 * @param modRevision the group's revision at the last write of the object or an element
 * @param expiryMillis replicated time from which on it counts as absent; 0 = never
 * @param size how many elements it has, from 1
 * @param tombstones in format 2 only
 */
record ObjectRow(
    ObjectType type,
    long number,
    long created,
    long modRevision,
    long expiryMillis,
    long size,
    Tombstones tombstones) {
  private static final int FORMAT = 1;
  private static final int WITH_TOMBSTONES = 2;
  private static final int BYTES = 2 + 5 * Long.BYTES;

  /** The object called {@code name}, expired or not. */
  static Optional<ObjectRow> find(StorageView view, Bytes name) {
    return view.get(ObjectKeys.head(name)).map(ObjectRow::decode);
  }

  /** Reads a head; {@link StorageException} when it is none of a known format, which is a fault. */
  static ObjectRow decode(Bytes row) {
    boolean longer = row.length() > BYTES;
    if (row.length() < BYTES || row.at(0) != (longer ? WITH_TOMBSTONES : FORMAT)) {
      throw new StorageException("not an object of format 1 or 2: " + row);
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
          longer ? Tombstones.read(reader) : Tombstones.NONE);
    } catch (MalformedBytesException e) {
      throw new StorageException("not an object of format 2: " + row, e);
    }
  }

  Bytes encode() {
    boolean longer = !tombstones.equals(Tombstones.NONE);
    ByteWriter writer =
        new ByteWriter(BYTES)
            .u8(longer ? WITH_TOMBSTONES : FORMAT)
            .u8(type.number())
            .u64(number)
            .u64(created)
            .u64(modRevision)
            .u64(expiryMillis)
            .u64(size);
    if (longer) {
      tombstones.write(writer);
    }
    return writer.toBytes();
  }

  /** Whether the object exists for one who reads at {@code clockMillis}. */
  boolean liveAt(long clockMillis) {
    return expiryMillis == 0 || clockMillis < expiryMillis;
  }

  ObjectRow plus(long elements) {
    return new ObjectRow(
        type, number, created, modRevision, expiryMillis, size + elements, tombstones);
  }

  ObjectRow written(long revision) {
    return new ObjectRow(type, number, created, revision, expiryMillis, size, tombstones);
  }

  ObjectRow until(long expiry) {
    return new ObjectRow(type, number, created, modRevision, expiry, size, tombstones);
  }

  ObjectRow with(Tombstones next) {
    return new ObjectRow(type, number, created, modRevision, expiryMillis, size, next);
  }

  ObjectRow renumbered(long next) {
    return new ObjectRow(type, next, created, modRevision, expiryMillis, size, Tombstones.NONE);
  }
}
