package io.raftwood.raft.apply;

import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageSnapshot;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * The state hashes that one replica took at its last barriers. A barrier's snapshot is taken on the
 * apply thread and hashed in the background, in slices: a large group takes minutes, and flushes
 * and the hashes of other groups share the threads. Thread-safe.
 */
public final class BarrierHashes {
  /** A hash that is not polled for this long is abandoned, such as one of a replayed log. */
  static final Duration IDLE_MAX = Duration.ofMinutes(1);

  /**
   * A hash waits if another was asked for this much later: its check has probably timed out. If it
   * kept its share, each retry of that check would be slower than the one before.
   */
  static final Duration POLL_GAP_MAX = Duration.ofMillis(500);

  static final int SLICE_BYTES = 2 << 20;

  /** Barriers remembered; older ones are asked for again with a new barrier. */
  private static final int REMEMBERED = 8;

  private final Executor background;
  private final Consumer<RuntimeException> failed;
  private final LongSupplier nanoClock;
  private final Map<Long, Task> byBarrier = new LinkedHashMap<>();
  // Guarded by byBarrier.
  private boolean working;
  private long slices;

  /** Hashes run on {@code background}. */
  public BarrierHashes(Executor background) {
    this(background, failure -> {}, System::nanoTime);
  }

  /** Hashes run on {@code background}; {@code failed} gets storage errors. */
  public BarrierHashes(
      Executor background, Consumer<RuntimeException> failed, LongSupplier nanoClock) {
    this.background = background;
    this.failed = failed;
    this.nanoClock = nanoClock;
  }

  /** Takes over {@code snapshot}, hashes it and closes it. */
  public void take(long barrier, StorageSnapshot snapshot) {
    Task task = new Task(snapshot);
    List<Task> forgotten = new ArrayList<>();
    synchronized (byBarrier) {
      Optional.ofNullable(byBarrier.put(barrier, task)).ifPresent(forgotten::add);
      if (byBarrier.size() > REMEMBERED) {
        forgotten.add(byBarrier.remove(byBarrier.keySet().iterator().next()));
      }
    }
    forgotten.forEach(Task::cancel);
    schedule();
  }

  private void schedule() {
    synchronized (byBarrier) {
      if (working || unfinished().isEmpty()) {
        return;
      }
      working = true;
    }
    try {
      background.execute(this::work);
    } catch (RejectedExecutionException e) {
      // A replica that is being stopped has no background any more; that must not be a fault.
      stopWorking();
      cancelAll();
    }
  }

  private void work() {
    try {
      long now = nanoClock.getAsLong();
      unfinished().stream()
          .filter(task -> now - task.askedNanos > IDLE_MAX.toNanos())
          .forEach(Task::cancel);
      next(now).ifPresent(Task::run);
    } finally {
      stopWorking();
      schedule();
    }
  }

  private void stopWorking() {
    synchronized (byBarrier) {
      working = false;
    }
  }

  /** Round robin among the hashes that are being polled. */
  private Optional<Task> next(long now) {
    synchronized (byBarrier) {
      List<Task> tasks = unfinished();
      long leastIdle = tasks.stream().mapToLong(task -> now - task.askedNanos).min().orElse(0);
      Optional<Task> next =
          tasks.stream()
              .filter(task -> now - task.askedNanos <= leastIdle + POLL_GAP_MAX.toNanos())
              .min(Comparator.comparingLong(task -> task.lastSlice));
      next.ifPresent(task -> task.lastSlice = ++slices);
      return next;
    }
  }

  private List<Task> unfinished() {
    synchronized (byBarrier) {
      return byBarrier.values().stream().filter(task -> !task.hash.isDone()).toList();
    }
  }

  /**
   * The hash taken at {@code barrier}: running, done or abandoned; absent if this replica has not
   * applied the barrier yet, skipped it by a snapshot, restarted since, or forgot it.
   */
  public Optional<CompletableFuture<StateHash>> find(long barrier) {
    Optional<Task> task = task(barrier);
    task.ifPresent(found -> found.askedNanos = nanoClock.getAsLong());
    return task.map(found -> found.hash);
  }

  /** How much of the state at {@code barrier} has been hashed. */
  public long hashedBytes(long barrier) {
    return task(barrier).map(task -> task.bytes).orElse(0L);
  }

  private Optional<Task> task(long barrier) {
    synchronized (byBarrier) {
      return Optional.ofNullable(byBarrier.get(barrier));
    }
  }

  /** Abandons the running hashes, so that their tablet can close. Waits for one slice of each. */
  void cancelAll() {
    unfinished().forEach(Task::cancel);
  }

  private final class Task {
    private final StorageSnapshot snapshot;
    private final CompletableFuture<StateHash> hash = new CompletableFuture<>();
    private final StateHash.Digest digest = new StateHash.Digest();
    private Optional<StorageCursor> cursor = Optional.empty();
    private boolean released;
    private long lastSlice;

    private volatile boolean cancelled;
    private volatile long askedNanos = nanoClock.getAsLong();
    private volatile long bytes;

    Task(StorageSnapshot snapshot) {
      this.snapshot = snapshot;
    }

    void run() {
      boolean resumable = false;
      try {
        if (!cancelled) {
          slice();
          resumable = true;
        }
      } catch (RuntimeException e) {
        release();
        if (e instanceof StorageException) {
          failed.accept(e);
        }
        hash.completeExceptionally(e);
      } finally {
        // An OutOfMemoryError can leave half a row in the digest: going on would give a wrong hash.
        if (!resumable) {
          cancel();
        }
      }
    }

    private synchronized void slice() {
      if (released) {
        return;
      }
      cursor = cursor.or(() -> Optional.of(snapshot.scan(KeyRange.ALL)));
      boolean more = digest.read(cursor.orElseThrow(), bytes + SLICE_BYTES);
      bytes = digest.bytes();
      if (!more) {
        release();
        hash.complete(digest.finish());
      }
    }

    void cancel() {
      // Set before locking: monitors are not fair, so slices could starve the release.
      cancelled = true;
      release();
      hash.cancel(false);
    }

    private synchronized void release() {
      if (!released) {
        released = true;
        cursor.ifPresent(StorageCursor::close);
        snapshot.close();
      }
    }
  }
}
