package io.raftwood.raft.queue;

import io.raftwood.raft.RaftGroup;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Holds the next entry back while callers collect commands that are to share it. Thread-safe, but
 * only the thread that packs entries asks whether it {@link #holds}.
 */
final class Gathering {
  /** However many gather, and however slowly, the next command after this time sends the entry. */
  static final long NANOS_MAX = 2_000_000;

  private final AtomicInteger open = new AtomicInteger();
  private final AtomicInteger commands = new AtomicInteger();
  private boolean holding;
  private long sinceNanos;

  /** {@code send} runs at the end. */
  RaftGroup.Gather begin(Runnable send) {
    open.incrementAndGet();
    int before = commands.get();
    return new RaftGroup.Gather(
        () -> commands.get() != before,
        () -> {
          open.decrementAndGet();
          send.run();
        });
  }

  /** A command has been queued. */
  void count() {
    if (isOpen()) {
      commands.incrementAndGet();
    }
  }

  boolean isOpen() {
    return open.get() > 0;
  }

  boolean holds(LongSupplier nanoClock) {
    boolean held = holding;
    holding = isOpen();
    if (holding && !held) {
      sinceNanos = nanoClock.getAsLong();
    }
    return holding && (!held || nanoClock.getAsLong() - sinceNanos < NANOS_MAX);
  }
}
