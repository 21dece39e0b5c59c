package io.raftwood.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import io.raftwood.concurrent.Daemons;
import io.raftwood.memory.NominalHeap;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Keeps the resident part of the heap close to the live data. The heap is sized for the largest log
 * entry, and G1 alone would fill nearly all of it with garbage before it collects the old
 * generation. Its threshold can only be set relative to the heap. For one thread.
 */
final class GarbageLimit {
  private static final long INTERVAL_MILLIS = 1000;

  private final long slackBytesMin;

  /** Estimates the live data: a collection frees its garbage only over the following pauses. */
  private long lowestBytes = Long.MAX_VALUE;

  GarbageLimit(long heapBytes) {
    slackBytesMin = heapBytes / 16;
  }

  /** Watches this JVM, if a collection can be requested without stopping it. */
  static void start() {
    for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
      if (pool.getName().equals("G1 Old Gen") && collectsConcurrently()) {
        Daemons.start("garbage-limit", () -> watch(pool));
      }
    }
  }

  private static boolean collectsConcurrently() {
    return Boolean.parseBoolean(
        ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
            .getVMOption("ExplicitGCInvokesConcurrent")
            .getValue());
  }

  private static void watch(MemoryPoolMXBean old) {
    GarbageLimit limit = new GarbageLimit(NominalHeap.BYTES);
    Runnable idle = IdleHeap.ofThisJvm(old);
    while (!Thread.interrupted()) {
      idle.run();
      if (limit.isCollectionDue(old.getUsage().getUsed())) {
        ManagementFactory.getMemoryMXBean().gc();
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(INTERVAL_MILLIS));
    }
  }

  /** Samples the old generation; true if it has grown enough since the last collection. */
  boolean isCollectionDue(long usedBytes) {
    boolean due = usedBytes - lowestBytes > Math.max(slackBytesMin, lowestBytes / 3);
    lowestBytes = due ? usedBytes : Math.min(lowestBytes, usedBytes);
    return due;
  }
}
