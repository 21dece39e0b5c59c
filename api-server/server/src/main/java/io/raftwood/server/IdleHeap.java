package io.raftwood.server;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.function.LongSupplier;

/**
 * Gives the heap's unused pages back to the system while a node has little to do, and restores the
 * heap's size when load returns. G1 resizes the heap in each concurrent collection, by two options
 * that can be set at run time; so the node is never stopped for a full collection. For one thread.
 */
final class IdleHeap {
  private static final long MIB = 1 << 20;

  /** A node that allocates less in a second has little to do. */
  static final long QUIET_BYTES = 2 * MIB;

  /** So much more is load, and no single request such as that for the metrics. */
  static final long BURST_BYTES = 32 * MIB;

  private static final int QUIET_SECONDS_MIN = 3;

  /** Shrinking takes several collections, which load that comes in bursts must not pay often. */
  private static final int SECONDS_APART = 60;

  /** The young collections of this time compact the regions that are partly garbage. */
  static final int COMPACTING_SECONDS = 6;

  /** With less free space G1 would mark all the time. Free pages are not resident until used. */
  private static final int QUIET_FREE_PERCENT = 66;

  private static final int USUAL_FREE_PERCENT_MIN = 40;
  private static final int USUAL_FREE_PERCENT_MAX = 70;

  private final Heap heap;
  private final long initialBytes;
  private final LongSupplier usedBytes;

  /** What was allocated beyond the quiet rate; a leaky bucket. */
  private long excessBytes;

  private long quietSeconds;

  /** The first time comes after the warm-up, whose pauses look like idleness. */
  private long secondsSinceShrinking = SECONDS_APART - 25;

  private boolean small;

  /** What can be done to G1. */
  interface Heap {
    /** Sets the share of the heap that collections leave free. */
    void keepFree(int percentMin, int percentMax);

    /** Runs a concurrent collection, and waits for it. */
    void collect();
  }

  IdleHeap(Heap heap, long initialBytes, LongSupplier usedBytes) {
    this.heap = heap;
    this.initialBytes = initialBytes;
    this.usedBytes = usedBytes;
    heap.keepFree(USUAL_FREE_PERCENT_MIN, 100);
  }

  /** A task to run once a second. It does nothing if {@code -Xms} keeps the heap from shrinking. */
  static Runnable ofThisJvm(MemoryPoolMXBean old) {
    var g1 = new G1(ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class));
    if (g1.option("MinHeapSize") >= g1.option("InitialHeapSize")) {
      return () -> {};
    }
    var idle = new IdleHeap(g1, g1.option("InitialHeapSize"), () -> old.getUsage().getUsed());
    ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
    long[] allocated = {0};
    return () -> {
      long before = allocated[0];
      allocated[0] = threads.getTotalThreadAllocatedBytes();
      idle.second(allocated[0] - before);
    };
  }

  /** Takes note of a second in which the node has allocated {@code bytes}. */
  void second(long bytes) {
    excessBytes = Math.clamp(excessBytes + bytes - QUIET_BYTES, 0, BURST_BYTES);
    quietSeconds = bytes < QUIET_BYTES ? quietSeconds + 1 : 0;
    secondsSinceShrinking++;
    if (!small) {
      if (quietSeconds >= QUIET_SECONDS_MIN && secondsSinceShrinking >= SECONDS_APART) {
        small = true;
        excessBytes = 0;
        secondsSinceShrinking = 0;
        heap.keepFree(0, 0);
        heap.collect();
      }
    } else if (excessBytes == BURST_BYTES) {
      small = false;
      grow(100, 100);
    } else if (secondsSinceShrinking == COMPACTING_SECONDS) {
      heap.collect();
    } else if (secondsSinceShrinking == COMPACTING_SECONDS + 1) {
      grow(QUIET_FREE_PERCENT, USUAL_FREE_PERCENT_MAX);
    }
  }

  /** Grows until {@code freePercent} of the heap is free, but not beyond its initial size. */
  private void grow(int freePercent, int percentMaxLater) {
    int atInitialSize = Math.clamp(99 - 100 * usedBytes.getAsLong() / initialBytes, 0, 99);
    heap.keepFree(Math.min(freePercent, atInitialSize), 100);
    heap.collect();
    heap.keepFree(USUAL_FREE_PERCENT_MIN, percentMaxLater);
  }

  private record G1(HotSpotDiagnosticMXBean vm) implements Heap {
    long option(String name) {
      return Long.parseLong(vm.getVMOption(name).getValue());
    }

    @Override
    public void keepFree(int percentMin, int percentMax) {
      // The JVM refuses a minimum above the maximum at any moment.
      vm.setVMOption("MinHeapFreeRatio", "0");
      vm.setVMOption("MaxHeapFreeRatio", Integer.toString(percentMax));
      vm.setVMOption("MinHeapFreeRatio", Integer.toString(percentMin));
    }

    @Override
    public void collect() {
      ManagementFactory.getMemoryMXBean().gc();
    }
  }
}
