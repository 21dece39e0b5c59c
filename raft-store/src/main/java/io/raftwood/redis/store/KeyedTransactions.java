package io.raftwood.redis.store;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.RoutingKey;
import io.raftwood.raft.transaction.Transaction;
import java.util.BitSet;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;

/**
 * Gives each transaction a {@link RetryKey}, so that it is sent again if its leader dies. Job
 * libraries take an error there for final, and drop the job. Plain commands get none: they would
 * write twice as many rows. Thread-safe.
 */
public final class KeyedTransactions implements GroupClient {
  /** Bounds the results that a group keeps for this process; further transactions get no key. */
  static final int WRITERS_MAX = 4096;

  private final GroupClient client;
  private final IntSupplier level;
  private final UUID process = UUID.randomUUID();
  private final BitSet busy = new BitSet();
  private long sequence;

  /**
   * Sends through {@code client}.
   *
   * @param level the cluster's feature level
   */
  public KeyedTransactions(GroupClient client, IntSupplier level) {
    this.client = client;
    this.level = level;
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      int slot, int family, Bytes command, RequestOptions options) {
    return write(rule -> slot, family, command, options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    boolean wanted =
        family == Transaction.FAMILY
            && options.idempotencyKey().isEmpty()
            && level.getAsInt() >= RetryKey.LEVEL;
    Optional<Turn> turn = wanted ? begin() : Optional.empty();
    if (turn.isEmpty()) {
      return client.write(key, family, command, options);
    }
    RequestOptions keyed =
        new RequestOptions(
            options.consistency(),
            options.staleFallback(),
            options.deadline(),
            Optional.of(key(turn.get()).encode()),
            options.executor(),
            options.bundle(),
            options.plannedAt());
    return client
        .write(key, family, command, keyed)
        .whenComplete((done, failure) -> end(turn.get()));
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(int slot, Query query, RequestOptions options) {
    return read(rule -> slot, query, options);
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return client.read(key, query, options);
  }

  private record Turn(int writer, long sequence) {}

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
