package io.raftwood.bench.load;

import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;

/** The state shared between a run and its loops. Thread-safe. */
final class LoadControl {
  private final int keys;
  private final AtomicInteger nextPreload;
  private final LongAdder preloaded = new LongAdder();
  private final LongAdder responded = new LongAdder();
  private final Set<InetSocketAddress> withheld = ConcurrentHashMap.newKeySet();
  private volatile long measuredFrom;
  private volatile Phase phase = Phase.UNMEASURED;

  /** What the loops do with a response. */
  enum Phase {
    /** Forget it. */
    UNMEASURED,
    /** Count it. */
    MEASURED,
    /** End. */
    STOPPED
  }

  LoadControl(LoadPlan.Workload workload) {
    this.keys = workload.shape().keys();
    this.nextPreload = new AtomicInteger(workload.preloadsByRequests() ? 0 : keys);
  }

  Phase phase() {
    return phase;
  }

  void enter(Phase next) {
    if (next == Phase.MEASURED) {
      measuredFrom = System.nanoTime();
    }
    phase = next;
  }

  /** When the measured window began, by {@link System#nanoTime}. */
  long measuredFrom() {
    return measuredFrom;
  }

  /** The endpoints to which no new connection is made. */
  Set<InetSocketAddress> withheld() {
    return withheld;
  }

  /** The next key to preload; -1 when all are taken. */
  int takePreload() {
    return nextPreload.get() >= keys ? -1 : claim();
  }

  void preloaded() {
    preloaded.increment();
  }

  long preloadedCount() {
    return preloaded.sum();
  }

  void responded() {
    responded.increment();
  }

  long respondedCount() {
    return responded.sum();
  }

  private int claim() {
    int key = nextPreload.getAndIncrement();
    return key < keys ? key : -1;
  }
}
