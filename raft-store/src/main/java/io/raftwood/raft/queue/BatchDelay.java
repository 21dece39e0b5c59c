package io.raftwood.raft.queue;

import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.LongSupplier;

/**
 * How long a shipment (a log entry, a read index, a message to another node) waits for requests
 * that are about to come. Each costs the same syncs, messages and wake-ups, however little it
 * carries. Clients that wait for an answer before they ask again come back together, and should
 * leave together: a shipment that leaves ahead of them splits them for good.
 *
 * <p>Whether clients do is learned: then hardly anybody asks while a shipment is under way. If not,
 * waiting for all of them only costs time; after some shipments it is tried again, ever more
 * seldom. A lone client never waits.
 *
 * <p>Thread-safe.
 */
public final class BatchDelay {
  private static final long NANOS_MAX = Duration.ofMillis(20).toNanos();

  /** For the client to read an answer and ask again, and for this node to read that. */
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

  private int expected;
  private long untilNanos;
  private boolean waiting;

  /** Whether the next shipment has not left yet, and waits. */
  private boolean heldBack;

  /** How long the next shipment will probably wait at most; 0 if it will not, or nobody knows. */
  private long nextWaitNanos;

  /** Whether an alarm is under way, and when it rings. */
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
   * Waits only for those who wait for answers themselves.
   *
   * @param nanoClock as {@link System#nanoTime}
   */
  public static BatchDelay ofReturning(LongSupplier nanoClock, Alarm alarm) {
    return new BatchDelay(nanoClock, alarm, false, NANOS_MAX);
  }

  /**
   * Waits for whoever comes, if not for as long: for shipments so dear that all gain by fewer.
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

  /** The time that a shipment's journey is measured by. */
  public long now() {
    return nanoClock.getAsLong();
  }

  /** Whether those who ask wait for their answers, as far as is known. */
  public synchronized boolean returning() {
    return trust > 0;
  }

  /**
   * A shipment of {@code replied} requests that left at {@code sentNanos} is answered; {@code
   * waits} others wait for the next one.
   */
  public synchronized void replied(long sentNanos, int replied, int waits) {
    learn(4 * waits <= replied ? 1 : -TRUST_LOST);
    int there = replied + waits;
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
   * Whether the next shipment should leave, with the {@code requests} that wait. If not, {@code
   * retry} is called when it should.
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
    // An earlier alarm, of a shipment that left in time, does as well: then this asks again.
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
   * To set an alarm wakes its thread. That is awake now, so it sets the next one itself while
   * shipments keep waiting.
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
