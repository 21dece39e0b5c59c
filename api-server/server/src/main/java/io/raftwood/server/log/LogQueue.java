package io.raftwood.server.log;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.classic.spi.LoggingEvent;
import ch.qos.logback.core.Appender;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.raftwood.concurrent.Daemons;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Writes the log on a thread of its own, so that an output that blocks holds up nobody. Unlike with
 * logback's asynchronous appender, a line is normally written when its call returns: the caller
 * waits briefly, unless an earlier line is already overdue. Lines beyond the queue are dropped, and
 * counted in the log once it flows again.
 */
final class LogQueue extends UnsynchronizedAppenderBase<ILoggingEvent> {
  static final int LINES_MAX = 10_000;

  private static final Duration PATIENCE = Duration.ofMillis(250);

  private final Appender<ILoggingEvent> output;
  private final Executor writer = Daemons.pool("log", 1, new ArrayBlockingQueue<>(LINES_MAX));
  private final AtomicLong dropped = new AtomicLong();
  private volatile CompletableFuture<Void> overdue = CompletableFuture.completedFuture(null);

  LogQueue(Appender<ILoggingEvent> output) {
    this.output = output;
  }

  Appender<ILoggingEvent> output() {
    return output;
  }

  @Override
  protected void append(ILoggingEvent event) {
    event.prepareForDeferredProcessing();
    try {
      CompletableFuture<Void> written = CompletableFuture.runAsync(() -> write(event), writer);
      if (overdue.isDone() && !await(written, PATIENCE)) {
        overdue = written;
      }
    } catch (RejectedExecutionException e) {
      dropped.incrementAndGet();
    }
  }

  private void write(ILoggingEvent event) {
    output.doAppend(event);
    long lines = dropped.getAndSet(0);
    if (lines > 0) {
      var logger = ((LoggerContext) getContext()).getLogger(LogQueue.class);
      String text = lines + " lines were dropped, because the log's output was blocked";
      output.doAppend(new LoggingEvent(logger.getName(), logger, Level.WARN, text, null, null));
    }
  }

  /** Waits until all lines so far are written, for at most {@code limit}. */
  void flush(Duration limit) {
    try {
      await(CompletableFuture.runAsync(() -> {}, writer), limit);
    } catch (RejectedExecutionException e) {
      // The output has been blocked for long.
    }
  }

  /**
   * Needs no timer, whose thread may be the one that logs. An interrupt must not lose the line that
   * explains it.
   */
  private static boolean await(CompletableFuture<Void> written, Duration limit) {
    boolean interrupted = Thread.interrupted();
    try {
      written.get(limit.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      interrupted = true;
    } catch (ExecutionException | TimeoutException e) {
      // There is nowhere to report it.
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
    return written.isDone();
  }

  @Override
  public void stop() {
    super.stop();
    flush(Logging.FLUSH_TIME);
    output.stop();
  }
}
