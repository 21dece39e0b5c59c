package io.raftwood.storage;

import io.raftwood.concurrent.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/**
 * A store's reads of its disk: whether they are slow, and the threads that wait for them so that no
 * other has to. RocksDB's reads block, so each one in flight takes a thread. Thread-safe.
 */
public final class DiskReads {
  /** For a store in memory, where every thread reads for itself. */
  public static final DiskReads INLINE = new DiskReads(0);

  /** Most tasks that wait in a lane: more than a node has connections by default. */
  public static final int QUEUED_MAX = 1 << 15;

  /** A faster read, as from the page cache, costs less than handing it to another thread. */
  private static final long SLOW_NANOS = 100_000;

  /** A pause of the process counts for no more than this. */
  private static final long SAMPLE_NANOS_MAX = 50_000_000;

  /** For so long at most the disk is taken for slow without a measurement. */
  private static final long ASSUMPTION_NANOS = 60_000_000_000L;

  /** The estimates of latency and size follow about so many reads. */
  private static final int WINDOW = 256;

  /**
   * What the values in flight in one lane may take. RocksDB unpacks a value outside the heap before
   * it tells its length, so each task is charged the largest that was seen lately.
   */
  private static final int LANE_BYTES = 128 << 20;

  private static final ThreadLocal<Account> ACCOUNT = ThreadLocal.withInitial(Account::new);

  private final int threads;
  private final Map<Lane, Pool> pools = new EnumMap<>(Lane.class);
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final LongAdder inlineQueries = new LongAdder();
  private final AtomicLong meanNanos = new AtomicLong();

  /** The part of the mean latency that no read has shown, and the time that it has left. */
  private final AtomicLong assumedNanos = new AtomicLong();

  private final AtomicLong assumptionLeftNanos = new AtomicLong();
  private final AtomicInteger largestBytes = new AtomicInteger(LANE_BYTES / 16);

  /** Work of one lane never waits behind that of another. */
  public enum Lane {
    /** Queries. */
    SHORT("disk-read", 1),
    /** Queries that have proved to need many reads. */
    LONG("disk-scan", 4),
    /** Reads on behalf of apply and of housekeeping. */
    AHEAD("disk-ahead", 1);

    private final String thread;
    private final int divisor;

    Lane(String thread, int divisor) {
      this.thread = thread;
      this.divisor = divisor;
    }
  }

  /** Observes reads of the disk, for metrics. The reader goes on when it returns. */
  @FunctionalInterface
  public interface Listener {
    /** One lookup or step of a cursor on this thread has read so many blocks or blobs. */
    void read(int reads, long nanos);
  }

  /**
   * The load of a lane.
   *
   * @param total tasks that it has ever accepted
   */
  public record Usage(long total, int active, int queued) {}

  private record Pool(ThreadPoolExecutor threads, Semaphore bytes, LongAdder total) {}

  /** The reads of one thread, in all stores. */
  private static final class Account {
    boolean pooled;

    /** The cursors that the present limited work has open; null outside of it. */
    List<GapCursor> cursors;

    long made;
    long limit = Long.MAX_VALUE;
  }

  /** Starts no thread yet, and idle ones end. With no {@code threads} the disk is never slow. */
  public DiskReads(int threads) {
    this.threads = threads;
    for (Lane lane : Lane.values()) {
      int size = Math.max(1, threads / lane.divisor);
      ThreadPoolExecutor pool =
          Daemons.pool(lane.thread, size, new LinkedBlockingQueue<>(QUEUED_MAX));
      pools.put(lane, new Pool(pool, new Semaphore(LANE_BYTES, true), new LongAdder()));
    }
    assumeSlow();
  }

  /**
   * Runs {@code work}, which ends with {@link CacheMissException} if it needs more than {@code
   * reads} reads of the disk. With 0 it never waits for the disk. Its cursors end with it.
   */
  public static <T> T limited(int reads, Supplier<T> work) {
    Account account = ACCOUNT.get();
    long outer = account.limit;
    account.limit = account.made + reads;
    List<GapCursor> outerCursors = account.cursors;
    account.cursors = new ArrayList<>(0);
    try {
      return work.get();
    } finally {
      account.cursors.forEach(GapCursor::close);
      account.cursors = outerCursors;
      account.limit = outer;
    }
  }

  /**
   * Returns {@code cursor}, which is closed with the present {@linkplain #limited limited work} at
   * the latest. That can end at any read, and a cursor left open would keep its tablet from
   * closing.
   */
  public static GapCursor scoped(GapCursor cursor) {
    List<GapCursor> open = ACCOUNT.get().cursors;
    if (open != null) {
      open.removeIf(GapCursor::isClosed);
      open.add(cursor);
    }
    return cursor;
  }

  /** Whether this thread may only read the caches now. */
  public static boolean isCacheOnly() {
    Account account = ACCOUNT.get();
    return account.made >= account.limit;
  }

  /** Whether this thread belongs to a lane. */
  public static boolean isPoolThread() {
    return ACCOUNT.get().pooled;
  }

  /** How often this thread has read a disk. */
  public static long ofThread() {
    return ACCOUNT.get().made;
  }

  /** Runs {@code work}; while the disk is slow, {@linkplain #limited on the caches alone}. */
  public <T> T withoutWaiting(Supplier<T> work) {
    return isSlow() ? limited(0, work) : work.get();
  }

  /** Like {@link #withoutWaiting}, for a thread that must go on when a fast disk stalls. */
  public <T> T fromCaches(Supplier<T> work) {
    return threads > 0 ? limited(0, work) : work.get();
  }

  /** Whether a miss is worth another thread. A store that has just opened assumes so. */
  public boolean isSlow() {
    return threads > 0 && meanNanos.get() + assumedNanos.get() > SLOW_NANOS;
  }

  /**
   * Takes the disk for slow until some hundred reads have shown otherwise, or time has {@linkplain
   * #tick passed}.
   */
  public void assumeSlow() {
    assumptionLeftNanos.set(ASSUMPTION_NANOS);
    assumedNanos.set(10 * SLOW_NANOS);
  }

  /** Lets the assumption lapse: a store that fits into its caches never reads enough to end it. */
  public void tick(Duration elapsed) {
    if (assumedNanos.get() > 0 && assumptionLeftNanos.addAndGet(-elapsed.toNanos()) <= 0) {
      assumedNanos.set(0);
    }
  }

  /** The most reads in flight in a lane. */
  public int threads() {
    return threads;
  }

  /**
   * Runs {@code task} on a thread that may wait for the disk, but for no other task.
   *
   * @throws RejectedExecutionException if the lane's queue is full
   */
  public void execute(Lane lane, Runnable task) {
    Pool pool = pools.get(lane);
    pool.threads.execute(() -> {
      ACCOUNT.get().pooled = true;
      int bytes = (int) Math.min(LANE_BYTES, (long) largestBytes.get() * lane.divisor);
      pool.bytes.acquireUninterruptibly(bytes);
      try {
        task.run();
      } finally {
        pool.bytes.release(bytes);
      }
    });
    pool.total.increment();
  }

  public Usage usage(Lane lane) {
    Pool pool = pools.get(lane);
    return new Usage(
        pool.total.sum(), pool.threads.getActiveCount(), pool.threads.getQueue().size());
  }

  /** A query has been answered without a lane. */
  public void noteInlineQuery() {
    inlineQueries.increment();
  }

  public long inlineQueries() {
    return inlineQueries.sum();
  }

  /** Tells {@code listener} of all reads until the result is run. */
  public Runnable listen(Listener listener) {
    listeners.add(listener);
    return () -> listeners.remove(listener);
  }

  /** The store has read or written a value of {@code bytes}. */
  public void noteValue(int bytes) {
    if (bytes > largestBytes.get()) {
      largestBytes.accumulateAndGet(bytes, Math::max);
    }
  }

  /** Like {@link #noteReads}, for reads that are taken to have had the mean latency. */
  public void noteUntimedReads(int reads) {
    noteReads(reads, reads * meanNanos.get());
  }

  /**
   * This thread has made {@code reads} reads within {@code nanos}.
   *
   * @throws CacheMissException if that exceeds its limit
   */
  public void noteReads(int reads, long nanos) {
    long each = Math.min(SAMPLE_NANOS_MAX, nanos / reads);
    meanNanos.updateAndGet(mean -> mean + (each - mean) / WINDOW);
    assumedNanos.updateAndGet(assumed -> assumed - assumed / WINDOW);
    largestBytes.updateAndGet(bytes -> bytes - bytes / WINDOW);
    listeners.forEach(listener -> listener.read(reads, nanos));
    Account account = ACCOUNT.get();
    account.made += reads;
    if (account.made > account.limit) {
      throw new CacheMissException();
    }
  }
}
