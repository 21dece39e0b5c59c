package io.raftwood.kv.redis;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.Optional;

/** The ID of a stream's entry. Both parts are unsigned. */
public record StreamId(long millis, long sequence) implements Comparable<StreamId> {
  /** Before all entries; none has it. */
  public static final StreamId MIN = new StreamId(0, 0);

  /** The last one that an entry can have. */
  public static final StreamId MAX = new StreamId(-1, -1);

  private static final int TEXT_BYTES_MAX = 127;

  /** Reads {@code millis-sequence}, or {@code millis} alone; empty if it is neither. */
  public static Optional<StreamId> parse(Bytes text, long missingSequence) {
    if (text.length() > TEXT_BYTES_MAX) {
      return Optional.empty();
    }
    String whole = text.toUtf8();
    int dash = whole.indexOf('-');
    try {
      // Java also accepts non-ASCII digits; the length check rejects them.
      return Optional.of(
              new StreamId(
                  Long.parseUnsignedLong(dash < 0 ? whole : whole.substring(0, dash)),
                  dash < 0 ? missingSequence : Long.parseUnsignedLong(whole.substring(dash + 1))))
          .filter(id -> whole.length() == text.length());
    } catch (NumberFormatException e) {
      return Optional.empty();
    }
  }

  /** Reads what {@link #bytes} has. */
  public static StreamId read(ByteReader reader) {
    return new StreamId(reader.u64(), reader.u64());
  }

  /** 16 bytes that sort as IDs do. */
  public Bytes bytes() {
    return new ByteWriter(2 * Long.BYTES).u64(millis).u64(sequence).toBytes();
  }

  /** The next ID, unless this is the last. */
  public Optional<StreamId> next() {
    return equals(MAX)
        ? Optional.empty()
        : Optional.of(new StreamId(sequence == -1 ? millis + 1 : millis, sequence + 1));
  }

  /** The ID before this one, unless it is the first. */
  public Optional<StreamId> previous() {
    return equals(MIN)
        ? Optional.empty()
        : Optional.of(new StreamId(sequence == 0 ? millis - 1 : millis, sequence - 1));
  }

  public boolean isBefore(StreamId other) {
    return compareTo(other) < 0;
  }

  public StreamId max(StreamId other) {
    return isBefore(other) ? other : this;
  }

  public StreamId min(StreamId other) {
    return isBefore(other) ? this : other;
  }

  @Override
  public int compareTo(StreamId other) {
    int order = Long.compareUnsigned(millis, other.millis);
    return order != 0 ? order : Long.compareUnsigned(sequence, other.sequence);
  }

  /** The form {@code millis-sequence}. */
  @Override
  public String toString() {
    return Long.toUnsignedString(millis) + "-" + Long.toUnsignedString(sequence);
  }
}
