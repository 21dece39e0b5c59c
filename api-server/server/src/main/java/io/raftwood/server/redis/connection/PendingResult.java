package io.raftwood.server.redis.connection;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The one result that a connection waits for. Confined to the connection's I/O thread. */
final class PendingResult {
  private static final Logger LOG = LoggerFactory.getLogger(PendingResult.class);

  private final Executor ioThread;
  private final Runnable resume;
  private final Runnable end;
  private boolean pending;

  /**
   * {@code resume} is called after each result that had to be awaited, and {@code end} before it if
   * a reply was lost.
   */
  PendingResult(Executor ioThread, Runnable resume, Runnable end) {
    this.ioThread = ioThread;
    this.resume = resume;
    this.end = end;
  }

  boolean isPending() {
    return pending;
  }

  /**
   * Runs {@code then} on the I/O thread once {@code future} is complete. A result that arrives on
   * that thread is not queued again: its memory is counted only once it is written.
   */
  void await(CompletableFuture<?> future, Runnable then) {
    if (future.isDone()) {
      then.run();
      return;
    }
    Thread owner = Thread.currentThread();
    future.whenComplete((value, failure) -> {
      if (Thread.currentThread().equals(owner) && pending) {
        finish(then);
      } else {
        ioThread.execute(() -> finish(then));
      }
    });
    // Set last: a future that completed in between must not resume the caller reentrantly.
    pending = true;
  }

  private void finish(Runnable then) {
    pending = false;
    try {
      then.run();
      resume.run();
    } catch (RuntimeException | OutOfMemoryError e) {
      // A future would swallow either, and the client would take the next reply for the lost one.
      end.run();
      ioThread.execute(resume);
      LOG.error("a reply could not be written; the connection is closed", e);
    }
  }
}
