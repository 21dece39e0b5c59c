package io.raftwood.change;

import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Memory that several rings share: what is oldest in any of them goes first. An equal share for
 * each group would be smaller than a large message. Thread-safe.
 */
public final class SharedBudget {
  /**
   * How much more the rings may take while a reader {@linkplain ChangeRing#hold holds} the oldest
   * change. With the smallest room, that is enough for the events of any commit.
   */
  static final long OVERDRAFT_BYTES = 32 << 20;

  private final long bytesMax;
  private final AtomicLong clock = new AtomicLong();

  /** Those that have changes. A ring that is no longer used leaves with its last one. */
  private final Set<ChangeRing> rings = new HashSet<>();

  /** Room for {@code bytesMax} in all. */
  public SharedBudget(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** An empty ring in this room. */
  public ChangeRing newRing() {
    return new ChangeRing(this);
  }

  /** Later than all that was added so far. */
  long now() {
    return clock.incrementAndGet();
  }

  /** {@code ring} has taken more memory; its lock must not be held. */
  synchronized void grown(ChangeRing ring) {
    rings.add(ring);
    trim();
  }

  /** Drops what exceeds the room, and is not held or exceeds the overdraft too. */
  public synchronized void trim() {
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

  /** How much the rings take. */
  public synchronized long bytes() {
    long bytes = 0;
    for (ChangeRing ring : rings) {
      bytes += ring.bytes();
    }
    return bytes;
  }
}
