package io.raftwood.server.settings;

import io.raftwood.memory.MemoryPlan;
import java.util.Optional;

/** The minimum Java heap of a node. Pure functions. */
public final class HeapSize {

  private HeapSize() {}

  /**
   * A warning if {@code heapBytes} are too few. A follower cannot refuse a committed entry: with
   * too small a heap it would end there, and again at every start. The node starts anyway, because
   * a node that has only small values runs well, and must start after an upgrade.
   *
   * @param watchBytes what the newest changes and events take
   */
  public static Optional<String> warning(long heapBytes, long watchBytes) {
    long least = MemoryPlan.BASE_HEAP_BYTES + watchBytes;
    // Some collectors do not count a survivor space.
    return heapBytes >= least - least / 32
        ? Optional.empty()
        : Optional.of(
            ("the heap has %d MiB, too little to apply the largest entry: raise it to %dm or more"
                    + " (%d MiB, watch.memory and watch.event-memory)")
                .formatted(
                    heapBytes >> 20, ((least - 1) >> 20) + 1, MemoryPlan.BASE_HEAP_BYTES >> 20));
  }
}
