package io.raftwood.it;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for conditions with deadlines. */
public final class Await {
  private static final long POLL_NANOS_MIN = 20_000_000;
  private static final long POLL_NANOS_MAX = 250_000_000;

  /** A poll can cost the nodes 20 ms of CPU, so the pause grows to this part of the wait so far. */
  private static final int POLL_DIVISOR = 8;

  /** For machines that are busy with something else: each limit times this. */
  private static final int PATIENCE = TestSettings.number("patience", 1);

  private Await() {}

  /** A condition that may fail to find out. */
  public interface Condition {
    /** Whether it holds; an exception counts as no. */
    boolean holds() throws Exception;
  }

  /**
   * Waits until {@code condition} holds.
   *
   * @param diagnosis what to add to the failure
   * @throws AssertionError after {@code limit}, with the last exception as its cause
   */
  public static void until(
      String what, Duration limit, Condition condition, Supplier<String> diagnosis) {
    long begin = System.nanoTime();
    long deadline = begin + PATIENCE * limit.toNanos();
    Exception last = null;
    do {
      try {
        if (condition.holds()) {
          return;
        }
      } catch (Exception e) {
        last = e;
      }
      long backOff = (System.nanoTime() - begin) / POLL_DIVISOR;
      pause(Math.max(POLL_NANOS_MIN, Math.min(backOff, POLL_NANOS_MAX)));
    } while (System.nanoTime() - deadline < 0);
    throw new AssertionError("not within " + limit + ": " + what + "\n" + diagnosis.get(), last);
  }

  /** Waits without a diagnosis. */
  public static void until(String what, Duration limit, Condition condition) {
    until(what, limit, condition, () -> "");
  }

  /** Lets {@code nanos} pass: the pace of a client, never a wait for something to happen. */
  public static void pause(long nanos) {
    long deadline = System.nanoTime() + nanos;
    for (long left = nanos; left > 0; left = deadline - System.nanoTime()) {
      LockSupport.parkNanos(left);
    }
  }
}
