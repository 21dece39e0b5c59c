package io.raftwood.raft.queue;

import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The entries that were proposed and have no outcome yet, and the pauses that wait for there to be
 * none. Thread-safe, but only the thread that packs entries adds them.
 */
final class EntriesInFlight {
  private final Set<Batch> batches = ConcurrentHashMap.newKeySet();
  private final AtomicInteger entries = new AtomicInteger();
  private final AtomicInteger commands = new AtomicInteger();
  private final AtomicInteger pauses = new AtomicInteger();
  private final Queue<CompletableFuture<Void>> awaitingEmpty = new ConcurrentLinkedQueue<>();

  void add(Batch batch) {
    entries.incrementAndGet();
    commands.addAndGet(batch.size());
    batches.add(batch);
  }

  /** {@code batch} has its outcome. It counts among the {@link #entries} until {@link #vacate}. */
  void remove(Batch batch) {
    batches.remove(batch);
    commands.addAndGet(-batch.size());
  }

  /** Gives the place of a removed batch to the next one. */
  void vacate() {
    entries.decrementAndGet();
  }

  int entries() {
    return entries.get();
  }

  int commands() {
    return commands.get();
  }

  /** How long the apply of all will probably take. */
  long expectedNanos() {
    long nanos = 0;
    for (Batch batch : batches) {
      nanos += batch.expectedNanos();
    }
    return nanos;
  }

  boolean isApplying() {
    return batches.stream().anyMatch(Batch::isApplying);
  }

  /** Fails the commands whose deadline has passed. */
  void expire() {
    batches.forEach(Batch::expire);
  }

  /** Begins a pause; {@link #announceIfEmpty} completes the future. */
  CompletableFuture<Void> pause() {
    CompletableFuture<Void> empty = new CompletableFuture<>();
    pauses.incrementAndGet();
    awaitingEmpty.add(empty);
    return empty;
  }

  void resume() {
    pauses.decrementAndGet();
  }

  boolean isPaused() {
    return pauses.get() > 0;
  }

  /** For the thread that packs: since nobody else sends, an empty flight then stays empty. */
  void announceIfEmpty() {
    if (isPaused() && entries() == 0) {
      CompletableFuture<Void> waiter;
      while ((waiter = awaitingEmpty.poll()) != null) {
        waiter.complete(null);
      }
    }
  }
}
