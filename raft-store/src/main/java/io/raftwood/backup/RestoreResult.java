package io.raftwood.backup;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;

/**
 * The result of a {@link RestoreCommand}.
 *
 * @param status how it ended
 * @param written items that were written
 * @param kept items skipped because the stored data is at least as new
 * @param expired items that had expired
 * @param refused items whose table is of another kind
 */
public record RestoreResult(Status status, long written, long kept, long expired, long refused) {
  private static final int FORMAT = 1;

  /** How a command ended. */
  public enum Status {
    DONE,
    /** The group holds something, or another restore is in progress in it; nothing changed. */
    NOT_EMPTY,
    /** No such restore is in progress in the group; nothing changed. */
    NOT_UNDER_WAY
  }

  /** A result with all counts zero. */
  public static RestoreResult of(Status status) {
    return new RestoreResult(status, 0, 0, 0, 0);
  }

  /** The sum of both; the first status other than {@code DONE} wins. */
  public RestoreResult plus(RestoreResult other) {
    return new RestoreResult(
        status == Status.DONE ? other.status : status,
        written + other.written,
        kept + other.kept,
        expired + other.expired,
        refused + other.refused);
  }

  public Bytes encode() {
    return new ByteWriter(24)
        .u8(FORMAT)
        .u8(status.ordinal() + 1)
        .varint(written)
        .varint(kept)
        .varint(expired)
        .varint(refused)
        .toBytes();
  }

  /**
   * Reads a result.
   *
   * @throws MalformedBytesException when the bytes are invalid; nothing else is thrown
   */
  public static RestoreResult decode(Bytes bytes) {
    ByteReader reader = new ByteReader(bytes);
    int format = reader.u8();
    int tag = reader.u8();
    if (format != FORMAT || tag < 1 || tag > Status.values().length) {
      throw new MalformedBytesException("restore result of format " + format + ", tag " + tag);
    }
    int max = Integer.MAX_VALUE;
    RestoreResult result =
        new RestoreResult(
            Status.values()[tag - 1],
            reader.count(max),
            reader.count(max),
            reader.count(max),
            reader.count(max));
    reader.expectEnd();
    return result;
  }
}
