package io.raftwood.raft.queue;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * The adaptive batching delay: how long a batch (a log entry, a read index, a message to another
 * node) waits for requests that are about to arrive. Each batch costs the same syncs, messages and
 * wake-ups, however small. Closed-loop clients, which wait for a reply before their next request,
 * return together and should be sent together: a batch that leaves early splits them for good.
 *
 * <p>Clients count as closed-loop if hardly any request arrives while a batch is in flight.
 * Otherwise waiting for all only costs time, and is retried with exponential backoff. A lone client
 * never waits. Thread-safe.
 */
public final class BatchDelay {
  private static final long NANOS_MAX = Duration.ofMillis(20).toNanos();

  /** The time for a client to read a reply and send again, and for this node to read that. */
  private static final long NANOS_PER_REQUEST = 50_000;

  private static final int TRUST_MAX = 8;
  private static final int TRUST_AT_FIRST = 4;
  private static final int TRUST_LOST = 2;

  private static final int REST_MIN = 16;
  private static final int REST_MAX = 256;

  private final LongSupplier nanoClock;
  private final Alarm alarm;
  private final boolean waitsForStrangers;
  private final long nanosMax;

  private int trust = TRUST_AT_FIRST;
  private int nextRest = REST_MIN;
  private int rest;

  /** The requests that were there at the last two replies, the later first. */
  private final int[] earlier = new int[2];

  private int expected;
  private long untilNanos;
  private boolean waiting;

  /** Whether the next batch is being delayed. */
  private boolean heldBack;

  /** The expected maximum delay of the next batch; 0 if none or unknown. */
  private long nextWaitNanos;

  /** Whether an alarm is set, and when it rings. */
  private boolean alarmed;

  private long ringsAtNanos;

  /** Wakes the queue when the time is up. */
  @FunctionalInterface
  public interface Alarm {
    /** Has {@code task} run in {@code nanos}, on a thread of its own. */
    void ring(long nanos, Runnable task);
  }

  private BatchDelay(
      LongSupplier nanoClock, Alarm alarm, boolean waitsForStrangers, long nanosMax) {
    this.nanoClock = nanoClock;
    this.alarm = alarm;
    this.waitsForStrangers = waitsForStrangers;
    this.nanosMax = nanosMax;
  }

  /**
   * A delay that waits only for closed-loop clients.
   *
   * @param nanoClock as {@link System#nanoTime}
   */
  public static BatchDelay ofReturning(LongSupplier nanoClock, Alarm alarm) {
    return new BatchDelay(nanoClock, alarm, false, NANOS_MAX);
  }

  /**
   * A delay that also waits, more briefly, for other clients: for very expensive batches.
   *
   * @param nanoClock as {@link System#nanoTime}
   */
  public static BatchDelay ofAll(LongSupplier nanoClock, Alarm alarm) {
    return new BatchDelay(nanoClock, alarm, true, NANOS_MAX);
  }

  /** Never waits. */
  public static BatchDelay none() {
    return new BatchDelay(() -> 0, (nanos, task) -> {}, false, 0);
  }

  /** The clock by which a batch's round trip is measured. */
  public long now() {
    return nanoClock.getAsLong();
  }

  /** Whether the clients appear to be closed-loop. */
  public synchronized boolean returning() {
    return trust > 0;
  }

  /**
   * Records the reply to a batch of {@code replied} requests sent at {@code sentNanos}; {@code
   * waits} others are queued.
   */
  public synchronized void replied(long sentNanos, int replied, int waits) {
    learn(4 * waits <= replied ? 1 : -TRUST_LOST);
    int there = waitsForStrangers ? recentPeak(replied + waits) : replied + waits;
    long now = now();
    long journey = now - sentNanos;
    if (returning()) {
      expected = there;
      untilNanos = now + Math.min(nanosMax, 2 * journey + there * NANOS_PER_REQUEST);
    } else {
      expected = waitsForStrangers ? there - there / 8 : 0;
      untilNanos = now + Math.min(nanosMax, journey);
    }
    nextWaitNanos = waiting ? untilNanos - now : 0;
    waiting = false;
  }

  /**
   * One reply can cause two requests: a push is followed by the next push and by a pop, and that by
   * an acknowledgement. Judged by the last batch alone, these stages would take turns for good.
   */
  private int recentPeak(int there) {
    int peak = Math.max(there, Math.max(earlier[0], earlier[1]));
    earlier[1] = earlier[0];
    earlier[0] = there;
    return peak;
  }

  private void learn(int change) {
    if (trust > 0) {
      trust = Math.min(TRUST_MAX, trust + change);
      if (trust == TRUST_MAX) {
        nextRest = REST_MIN;
      } else if (trust <= 0) {
        rest = nextRest;
        nextRest = Math.min(REST_MAX, 2 * nextRest);
      }
    } else if (--rest <= 0) {
      trust = TRUST_AT_FIRST;
    }
  }

  /**
   * Whether the next batch should leave, with the {@code requests} that wait. If not, {@code retry}
   * is called when it should.
   */
  public synchronized boolean complete(int requests, Runnable retry) {
    heldBack = false;
    if (requests >= expected) {
      return true;
    }
    long left = untilNanos - now();
    if (left <= 0) {
      if (waiting && returning()) {
        learn(-TRUST_LOST);
      }
      expected = 0;
      return true;
    }
    waiting = true;
    // An earlier alarm, set for a batch that left in time, will do: it causes a retry.
    heldBack = (alarmed && ringsAtNanos - untilNanos <= 0) || setAlarm(untilNanos, left, retry);
    return !heldBack;
  }

  private boolean setAlarm(long atNanos, long nanos, Runnable retry) {
    try {
      alarm.ring(
          nanos,
          () -> {
            rung(atNanos, retry);
            retry.run();
          });
    } catch (RejectedExecutionException e) {
      return false; // the node stops, nobody would wake the queue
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
      setAlarm(now() + nextWaitNanos, nextWaitNanos, retry);
      nextWaitNanos = 0;
    }
  }
}
