package io.raftwood.storage.rocksdb;

import io.raftwood.concurrent.Daemons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;
import org.rocksdb.RocksDBException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the compactions of a store from filling its disk. What a compaction will write is not known
 * beforehand: it may drop all of its input, or copy blobs that are many times as large. So the disk
 * is watched while compactions run. When the free space is nearly spent they are aborted, which
 * deletes their unfinished files, and they are tried again later. They also slow down as the free
 * space shrinks, since they run on while a pause of the JVM keeps this class from measuring.
 */
final class CompactionBrake implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(CompactionBrake.class);
  private static final long MIB = 1 << 20;

  /** Free space reserved for writes until the next check: this, or a part of it if that is less. */
  private static final long MARGIN_BYTES_MAX = 64 * MIB;

  private static final int MARGIN_PART = 4;

  /** Bounds in bytes per second, flushes included. The rate is the free space above the margin. */
  static final long RATE_MAX = 4096 * MIB;

  private static final long RATE_MIN = 8 * MIB;

  /** Hardly any compaction writes faster. */
  private static final long BYTES_PER_MILLI = MIB;

  private static final long LOOK_MILLIS_MIN = 2;
  private static final long RESTING_LOOK_MILLIS_MIN = 10;
  private static final long LOOK_MILLIS_MAX = 1000;
  private static final long RETRY_NANOS_MIN = TimeUnit.SECONDS.toNanos(4);
  private static final long RETRY_NANOS_MAX = TimeUnit.MINUTES.toNanos(1);

  private final LongConsumer rate;
  private final Executor aborts;
  private final Map<Braked, Attempts> watched = new ConcurrentHashMap<>();
  private volatile long freeBytes = Long.MAX_VALUE;
  private final AtomicLong shortages = new AtomicLong();
  private volatile boolean closed;

  /** The free space when no compaction last ran, or the maximum since. */
  private long freeBytesAtRest = Long.MAX_VALUE;

  private boolean settled;
  private long measuredNanos;

  /** The compactions of one database. */
  interface Braked {
    boolean areRunning() throws RocksDBException;

    /** Returns when those that ran have ended. */
    void suspend() throws RocksDBException;

    void resume();
  }

  /** The suspension and retry state of one database's compactions. */
  private static final class Attempts {
    private final String name;
    private boolean suspended;
    private CompletableFuture<Void> aborted = CompletableFuture.completedFuture(null);
    private long suspendedNanos;
    private long pauseNanos;
    private long promisingBytes;

    Attempts(String name) {
      this.name = name;
    }
  }

  /**
   * A brake that watches nothing yet.
   *
   * @param rate is told how many bytes per second the store may write; not after the close
   * @param aborts runs each at once: an abort also waits for jobs that are queued behind the
   *     compactions of other databases, which have to be aborted meanwhile
   */
  CompactionBrake(LongConsumer rate, Executor aborts) {
    this.aborts = aborts;
    this.rate = rate;
  }

  void watch(String name, Braked compactions) {
    watched.put(compactions, new Attempts(name));
  }

  void forget(Braked compactions) {
    watched.remove(compactions);
  }

  /** Looks at {@code meter} on a thread of its own, until it is closed. */
  void start(LongSupplier meter) {
    Daemons.start("compaction-brake", () -> run(meter));
  }

  private void run(LongSupplier meter) {
    while (!closed) {
      long millis = LOOK_MILLIS_MAX;
      try {
        look(meter, System.nanoTime());
        millis = Math.min(millis, (freeBytes - MARGIN_BYTES_MAX) / BYTES_PER_MILLI);
      } catch (RocksDBException | RuntimeException e) {
        LOG.error("compactions cannot be kept within the free disk space", e);
      }
      long least = settled ? RESTING_LOOK_MILLIS_MIN : LOOK_MILLIS_MIN;
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(Math.max(least, millis)));
    }
  }

  /** One check of the free space, at the time {@code now}; for one thread. */
  void look(LongSupplier meter, long now) throws RocksDBException {
    List<Braked> running = new ArrayList<>();
    for (Map.Entry<Braked, Attempts> one : watched.entrySet()) {
      // areRunning() would block on an abort in progress.
      if (one.getValue().aborted.isDone() && one.getKey().areRunning()) {
        running.add(one.getKey());
      }
    }
    boolean resting = running.isEmpty();
    if (resting
        && settled
        && TimeUnit.NANOSECONDS.toMillis(now - measuredNanos) < LOOK_MILLIS_MAX) {
      return; // under a quota, a measurement looks at every file
    }
    freeBytes = meter.getAsLong();
    measuredNanos = now;
    settled = resting;
    freeBytesAtRest = resting ? freeBytes : Math.max(freeBytes, freeBytesAtRest);
    long margin = Math.max(0, Math.min(MARGIN_BYTES_MAX, freeBytesAtRest / MARGIN_PART));
    pace(freeBytes - margin);
    if (freeBytes <= margin) {
      for (Braked compactions : running) {
        suspend(compactions, now);
      }
    } else {
      watched.forEach((compactions, attempts) -> retry(compactions, attempts, now));
    }
  }

  private synchronized void pace(long bytesLeft) {
    if (!closed) {
      rate.accept(Math.max(RATE_MIN, Math.min(RATE_MAX, bytesLeft)));
    }
  }

  private void suspend(Braked compactions, long now) {
    Attempts attempts = watched.get(compactions);
    if (attempts == null) {
      return;
    }
    boolean again = attempts.pauseNanos > 0 && now - attempts.suspendedNanos < 2 * RETRY_NANOS_MAX;
    attempts.suspended = true;
    attempts.suspendedNanos = now;
    attempts.pauseNanos =
        again ? Math.min(RETRY_NANOS_MAX, 2 * attempts.pauseNanos) : RETRY_NANOS_MIN;
    attempts.promisingBytes = (long) (Math.max(0, freeBytesAtRest) * 1.25 + MIB);
    attempts.aborted = CompletableFuture.runAsync(() -> abort(compactions), aborts);
    shortages.incrementAndGet();
    if (!again) {
      LOG.warn(
          "{}: compactions wait for disk space; see docs/operations/runbook.md, Disk full",
          attempts.name);
    }
  }

  private static void abort(Braked compactions) {
    try {
      compactions.suspend();
    } catch (RocksDBException | RuntimeException e) {
      LOG.error("compactions cannot be suspended", e);
    }
  }

  /** Retries even without more free space: after further deletes a compaction writes less. */
  private void retry(Braked compactions, Attempts attempts, long now) {
    if (attempts.suspended
        && attempts.aborted.isDone()
        && (freeBytes >= attempts.promisingBytes
            || now - attempts.suspendedNanos >= attempts.pauseNanos)) {
      attempts.suspended = false;
      compactions.resume();
    }
  }

  long freeBytes() {
    return freeBytes;
  }

  long shortages() {
    return shortages.get();
  }

  @Override
  public synchronized void close() {
    closed = true;
  }
}
