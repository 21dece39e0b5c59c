package io.raftwood.change;

import io.raftwood.memory.MemoryPlan;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;

/**
 * A memory budget shared by several rings; the oldest changes of any ring are dropped first. An
 * equal share for each group would be smaller than a large message. Thread-safe.
 */
public final class SharedBudget {
  /**
   * How much more the rings may take while a reader {@linkplain ChangeRing#hold holds} the oldest
   * change.
   */
  static final long OVERDRAFT_BYTES = MemoryPlan.UNREAD_EVENTS.bytes();

  private final LongSupplier limit;
  private final AtomicLong clock = new AtomicLong();

  /** The non-empty rings. An unused ring leaves the set with its last change. */
  private final Set<ChangeRing> rings = new HashSet<>();

  /** {@code limit} is how many bytes the rings may take now. */
  public SharedBudget(LongSupplier limit) {
    this.limit = limit;
  }

  public ChangeRing newRing() {
    return new ChangeRing(this);
  }

  /** The next tick of the logical clock that orders appends. */
  long now() {
    return clock.incrementAndGet();
  }

  /** {@code ring} has taken more memory; its lock must not be held. */
  synchronized void grown(ChangeRing ring) {
    rings.add(ring);
    trim();
  }

  /** Drops changes beyond the budget; held ones only beyond the overdraft. */
  public synchronized void trim() {
    long bytesMax = limit.getAsLong();
    for (long bytes = bytes(); bytes > bytesMax; bytes = bytes()) {
      ChangeRing oldest =
          Collections.min(rings, Comparator.comparingLong(ChangeRing::oldestWritten));
      if (bytes - OVERDRAFT_BYTES <= bytesMax && oldest.isOldestHeld()) {
        break;
      }
      oldest.dropOldest();
    }
    rings.removeIf(other -> other.bytes() == 0);
  }

  public synchronized long bytes() {
    long bytes = 0;
    for (ChangeRing ring : rings) {
      bytes += ring.bytes();
    }
    return bytes;
  }
}
