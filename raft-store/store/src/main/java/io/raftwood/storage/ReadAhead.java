package io.raftwood.storage;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Brings the rows that apply is about to read into the caches, with many reads of the disk in
 * flight. Nothing is done until apply misses the caches of a slow disk. It then waits for the
 * probes, so they see a tablet that does not change. For the thread that fills and commits batches.
 */
public final class ReadAhead {
  /** Few enough that their blocks stay cached until apply gets there. The next miss runs more. */
  static final int PROBES_PER_MISS = 512;

  private final StorageView tablet;
  private final DiskReads disk;
  private final Deque<Iterator<Probe>> expected = new ArrayDeque<>();

  /** What the running step of a command reads; it goes first, and ends with that step. */
  private final Deque<Iterator<Probe>> ofStep = new ArrayDeque<>();

  private long knownReads;
  private long waitedNanos;

  /** Reads that depend on each other. May run twice and on any thread; a failure is ignored. */
  @FunctionalInterface
  public interface Probe {
    /** Returns the probes that may follow, side by side. Apply's thread draws them one by one. */
    Stream<Probe> read(StorageView committed);
  }

  public ReadAhead(StorageView tablet, DiskReads disk) {
    this.tablet = tablet;
    this.disk = disk;
  }

  /** Says what apply reads next, before all that was expected so far. */
  public void expect(Probe probe) {
    expected.push(List.of(probe).iterator());
    knownReads = DiskReads.ofThread();
  }

  /** Runs {@code step}, which reads what {@code probe} does. Steps do not nest. */
  public <T> T during(Probe probe, Supplier<T> step) {
    ofStep.push(List.of(probe).iterator());
    knownReads = DiskReads.ofThread();
    try {
      return step.get();
    } finally {
      ofStep.clear();
    }
  }

  public void clear() {
    expected.clear();
  }

  /** The tablet's row under {@code key}. */
  public Optional<Bytes> get(Bytes key) {
    if (expected.isEmpty() && ofStep.isEmpty() || !disk.isSlow()) {
      return tablet.get(key);
    }
    noticeMisses();
    try {
      return DiskReads.limited(0, () -> tablet.get(key));
    } catch (CacheMissException e) {
      long began = System.nanoTime();
      runProbes();
      waitedNanos += System.nanoTime() - began;
      Optional<Bytes> row = tablet.get(key);
      knownReads = DiskReads.ofThread();
      return row;
    }
  }

  /** A cursor cannot try the caches first, so its miss shows only before the next read. */
  public void noticeMisses() {
    if (disk.isSlow() && knownReads != DiskReads.ofThread()) {
      runProbes();
      knownReads = DiskReads.ofThread();
    }
  }

  /** How long apply has waited for probes since the last call; for estimates of cost only. */
  public long drainWaitedNanos() {
    long nanos = waitedNanos;
    waitedNanos = 0;
    return nanos;
  }

  private void runProbes() {
    runProbes(expected, runProbes(ofStep, PROBES_PER_MISS));
  }

  /** Returns how many of {@code limit} are left. */
  private int runProbes(Deque<Iterator<Probe>> probes, int limit) {
    Deque<CompletableFuture<Stream<Probe>>> cold = new ArrayDeque<>();
    int left = limit;
    while (left > 0 && hasNext(probes)) {
      for (; left > 0 && hasNext(probes); left--) {
        Probe probe = probes.element().next();
        try {
          probes.push(DiskReads.limited(0, () -> run(probe)).iterator());
        } catch (CacheMissException e) {
          cold.push(start(probe));
        }
      }
      while (!cold.isEmpty()) {
        probes.push(cold.pop().join().iterator());
      }
    }
    return left;
  }

  private static boolean hasNext(Deque<Iterator<Probe>> probes) {
    while (!probes.isEmpty() && !probes.element().hasNext()) {
      probes.pop();
    }
    return !probes.isEmpty();
  }

  private CompletableFuture<Stream<Probe>> start(Probe probe) {
    try {
      // Limited work has its cursors closed, wherever it is cut short.
      return CompletableFuture.supplyAsync(
              () -> DiskReads.limited(Integer.MAX_VALUE, () -> run(probe)),
              task -> disk.execute(DiskReads.Lane.AHEAD, task))
          .exceptionally(failure -> Stream.empty());
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(Stream.empty());
    }
  }

  private Stream<Probe> run(Probe probe) {
    try {
      // Waiting for memory could be waiting for apply.
      return MemoryMeter.withoutGrant().run(() -> probe.read(tablet));
    } catch (CacheMissException e) {
      throw e;
    } catch (RuntimeException e) {
      // What is wrong with a command or the disk shows when apply gets there.
      return Stream.empty();
    }
  }
}
