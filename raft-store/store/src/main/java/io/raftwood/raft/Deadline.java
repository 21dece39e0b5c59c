package io.raftwood.raft;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * The deadline of a request, on the monotonic clock.
 *
 * @param nanoTime in the scale of {@link System#nanoTime}
 */
public record Deadline(long nanoTime) {
  private static final long POLL_NANOS = 5_000_000;

  public static Deadline after(Duration duration) {
    return new Deadline(System.nanoTime() + duration.toNanos());
  }

  /** Nanoseconds left; zero or negative after the deadline. */
  public long remainingNanos() {
    return nanoTime - System.nanoTime();
  }

  /** Milliseconds left, rounded up; zero after the deadline. */
  public long remainingMillis() {
    return Math.max(0, (remainingNanos() + 999_999) / 1_000_000);
  }

  public boolean passed() {
    return remainingNanos() <= 0;
  }

  /** Blocks, polling, until {@code done} holds; false if the deadline passes first. */
  public boolean await(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      if (passed()) {
        return false;
      }
      LockSupport.parkNanos(POLL_NANOS);
    }
    return true;
  }
}
