package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeSink;
import io.raftwood.change.ChangeTarget;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageException;
import java.util.Arrays;

/**
 * A record as it is stored, format 1, specified in {@code docs/internals/formats}. Fields are read
 * in place: an overwrite needs the version, not a copy of its value.
 *
 * @param encoded the row's value; without the record's value if it is made {@link #ofSummary}
 * @param valueLength how long the record's value is
 */
public record RecordRow(Bytes encoded, int valueLength) {
  /** The format that is written, and the only one that is read. */
  static final int FORMAT = 1;

  /** What a {@link #summary} begins with. */
  static final int SUMMARY_FORMAT = 2;

  private static final int VERSION_AT = 1;
  private static final int MOD_REVISION_AT = VERSION_AT + Integer.BYTES;
  private static final int EXPIRY_AT = MOD_REVISION_AT + Long.BYTES;
  private static final int VALUE_AT = EXPIRY_AT + Long.BYTES;

  /**
   * Reads a row's value.
   *
   * @throws StorageException when it is not a row of a known format; a fault
   */
  public RecordRow {
    if (encoded.length() < VALUE_AT || encoded.at(0) != FORMAT) {
      throw new StorageException("not a record row of format " + FORMAT + ": " + encoded);
    }
  }

  /** Reads a row's value, as above. */
  public RecordRow(Bytes encoded) {
    this(encoded, encoded.length() - VALUE_AT);
  }

  /** The row that a {@link #summary} is of, without its value. */
  static RecordRow ofSummary(Bytes summary) {
    if (summary.length() != VALUE_AT + Integer.BYTES) {
      throw new StorageException("not the summary of a record: " + summary);
    }
    return new RecordRow(
        Bytes.of(FORMAT).concat(summary.slice(VERSION_AT, VALUE_AT)),
        new ByteReader(summary.slice(VALUE_AT)).u32());
  }

  /** The record's header, with the value's length in place of the value. */
  Bytes summary() {
    return new ByteWriter(VALUE_AT + Integer.BYTES)
        .u8(SUMMARY_FORMAT)
        .raw(encoded.slice(VERSION_AT, VALUE_AT))
        .u32(valueLength)
        .toBytes();
  }

  /**
   * A row.
   *
   * @param version 1..{@link KvLimits#VERSION_MAX}
   * @param modRevision the group's revision at the last write
   * @param expiryMillis replicated time from which on the record counts as absent; 0 = never
   * @param value the record's value; empty for a set's member; for a sorted set's the score, a
   *     signed 64-bit number, big-endian
   */
  public static RecordRow of(long version, long modRevision, long expiryMillis, Bytes value) {
    return new RecordRow(
        new ByteWriter(VALUE_AT + value.length())
            .u8(FORMAT)
            .u32((int) version)
            .u64(modRevision)
            .u64(expiryMillis)
            .raw(value)
            .toBytes());
  }

  /** A copy with a new header, whose value has {@code part} at {@code offset}; zeros fill a gap. */
  public RecordRow with(long version, long modRevision, int offset, Bytes part) {
    int length = VALUE_AT + Math.max(valueLength, offset + part.length());
    byte[] next = Arrays.copyOf(encoded.unsafeArray(), length);
    System.arraycopy(header(version, modRevision).unsafeArray(), 0, next, 0, VALUE_AT);
    System.arraycopy(part.unsafeArray(), 0, next, VALUE_AT + offset, part.length());
    return new RecordRow(Bytes.wrap(next));
  }

  /** Like {@link #with}, within the value. It overwrites the row {@code key}, and perhaps this. */
  RecordRow overwrite(
      StorageBatch batch, Bytes key, long version, long modRevision, int offset, Bytes part) {
    Bytes next = batch.overwrite(key, encoded, 0, header(version, modRevision));
    return new RecordRow(batch.overwrite(key, next, VALUE_AT + offset, part));
  }

  private Bytes header(long version, long modRevision) {
    return of(version, modRevision, expiryMillis(), Bytes.EMPTY).encoded;
  }

  public long version() {
    return number(VERSION_AT, MOD_REVISION_AT);
  }

  /** The group's revision at the last write. */
  public long modRevision() {
    return number(MOD_REVISION_AT, EXPIRY_AT);
  }

  /** From when on the record counts as absent; 0 = never. */
  public long expiryMillis() {
    return number(EXPIRY_AT, VALUE_AT);
  }

  /** The record's value: a copy. */
  public Bytes value() {
    return value(0, valueLength);
  }

  /** A copy of the value from {@code from} (inclusive) to {@code to} (exclusive). */
  public Bytes value(int from, int to) {
    if (encoded.length() != VALUE_AT + valueLength) {
      throw new IllegalStateException("the record was read without its value");
    }
    return encoded.slice(VALUE_AT + from, VALUE_AT + to);
  }

  /** Tells {@code changes} that this is written. */
  void report(ChangeSink changes, ChangeTarget what) {
    changes.put(what, version(), expiryMillis(), encoded, VALUE_AT);
  }

  /** Whether the record is unexpired at {@code clockMillis}. */
  public boolean liveAt(long clockMillis) {
    long expiry = expiryMillis();
    return expiry == 0 || clockMillis < expiry;
  }

  /** Whether the record exists for a query. */
  public boolean liveAt(QueryClock clock) {
    return clock.isLive(expiryMillis());
  }

  private long number(int from, int to) {
    long number = 0;
    for (int at = from; at < to; at++) {
      number = number << Byte.SIZE | encoded.at(at);
    }
    return number;
  }
}
