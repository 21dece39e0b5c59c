package io.raftwood.storage.rocksdb;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryPlan;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * A node-wide cache of small rows, as RocksDB has them. RocksDB looks for each row in the memtable
 * first, whose list costs a dozen cache misses, and a write reads the row that it replaces. Each
 * row has one of two places, by its hash, and the last one to come keeps it.
 *
 * <p>After RocksDB got rows, the place of each is replaced, whatever is there. A reader keeps what
 * it found only if nothing was written near that place since it looked there, so a reader that was
 * overtaken cannot bring the old row back. In between rows here are older than RocksDB's; {@link
 * CommittedRows} does not ask for them then. Thread-safe.
 */
final class RowCache {
  /** Enough stripes that threads seldom contend. */
  private static final int RINGS = 64;

  /** The cache's heap budget on each node. */
  static final int BYTES_MAX = Math.toIntExact(MemoryPlan.ROW_CACHE.bytes());

  private final RowRing[] rings =
      Stream.generate(() -> new RowRing(BYTES_MAX / RINGS)).limit(RINGS).toArray(RowRing[]::new);

  private final AtomicLong owners = new AtomicLong();

  /** Written so that the compiler does not leave out reads that only {@link #prefetch} wants. */
  private int unusedSum;

  /** Reads the row from the store itself. */
  @FunctionalInterface
  interface Source<E extends Exception> {
    /** What is stored under {@code key} now. */
    Optional<Bytes> read(Bytes key) throws E;
  }

  /** A number for a tablet that was opened: another generation has other rows. */
  long owner() {
    return owners.incrementAndGet();
  }

  /** The row under {@code key} of {@code owner}, from here or from {@code source}. */
  <E extends Exception> Optional<Bytes> get(long owner, Bytes key, Source<E> source) throws E {
    int hash = key.hashCode();
    return ring(hash).get(place(hash), owner, key, source);
  }

  /** The value under {@code key} of {@code owner}, if it is here. */
  Optional<Bytes> peek(long owner, Bytes key) {
    int hash = key.hashCode();
    return ring(hash).peek(place(hash), owner, key);
  }

  /**
   * Brings the rows that are here into the processor's cache. A lookup waits for memory two or
   * three times, each for what the one before it brought; the same step for many keys is waited for
   * once.
   */
  void prefetch(List<Bytes> keys) {
    int[] hashes = new int[keys.size()];
    Arrays.setAll(hashes, i -> keys.get(i).hashCode());
    int[] starts = new int[hashes.length];
    for (int i = 0; i < hashes.length; i++) {
      starts[i] = ring(hashes[i]).start(place(hashes[i]));
    }
    int sum = 0;
    for (int i = 0; i < hashes.length; i++) {
      sum += ring(hashes[i]).touch(starts[i]);
    }
    unusedSum = sum;
  }

  /** Takes note of a change that {@code owner}'s store has. */
  void changed(long owner, Bytes key, Optional<Bytes> value) {
    int hash = key.hashCode();
    ring(hash).put(place(hash), owner, key, value);
  }

  /** What has been taken of the heap for rows. */
  long bytes() {
    return Stream.of(rings).mapToLong(RowRing::bytes).sum();
  }

  private RowRing ring(int hash) {
    return rings[TinyCaches.rowHash(hash) & RINGS - 1];
  }

  private static int place(int hash) {
    return (TinyCaches.rowHash(hash) >>> Integer.SIZE / 2) % RowRing.PLACES;
  }
}
