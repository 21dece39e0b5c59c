package io.raftwood.bench.servers;

import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A cleanup action for when this program is terminated, by Ctrl-C for instance. The actions run one
 * after the other, the newest first, as if each resource had been closed.
 */
final class EndWithProgram implements AutoCloseable {
  private static final long STOP_SECONDS = 10;
  private static final Deque<EndWithProgram> OPEN = new ConcurrentLinkedDeque<>();

  static {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(() -> List.copyOf(OPEN).forEach(one -> one.end.run()), "end-with-program"));
  }

  private final Runnable end;

  /** Has {@code end} run at that time; it must not throw. */
  EndWithProgram(Runnable end) {
    this.end = end;
    OPEN.addFirst(this);
  }

  /** Ends the processes that {@code pids} names at that time; by force if they take long. */
  static EndWithProgram processes(Supplier<List<Long>> pids) {
    return new EndWithProgram(() -> end(pids.get()));
  }

  private static void end(List<Long> pids) {
    List<ProcessHandle> running =
        pids.stream().flatMap(pid -> ProcessHandle.of(pid).stream()).toList();
    running.forEach(ProcessHandle::destroy);
    CompletableFuture.allOf(
            running.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, STOP_SECONDS, TimeUnit.SECONDS)
        .join();
    running.forEach(ProcessHandle::destroyForcibly);
  }

  /** Cancels the action: the resource is cleaned up by other means. */
  @Override
  public void close() {
    OPEN.remove(this);
  }
}
