package io.raftwood.memory;

import java.util.function.LongPredicate;
import java.util.function.Supplier;

/**
 * A per-thread meter of working memory, which grows its grant before memory is allocated. Code that
 * allocates in proportion to stored data reports that by the static methods, which do nothing
 * outside of {@link #run}. They may block, so no lock may be held.
 *
 * <p>The figures are estimates that err on the high side. They differ between replicas, and so must
 * never change a result.
 */
public final class MemoryMeter {
  /** Work of up to this size needs no grant, so it never waits. */
  public static final long FREE_BYTES = 256 << 10;

  /** A value is held three times: in its row, decoded, and in the reply or the next row. */
  private static final int VALUE_COPIES = 3;

  /** The region size of G1 in heaps up to 2 GiB. */
  private static final int REGION_BYTES = 1 << 20;

  private static final int ARRAY_HEADER_BYTES = 16;

  private static final ThreadLocal<MemoryMeter> CURRENT = new ThreadLocal<>();

  private final WorkingMemory.Grant grant;
  private final LongPredicate grows;
  private long covered = FREE_BYTES;
  private long kept;
  private long scratch;

  /** Thrown when work that may not wait exceeds the free memory. Expected, so no stack trace. */
  public static final class ExhaustedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExhaustedException() {
      super("working memory is in use", null, false, false);
    }
  }

  private MemoryMeter(WorkingMemory.Grant grant, LongPredicate grows) {
    this.grant = grant;
    this.grows = grows;
  }

  /** For work that blocks until {@code grant} has grown. */
  public static MemoryMeter waiting(WorkingMemory.Grant grant) {
    return new MemoryMeter(
        grant,
        bytes -> {
          grant.grow(bytes).join();
          return true;
        });
  }

  /** For work that ends with {@link ExhaustedException} instead. */
  public static MemoryMeter failing(WorkingMemory.Grant grant) {
    return new MemoryMeter(grant, grant::tryGrow);
  }

  /** For work that ends with {@link ExhaustedException} beyond {@link #FREE_BYTES}. */
  public static MemoryMeter withoutGrant() {
    return new MemoryMeter(
        WorkingMemory.UNBOUNDED.grant(WorkingMemory.Purpose.APPLY), bytes -> false);
  }

  /**
   * Runs {@code work} on this meter. Afterwards only what it has {@linkplain #keep kept} counts.
   */
  public <T> T run(Supplier<T> work) {
    MemoryMeter outer = CURRENT.get();
    CURRENT.set(this);
    try {
      return work.get();
    } finally {
      scratch = 0;
      CURRENT.set(outer);
    }
  }

  /** What was {@linkplain #keep kept} so far. */
  public long keptBytes() {
    return kept;
  }

  /** Whether the grant holds a slot, for which other work may wait. */
  public boolean hasSlot() {
    return grant.hasSlot();
  }

  /** Releases the grant, and begins to count anew. */
  public void release() {
    kept = 0;
    covered = FREE_BYTES;
    grant.release();
  }

  /** Reports an upcoming allocation that is garbage when the command ends. */
  public static void use(long bytes) {
    MemoryMeter meter = CURRENT.get();
    if (meter != null) {
      meter.scratch += bytes;
      meter.cover();
    }
  }

  /** As {@link #use}, for a value of {@code length} bytes with the copies that are made of it. */
  public static void useValue(long length) {
    use(VALUE_COPIES * footprint(length));
  }

  /** Reports an upcoming allocation that is live until the changes are committed. */
  public static void keep(long bytes) {
    MemoryMeter meter = CURRENT.get();
    if (meter != null) {
      meter.kept += bytes;
      meter.cover();
    }
  }

  /** What is in {@linkplain #use use} now, for {@link #reset}. */
  public static long mark() {
    MemoryMeter meter = CURRENT.get();
    return meter == null ? 0 : meter.scratch;
  }

  /** What was {@linkplain #use used} since {@code mark} is garbage. */
  public static void reset(long mark) {
    MemoryMeter meter = CURRENT.get();
    if (meter != null) {
      meter.scratch = mark;
    }
  }

  /** Whether a value of any size could be allocated without asking. */
  public static boolean isUnbounded() {
    MemoryMeter meter = CURRENT.get();
    return meter == null || meter.hasSlot();
  }

  /**
   * The heap size of an array: from half a region on, G1 allocates whole regions. The memory limit
   * of transactions counts by this function, so it is part of the format.
   */
  public static long footprint(long bytes) {
    long whole = bytes + ARRAY_HEADER_BYTES;
    return whole < REGION_BYTES / 2
        ? bytes
        : (whole + REGION_BYTES - 1) / REGION_BYTES * REGION_BYTES;
  }

  private void cover() {
    if (kept + scratch <= covered) {
      return;
    }
    // Covering FREE_BYTES more than needed makes the grant grow in steps.
    long needed = kept + scratch;
    if (!grows.test(needed)) {
      throw new ExhaustedException();
    }
    covered = grant.hasSlot() ? Long.MAX_VALUE : needed + FREE_BYTES;
  }
}
