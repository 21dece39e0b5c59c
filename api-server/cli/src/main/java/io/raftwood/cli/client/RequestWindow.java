package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A sliding window of requests in flight. A request waits until the earlier ones that share one of
 * its {@link Names} are acknowledged. Results are handed to the caller's thread in the order of the
 * requests, and none after a failure, so what the caller has seen has no gap.
 *
 * <p>Any method may throw a request's {@link CommandFailedException}; nothing is in flight by then.
 * Not thread-safe.
 */
public final class RequestWindow implements AutoCloseable {
  /** Keeps a group's apply thread busy. More would only queue up before the writes of clients. */
  static final int REQUESTS_MAX = 4;

  static final long BYTES_MAX = 2 << 20;

  private final Deque<Step> steps = new ArrayDeque<>();
  private long bytes;
  private Optional<RuntimeException> failure = Optional.empty();

  /** The task's result takes the response in; {@code followers} run after that. */
  private record Step(Names names, long bytes, Future<Runnable> task, List<Runnable> followers) {}

  /** Hashes of what a request writes. A collision only makes a request wait needlessly. */
  public static final class Names {
    private static final Integer EXCLUSIVE = -1;

    private final Map<Long, Integer> modes = new HashMap<>();

    /** Orders the request behind all earlier ones with this name. */
    public Names add(long name) {
      modes.put(name, EXCLUSIVE);
      return this;
    }

    /** Like {@link #add}, but requests that share it in the same {@code mode} may overlap. */
    public Names share(long name, int mode) {
      modes.merge(name, mode, (one, other) -> one.equals(other) ? one : EXCLUSIVE);
      return this;
    }

    private boolean conflictWith(Names others) {
      for (Map.Entry<Long, Integer> own : modes.entrySet()) {
        Integer other = others.modes.get(own.getKey());
        if (other != null && (other.equals(EXCLUSIVE) || !other.equals(own.getValue()))) {
          return true;
        }
      }
      return false;
    }
  }

  /**
   * Starts {@code request} on another thread, once the window has room for its {@code size}. One
   * that is larger than the window goes alone, and is awaited.
   */
  public <R> void send(Names names, long size, Supplier<R> request, Consumer<R> acknowledged) {
    poll();
    while (!steps.isEmpty() && (steps.size() >= REQUESTS_MAX || bytes + size > BYTES_MAX)) {
      takeOldest();
    }
    List<Future<Runnable>> earlier =
        steps.stream().filter(step -> names.conflictWith(step.names)).map(Step::task).toList();
    FutureTask<Runnable> task =
        new FutureTask<>(() -> {
          for (Future<Runnable> one : earlier) {
            one.get();
          }
          R result = request.get();
          return () -> acknowledged.accept(result);
        });
    steps.add(new Step(names, size, task, new ArrayList<>()));
    bytes += size;
    Thread.ofVirtual().name("raftwood-window").start(task);
    if (size > BYTES_MAX) {
      await();
    }
  }

  /** Runs {@code action} after the results of all requests so far, and before any later one. */
  public void then(Runnable action) {
    poll();
    if (steps.isEmpty()) {
      action.run();
    } else {
      steps.getLast().followers.add(action);
    }
  }

  /** Hands over the results that are due, without waiting for others. */
  public void poll() {
    if (failure.isPresent()) {
      throw failure.get();
    }
    while (!steps.isEmpty() && steps.getFirst().task.isDone()) {
      takeOldest();
    }
  }

  /** Waits for all results. */
  public void await() {
    poll();
    while (!steps.isEmpty()) {
      takeOldest();
    }
  }

  private void takeOldest() {
    Step oldest = steps.getFirst();
    try {
      Runnable result = resultOf(oldest);
      steps.removeFirst();
      bytes -= oldest.bytes;
      result.run();
      oldest.followers.forEach(Runnable::run);
    } catch (RuntimeException e) {
      failure = Optional.of(e);
      steps.forEach(this::discard);
      steps.clear();
      throw e;
    } catch (Error e) {
      // Thrown again by close(), it would be hidden by an exception about suppressing itself.
      steps.clear();
      throw e;
    }
  }

  private Runnable resultOf(Step step) {
    try {
      return step.task.get();
    } catch (InterruptedException _) {
      steps.forEach(other -> other.task.cancel(true));
      Thread.currentThread().interrupt();
      throw NodeClient.interrupted();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof Error error) {
        throw error;
      }
      throw e.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(e);
    }
  }

  /** Lets a request end, so that it cannot overtake those of the next run. */
  private void discard(Step step) {
    try {
      resultOf(step);
    } catch (RuntimeException _) {
      // The first failure is the one that is reported.
    }
  }

  /** Waits for all results, unless a failure has been thrown. */
  @Override
  public void close() {
    if (failure.isEmpty()) {
      await();
    }
  }
}
