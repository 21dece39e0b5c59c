package io.raftwood.memory;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/**
 * Keeps a query's working memory until its thread has passed the reply on. A result is copied up to
 * twice before a budget for replies counts it; if the next heavy request began meanwhile, every
 * thread could hold such copies outside of any bound.
 *
 * <p>A scope is one task of a thread, which must not wait for other work. It keeps the memory of
 * its latest query only, so a query never waits for its own thread.
 */
public final class ReplyScope {
  private static final ThreadLocal<ReplyScope> OF_THREAD = ThreadLocal.withInitial(ReplyScope::new);

  /** How long memory is kept for a thread that is stuck, or has stopped. */
  private static final long HANDOVER_SECONDS = 1;

  private boolean open;
  private WorkingMemory.Grant kept;

  private ReplyScope() {}

  /** Runs {@code task} in a scope. The end of a nested scope releases the memory too. */
  public static void run(Runnable task) {
    ReplyScope scope = OF_THREAD.get();
    boolean nested = scope.open;
    scope.open = true;
    try {
      task.run();
    } finally {
      scope.open = nested;
      scope.release();
    }
  }

  /** {@code executor} with a scope around each task. */
  public static Executor around(Executor executor) {
    return task -> executor.execute(() -> run(task));
  }

  /** Releases {@code grant} when this thread's scope ends; at once if none is open. */
  public static void keep(WorkingMemory.Grant grant) {
    ReplyScope scope = OF_THREAD.get();
    if (scope.open) {
      scope.release();
      scope.kept = grant;
    } else {
      grant.release();
    }
  }

  /** Runs {@code task} on {@code executor}, in a scope that takes over this thread's memory. */
  public static void handOver(Executor executor, Runnable task) {
    ReplyScope scope = OF_THREAD.get();
    WorkingMemory.Grant grant = scope.kept;
    if (grant == null || !grant.isUsed()) {
      executor.execute(task);
      return;
    }
    scope.kept = null;
    CompletableFuture<Void> taken = new CompletableFuture<>();
    var unused =
        taken
            .orTimeout(HANDOVER_SECONDS, TimeUnit.SECONDS)
            .exceptionally(late -> {
              grant.release();
              return null;
            });
    try {
      around(executor)
          .execute(() -> {
            taken.complete(null);
            keep(grant);
            task.run();
          });
    } catch (RuntimeException refused) {
      taken.completeExceptionally(refused);
      throw refused;
    }
  }

  /** Releases the memory of this thread's previous query. */
  public static void releasePrevious() {
    OF_THREAD.get().release();
  }

  private void release() {
    // A release may start a waiting query on this thread, whose grant is then kept.
    while (kept != null) {
      WorkingMemory.Grant grant = kept;
      kept = null;
      grant.release();
    }
  }
}
