package io.raftwood.raft.queue;

import io.raftwood.memory.WorkingMemory;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The throttle for a group's large commands: one at a time, since each takes several times its size
 * in memory on all replicas, and only if the deadline leaves enough time. Thread-safe.
 */
final class LargeCommandThrottle {
  private static final int LARGE_BYTES = 1 << 20;

  /** A command's entry, and that entry's encoding for the log. */
  private static final int COPIES = 2;

  /** The assumed speed of a large command before any was measured: 20 MB a second. */
  private static final double FIRST_NANOS_PER_BYTE = 50;

  /** A command with this much time left is never refused, however long the last one took. */
  private static final long NANOS_MAX = 5_000_000_000L;

  private final AtomicInteger inFlight = new AtomicInteger();
  private final WorkingMemory memory;
  private final Queue<Unwritten> unwritten = new ConcurrentLinkedQueue<>();
  private volatile boolean awaitsMemory;
  private volatile double nanosPerByteToApply = FIRST_NANOS_PER_BYTE;
  private volatile double nanosPerByteToReply = FIRST_NANOS_PER_BYTE;

  /** An entry that has working memory until it is in the log. */
  private record Unwritten(Object entry, WorkingMemory.Grant grant) {}

  LargeCommandThrottle(WorkingMemory memory) {
    this.memory = memory;
  }

  static boolean isLarge(long bytes) {
    return bytes > LARGE_BYTES;
  }

  /** Whether a command of so many bytes must wait for another one. */
  boolean waits(long bytes) {
    return isLarge(bytes) && inFlight.get() > 0;
  }

  /**
   * Runs {@code propose} for an {@code entry} of so many bytes when it has working memory, and then
   * {@code afterwards}. Meanwhile the queue {@link #awaitsMemory}, so that entries keep their
   * order.
   */
  void withMemory(Object entry, long bytes, Runnable propose, Runnable afterwards) {
    WorkingMemory.Grant grant = memory.grant(WorkingMemory.Purpose.REPLICATION);
    awaitsMemory = true;
    var unused =
        grant
            .grow(COPIES * bytes)
            .thenRun(() -> {
              unwritten.add(new Unwritten(entry, grant));
              propose.run();
              awaitsMemory = false;
              afterwards.run();
            });
  }

  boolean awaitsMemory() {
    return awaitsMemory;
  }

  /** The oldest entry that has working memory is in the log. */
  void written() {
    Optional.ofNullable(unwritten.poll()).ifPresent(oldest -> oldest.grant().release());
  }

  /** {@code entry} has its outcome, written or not. */
  void ended(Object entry) {
    for (Unwritten held : unwritten) {
      if (held.entry().equals(entry) && unwritten.remove(held)) {
        held.grant().release();
      }
    }
  }

  /**
   * Whether a command will be applied in time, as it seems from the last one: an outcome that
   * nobody knows is worse than a refusal. With a grace, its apply only has to begin in time.
   */
  boolean lasts(Proposal command) {
    long bytes = command.bytes();
    double nanosPerByte = command.grace.isZero() ? nanosPerByteToReply : nanosPerByteToApply;
    long expected = isLarge(bytes) ? Math.min((long) (nanosPerByte * bytes), NANOS_MAX) : 0;
    return command.deadline.remainingNanos() > expected;
  }

  /** A command of so many bytes was proposed. */
  void proposed(long bytes) {
    if (isLarge(bytes)) {
      inFlight.incrementAndGet();
    }
  }

  /** The apply of a command of so many bytes begins, {@code nanos} after its proposal. */
  void applying(long bytes, long nanos) {
    if (isLarge(bytes)) {
      nanosPerByteToApply = (double) nanos / bytes;
    }
  }

  /** A command of so many bytes has its outcome, after {@code nanos}. */
  void replied(long bytes, long nanos) {
    if (isLarge(bytes)) {
      nanosPerByteToReply = (double) nanos / bytes;
      inFlight.decrementAndGet();
    }
  }
}
