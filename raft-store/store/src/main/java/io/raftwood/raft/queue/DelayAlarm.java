package io.raftwood.raft.queue;

import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * Ends the delays of a {@link BatchDelay}, with as few wake-ups of the timer as it can.
 * Thread-safe.
 */
final class DelayAlarm {
  private final LongSupplier nanoClock;
  private final BatchDelay.Alarm timer;

  /** Whether the next batch is being delayed. */
  private boolean heldBack;

  /** The expected maximum delay of the next batch; 0 if none or unknown. */
  private long nextWaitNanos;

  /** Whether an alarm is set, and when it rings. */
  private boolean alarmed;

  private long ringsAtNanos;

  DelayAlarm(LongSupplier nanoClock, BatchDelay.Alarm timer) {
    this.nanoClock = nanoClock;
    this.timer = timer;
  }

  /** The next batch will probably be delayed by up to {@code nanos}; 0 if not. */
  synchronized void expect(long nanos) {
    nextWaitNanos = nanos;
  }

  /** No batch is being delayed. */
  synchronized void release() {
    heldBack = false;
  }

  /** Has {@code retry} run by {@code atNanos}; false if the node stops, and nobody would run it. */
  synchronized boolean holdUntil(long atNanos, Runnable retry) {
    // An earlier alarm, set for a batch that left in time, will do: it causes a retry.
    heldBack = (alarmed && ringsAtNanos - atNanos <= 0) || set(atNanos, retry);
    return heldBack;
  }

  private boolean set(long atNanos, Runnable retry) {
    try {
      timer.ring(
          atNanos - nanoClock.getAsLong(),
          () -> {
            rung(atNanos, retry);
            retry.run();
          });
    } catch (RejectedExecutionException e) {
      return false;
    }
    alarmed = true;
    ringsAtNanos = atNanos;
    return true;
  }

  /**
   * Setting an alarm wakes the timer thread. That is awake now, so it sets the next alarm itself
   * while batches keep being delayed.
   */
  private synchronized void rung(long atNanos, Runnable retry) {
    if (atNanos != ringsAtNanos) {
      return; // an earlier one was set in its place
    }
    alarmed = false;
    if (!heldBack && nextWaitNanos > 0) {
      set(nanoClock.getAsLong() + nextWaitNanos, retry);
      nextWaitNanos = 0;
    }
  }
}
