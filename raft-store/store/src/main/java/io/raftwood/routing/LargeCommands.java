package io.raftwood.routing;

import io.raftwood.concurrent.Futures;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Admission control for this node's large commands in flight: until applied, each takes several
 * times its size in the memory of all nodes. Commands over the budget queue in arrival order.
 * Thread-safe; never blocks.
 */
final class LargeCommands {
  /** Smaller commands are not counted: the proposal queue bounds them. */
  static final int LARGE_BYTES = 1 << 20;

  static final long BYTES_MAX = MemoryPlan.LARGE_COMMANDS.bytes();

  private final ScheduledExecutorService timer;
  private final Queue<Waiting<?>> waiting = new ArrayDeque<>();
  private long bytesInFlight;
  private double nanosPerByte;

  /** {@code timer} times out queued commands. */
  LargeCommands(ScheduledExecutorService timer) {
    this.timer = timer;
  }

  /**
   * Sends a command of {@code bytes} at once, or queues it and runs {@code send} on the options'
   * executor when there is capacity. Fails with {@link OverloadedException}, and sends nothing, if
   * there is none while enough time remains to execute the command.
   */
  <T> CompletableFuture<T> send(
      int bytes, RequestOptions options, Supplier<CompletableFuture<T>> send) {
    if (bytes < LARGE_BYTES) {
      return send.get();
    }
    Waiting<T> command = new Waiting<>(bytes, options, send);
    synchronized (this) {
      if (!waiting.isEmpty() || !hasCapacity(bytes)) {
        waiting.add(command);
        // The other half is for execution, which can take much longer than the last one did.
        long half = options.deadline().remainingNanos() / 2;
        command.patience = timer.schedule(() -> giveUp(command), half, TimeUnit.NANOSECONDS);
        return command.result;
      }
      bytesInFlight += bytes;
    }
    command.start();
    return command.result;
  }

  private boolean hasCapacity(int bytes) {
    return bytesInFlight == 0 || bytesInFlight + bytes <= BYTES_MAX;
  }

  private void giveUp(Waiting<?> command) {
    boolean waits;
    synchronized (this) {
      waits = waiting.remove(command);
    }
    if (waits) {
      command.refuse();
    }
  }

  private void over(int bytes, long nanos) {
    synchronized (this) {
      bytesInFlight -= bytes;
      nanosPerByte = (double) nanos / bytes;
    }
    startNext();
  }

  private void startNext() {
    while (true) {
      Waiting<?> next;
      boolean inTime;
      synchronized (this) {
        next = waiting.peek();
        if (next == null || !hasCapacity(next.bytes)) {
          return;
        }
        waiting.remove();
        // Require twice the last command's time: an unknown outcome is worse than a refusal.
        inTime = next.deadline.remainingNanos() > 2 * nanosPerByte * next.bytes;
        if (inTime) {
          bytesInFlight += next.bytes;
        }
      }
      next.patience.cancel(false);
      if (inTime) {
        next.startLater();
      } else {
        next.refuse();
      }
    }
  }

  /** A command that may have to wait. */
  private final class Waiting<T> {
    final int bytes;
    final Deadline deadline;
    final CompletableFuture<T> result = new CompletableFuture<>();
    private final RequestOptions options;
    private final Supplier<CompletableFuture<T>> send;
    private ScheduledFuture<?> patience;

    Waiting(int bytes, RequestOptions options, Supplier<CompletableFuture<T>> send) {
      this.bytes = bytes;
      this.deadline = options.deadline();
      this.options = options;
      this.send = send;
    }

    void startLater() {
      try {
        options.executor().execute(this::start);
      } catch (RejectedExecutionException e) {
        refuse();
        over(bytes, 0);
      }
    }

    void start() {
      long began = System.nanoTime();
      send.get()
          .whenComplete((done, failure) -> {
            over(bytes, System.nanoTime() - began);
            if (failure == null) {
              result.complete(done);
            } else {
              result.completeExceptionally(Futures.cause(failure));
            }
          });
    }

    void refuse() {
      result.completeExceptionally(new OverloadedException("too many large values are in flight"));
    }
  }
}
