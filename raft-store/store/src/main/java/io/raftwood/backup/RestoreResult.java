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
 * @param replaced those of {@code written} that took the place of a live record or key
 */
public record RestoreResult(
    Status status, long written, long kept, long expired, long refused, long replaced) {
  private static final int FORMAT = 1;
  private static final int WITH_REPLACED = 2;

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
    return new RestoreResult(status, 0, 0, 0, 0, 0);
  }

  /** The sum of both; the first status other than {@code DONE} wins. */
  public RestoreResult plus(RestoreResult other) {
    return new RestoreResult(
        status == Status.DONE ? other.status : status,
        written + other.written,
        kept + other.kept,
        expired + other.expired,
        refused + other.refused,
        replaced + other.replaced);
  }

  public Bytes encode() {
    ByteWriter writer =
        new ByteWriter(24)
            .u8(replaced == 0 ? FORMAT : WITH_REPLACED)
            .u8(status.ordinal() + 1)
            .varint(written)
            .varint(kept)
            .varint(expired)
            .varint(refused);
    return (replaced == 0 ? writer : writer.varint(replaced)).toBytes();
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
    if (format < FORMAT || format > WITH_REPLACED || tag < 1 || tag > Status.values().length) {
      throw new MalformedBytesException("restore result of format " + format + ", tag " + tag);
    }
    int max = Integer.MAX_VALUE;
    RestoreResult result =
        new RestoreResult(
            Status.values()[tag - 1],
            reader.count(max),
            reader.count(max),
            reader.count(max),
            reader.count(max),
            format == WITH_REPLACED ? reader.count(max) : 0);
    reader.expectEnd();
    return result;
  }
}
