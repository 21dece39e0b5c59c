package io.raftwood.raft;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * An idempotency key that a node makes for a client that cannot send one. A writer has one command
 * in flight at a time, so a group keeps only the result of its latest, and ignores late duplicates
 * of earlier ones.
 *
 * @param writer {@link #WRITER_BYTES} that no other process uses
 * @param sequence grows with each command of the writer
 */
public record RetryKey(Bytes writer, long sequence) {

  /** Length of a writer's ID. */
  public static final int WRITER_BYTES = 18;

  /** Largest result that is kept; a duplicate of a command with a larger one gets no result. */
  public static final int RESULT_BYTES_MAX = 64 << 10;

  /** No HTTP header holds a zero byte. */
  private static final Bytes MARK = Bytes.of(0, 'r', 'k', 0);

  private static final int BYTES = MARK.length() + WRITER_BYTES + Long.BYTES;

  /** The retry key that {@code key} is, if it is one. */
  public static Optional<RetryKey> of(Optional<Bytes> key) {
    if (!isOne(key)) {
      return Optional.empty();
    }
    ByteReader reader = new ByteReader(key.get().slice(MARK.length()));
    return Optional.of(new RetryKey(reader.raw(WRITER_BYTES), reader.u64()));
  }

  private static boolean isOne(Optional<Bytes> key) {
    return key.isPresent() && key.get().length() == BYTES && key.get().startsWith(MARK);
  }

  /**
   * Identifies the command with {@code key} in its events; 0 if that is no retry key. A process has
   * one sequence for all its writers, and their IDs begin with its random one.
   */
  public static long origin(Optional<Bytes> key) {
    if (!isOne(key)) {
      return 0;
    }
    ByteBuffer bytes = ByteBuffer.wrap(key.get().unsafeArray());
    return bytes.getLong(MARK.length()) + bytes.getLong(BYTES - Long.BYTES);
  }

  /** As {@link Command#idempotencyKey}. */
  public Bytes encode() {
    return new ByteWriter(BYTES).raw(MARK).raw(writer).u64(sequence).toBytes();
  }
}
