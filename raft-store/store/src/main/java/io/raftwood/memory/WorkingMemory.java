package io.raftwood.memory;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * The bound on the working memory of all groups. Thread-safe, never blocks.
 *
 * <p>Most work learns its size only as it runs, so it holds memory while it waits for more. To keep
 * that from deadlocking, there is a <em>pool</em> that is shared by the byte, and a few
 * <em>slots</em>, each as large as the heaviest request. Work that the pool cannot take waits for a
 * slot, and with one it never waits again. Whoever holds a slot must not wait for a client, another
 * node or other work that may need one.
 */
public final class WorkingMemory {

  /** The heap belongs to the process, so its nodes share this too. */
  public static final WorkingMemory OF_PROCESS = ofHeap(NominalHeap.BYTES);

  /** For work that must never wait. */
  public static final WorkingMemory UNBOUNDED = new WorkingMemory(Long.MAX_VALUE, 1);

  private final long poolBytes;
  private final int slots;
  private final Map<Purpose, Set<Grant>> waiting = new EnumMap<>(Purpose.class);
  private long poolUsed;
  private int slotsUsed;
  private int lastServed;

  /** What memory is for. Purposes take turns at the slots; within one, the oldest goes first. */
  public enum Purpose {
    /**
     * Apply keeps its part of the pool while it waits for a slot. So it must leave eight times that
     * part free, or small entries would find no memory when dozens of groups wait.
     */
    APPLY(8),
    REPLICATION(0.25),
    QUERY(0.25);

    private final double leftFree;

    Purpose(double leftFree) {
      this.leftFree = leftFree;
    }
  }

  /**
   * A snapshot of memory usage.
   *
   * @param waiting grants that wait for a slot
   */
  public record Usage(long poolBytes, int slots, int waiting) {}

  public WorkingMemory(long poolBytes, int slots) {
    this.poolBytes = poolBytes;
    this.slots = Math.max(1, slots);
    for (Purpose purpose : Purpose.values()) {
      waiting.put(purpose, new LinkedHashSet<>());
    }
  }

  static WorkingMemory ofHeap(long heapBytes) {
    return new WorkingMemory(MemoryPlan.WORKING_POOL.bytes(heapBytes), MemoryPlan.slots(heapBytes));
  }

  /** How many heavy requests run at once. */
  public int slots() {
    return slots;
  }

  /** Whether further heavy work would have to wait. */
  public synchronized boolean isBusy() {
    return slotsUsed == slots;
  }

  public synchronized Usage usage() {
    return new Usage(poolUsed, slotsUsed, waiting.values().stream().mapToInt(Set::size).sum());
  }

  public Grant grant(Purpose purpose) {
    return new Grant(purpose);
  }

  /** Serves the waiting grants that can be, outside the lock: their work may begin right here. */
  private void serveWaiting() {
    List<CompletableFuture<Void>> served = new ArrayList<>();
    synchronized (this) {
      Purpose[] purposes = Purpose.values();
      for (int idle = 0; idle < purposes.length && slotsUsed < slots; ) {
        lastServed = (lastServed + 1) % purposes.length;
        Set<Grant> queue = waiting.get(purposes[lastServed]);
        if (queue.isEmpty()) {
          idle++;
        } else {
          idle = 0;
          Grant oldest = queue.iterator().next();
          queue.remove(oldest);
          oldest.takeSlot();
          served.add(oldest.granted);
        }
      }
      // A query waits for a slot only: it does not know how much it needs.
      for (Purpose purpose : List.of(Purpose.APPLY, Purpose.REPLICATION)) {
        waiting
            .get(purpose)
            .removeIf(grant -> grant.takeFromPool(grant.wanted) && served.add(grant.granted));
      }
    }
    served.forEach(granted -> granted.complete(null));
  }

  /** The memory of one piece of work. It can be used again after {@link #release}. */
  public final class Grant {
    private final Purpose purpose;
    private long pooled;
    private long wanted;
    private CompletableFuture<Void> granted;
    private volatile boolean slot;

    /** Whether memory was requested: most work requests none, and never takes the lock. */
    private volatile boolean used;

    private Grant(Purpose purpose) {
      this.purpose = purpose;
    }

    /** Whether this grant has a slot, and so all the memory that it may need. */
    public boolean hasSlot() {
      return slot;
    }

    /** Whether this grant may hold memory. */
    boolean isUsed() {
      return used;
    }

    /** Grows to {@code bytes} in all, if that needs no waiting. */
    public boolean tryGrow(long bytes) {
      return request(bytes, false).isDone();
    }

    /**
     * Grows to {@code bytes} in all. One call at a time.
     *
     * @return completes on a thread that must not be held up; never after {@link #release}
     */
    public CompletableFuture<Void> grow(long bytes) {
      return request(bytes, true);
    }

    /** As {@link #grow}, to a slot. */
    public CompletableFuture<Void> growToSlot() {
      return grow(Long.MAX_VALUE);
    }

    private CompletableFuture<Void> request(long bytes, boolean waits) {
      synchronized (WorkingMemory.this) {
        used = true;
        if (slot || takeFromPool(bytes)) {
          return CompletableFuture.completedFuture(null);
        }
        if (slotsUsed == slots || waiting.values().stream().anyMatch(queue -> !queue.isEmpty())) {
          granted = new CompletableFuture<>();
          if (waits) {
            wanted = bytes;
            waiting.get(purpose).add(this);
          }
          return granted;
        }
        takeSlot();
      }
      return CompletableFuture.completedFuture(null);
    }

    private boolean takeFromPool(long bytes) {
      if (bytes <= pooled) {
        return true;
      }
      if (bytes * (1 + purpose.leftFree) > poolBytes - poolUsed + pooled) {
        return false;
      }
      poolUsed += bytes - pooled;
      pooled = bytes;
      return true;
    }

    private void takeSlot() {
      slotsUsed++;
      slot = true;
      poolUsed -= pooled;
      pooled = 0;
    }

    /** Returns all memory, and cancels a pending request. */
    public void release() {
      if (!used) {
        return;
      }
      synchronized (WorkingMemory.this) {
        used = false;
        waiting.get(purpose).remove(this);
        poolUsed -= pooled;
        pooled = 0;
        slotsUsed -= slot ? 1 : 0;
        slot = false;
      }
      serveWaiting();
    }
  }
}
