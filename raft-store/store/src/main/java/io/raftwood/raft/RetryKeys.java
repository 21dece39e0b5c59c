package io.raftwood.raft;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import java.util.BitSet;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** The writers of this process, which lend their {@link RetryKey}s to commands. Thread-safe. */
public final class RetryKeys {
  /** Bounds the results that a group keeps for this process; further commands get no key. */
  static final int WRITERS_MAX = 16_384;

  private final UUID process = UUID.randomUUID();
  private final BitSet busy = new BitSet();
  private long sequence;

  private record Turn(int writer, long sequence) {}

  /**
   * Calls {@code send} with a new key, whose writer is busy until the returned future completes.
   * There is no key while all writers are busy.
   */
  public <T> CompletableFuture<T> lend(Function<Optional<Bytes>, CompletableFuture<T>> send) {
    Optional<Turn> turn = begin();
    if (turn.isEmpty()) {
      return send.apply(Optional.empty());
    }
    return send.apply(Optional.of(key(turn.get()).encode()))
        .whenComplete((done, failure) -> end(turn.get()));
  }

  /** The lowest free writer, so that few of them have a stored result. */
  private synchronized Optional<Turn> begin() {
    int writer = busy.nextClearBit(0);
    if (writer == WRITERS_MAX) {
      return Optional.empty();
    }
    busy.set(writer);
    sequence++;
    return Optional.of(new Turn(writer, sequence));
  }

  private synchronized void end(Turn turn) {
    busy.clear(turn.writer());
  }

  private RetryKey key(Turn turn) {
    Bytes writer =
        new ByteWriter(RetryKey.WRITER_BYTES)
            .u64(process.getMostSignificantBits())
            .u64(process.getLeastSignificantBits())
            .u16(turn.writer())
            .toBytes();
    return new RetryKey(writer, turn.sequence());
  }
}
