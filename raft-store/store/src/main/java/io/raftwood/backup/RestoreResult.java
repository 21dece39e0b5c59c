package io.raftwood.backup;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The result of a {@link RestoreCommand}.
 *
 * @param status how it ended
 * @param written items that were written
 * @param kept items skipped because the stored data is at least as new
 * @param expired items that had expired
 * @param refused items whose table is of another kind
 * @param replaced those of {@code written} that took the place of a live record or key
 * @param unstored each named once; empty in a restore, and at earlier feature levels
 */
public record RestoreResult(
    Status status,
    long written,
    long kept,
    long expired,
    long refused,
    long replaced,
    List<Unstored> unstored) {
  private static final int FORMAT = 1;
  private static final int WITH_REPLACED = 2;
  private static final int WITH_UNSTORED = 3;

  public RestoreResult {
    unstored = List.copyOf(unstored);
  }

  /** A result that names nothing. */
  public RestoreResult(
      Status status, long written, long kept, long expired, long refused, long replaced) {
    this(status, written, kept, expired, refused, replaced, List.of());
  }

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
        replaced + other.replaced,
        Stream.concat(unstored.stream(), other.unstored.stream()).distinct().toList());
  }

  public Bytes encode() {
    int plain = replaced == 0 ? FORMAT : WITH_REPLACED;
    ByteWriter writer =
        new ByteWriter(24)
            .u8(unstored.isEmpty() ? plain : WITH_UNSTORED)
            .u8(status.ordinal() + 1)
            .varint(written)
            .varint(kept)
            .varint(expired)
            .varint(refused);
    if (replaced > 0 || !unstored.isEmpty()) {
      writer.varint(replaced);
    }
    unstored.forEach(one -> one.write(writer));
    return writer.toBytes();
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
    if (format < FORMAT || format > WITH_UNSTORED || tag < 1 || tag > Status.values().length) {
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
            format == FORMAT ? 0 : reader.count(max),
            format == WITH_UNSTORED ? unstored(reader) : List.of());
    reader.expectEnd();
    return result;
  }

  private static List<Unstored> unstored(ByteReader reader) {
    List<Unstored> all = new ArrayList<>();
    do {
      all.add(Unstored.read(reader));
    } while (reader.remaining() > 0);
    return all;
  }
}
