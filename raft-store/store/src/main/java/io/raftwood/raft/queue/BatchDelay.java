package io.raftwood.raft.queue;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * The adaptive batching delay: how long a batch (a log entry, a read index, a message to another
 * node) waits for requests that are about to arrive. Each batch costs the same syncs, messages and
 * wake-ups, however small. Closed-loop clients, which wait for a reply before their next request,
 * return together and should be sent together: a batch that leaves early splits them for good.
 *
 * <p>Clients count as closed-loop if hardly any request arrives while a batch is in flight.
 * Otherwise waiting for all only costs time, and is retried with exponential backoff. A lone client
 * never waits, and neither do clients who pause between their requests ({@link DelayCredit}).
 *
 * <p>Between distant nodes, batches wait for no clients, but {@link Overlap}. Thread-safe.
 */
public final class BatchDelay {
  private static final long NANOS_MAX = Duration.ofMillis(20).toNanos();

  /** The time for a client to read a reply and send again, and for this node to read that. */
  private static final long NANOS_PER_REQUEST = 50_000;

  /**
   * Fewer requests than this mean a modest load, with CPU time to spare. A long wait for strangers
   * would add a quarter to their latency, and save a twentieth of the CPU time.
   */
  private static final int FEW = 12;

  private static final int TRUST_MAX = 8;
  private static final int TRUST_AT_FIRST = 4;
  private static final int TRUST_LOST = 2;

  private static final int REST_MIN = 16;
  private static final int REST_MAX = 256;

  private final LongSupplier nanoClock;
  private final DelayAlarm alarm;
  private final boolean waitsForStrangers;
  private final long nanosMax;
  private final Overlap overlap;
  private final DelayCredit credit = new DelayCredit();

  private int trust = TRUST_AT_FIRST;
  private int nextRest = REST_MIN;
  private int rest;

  /** The requests that were there at the last two replies, the later first. */
  private final int[] earlier = new int[2];

  private int expected;
  private long untilNanos;
  private boolean waiting;

  /** Wakes the queue when the time is up. */
  @FunctionalInterface
  public interface Alarm {
    /** Has {@code task} run in {@code nanos}, on a thread of its own. */
    void ring(long nanos, Runnable task);
  }

  private BatchDelay(
      LongSupplier nanoClock,
      Alarm alarm,
      boolean waitsForStrangers,
      long nanosMax,
      LongSupplier distanceNanos) {
    this.nanoClock = nanoClock;
    this.alarm = new DelayAlarm(nanoClock, alarm);
    this.waitsForStrangers = waitsForStrangers;
    this.nanosMax = nanosMax;
    overlap = new Overlap(distanceNanos, nanoClock.getAsLong());
  }

  /**
   * A delay that waits only for closed-loop clients.
   *
   * @param nanoClock as {@link System#nanoTime}
   * @param distanceNanos the network's round-trip time for a batch
   */
  public static BatchDelay ofReturning(
      LongSupplier nanoClock, Alarm alarm, LongSupplier distanceNanos) {
    return new BatchDelay(nanoClock, alarm, false, NANOS_MAX, distanceNanos);
  }

  /** A delay that also waits, more briefly, for other clients: for very expensive batches. */
  public static BatchDelay ofAll(LongSupplier nanoClock, Alarm alarm, LongSupplier distanceNanos) {
    return new BatchDelay(nanoClock, alarm, true, NANOS_MAX, distanceNanos);
  }

  /** Never waits. */
  public static BatchDelay none() {
    return new BatchDelay(() -> 0, (nanos, task) -> {}, false, 0, () -> 0);
  }

  /** The network's round-trip time for a batch. */
  long distanceNanos() {
    return overlap.distanceNanos();
  }

  /** Whether a batch need not wait for those in flight, but only until it is {@link #complete}. */
  public boolean overlaps() {
    return overlap.isOn();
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
    overlap.replied(journey);
    if (returning()) {
      expected = there;
      untilNanos = now + Math.min(nanosMax, 2 * journey + there * NANOS_PER_REQUEST);
    } else {
      expected = waitsForStrangers ? there - there / 8 : 0;
      untilNanos = now + Math.min(nanosMax, there < FEW ? journey / 2 : journey);
    }
    alarm.expect(waiting ? untilNanos - now : 0);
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
    alarm.release();
    if (overlaps()) {
      return isSpaced(retry);
    }
    if (requests < expected) {
      boolean inTime = untilNanos - now() > 0;
      if (inTime && (waiting || credit.allows(requests))) {
        waiting = true;
        return !alarm.holdUntil(untilNanos, retry);
      }
      if ((inTime || waiting) && returning()) {
        learn(-TRUST_LOST);
      }
      expected = 0;
    }
    credit.leaves(requests);
    return true;
  }

  private boolean isSpaced(Runnable retry) {
    if (holdsUntil(overlap.gapEndsNanos(), retry)) {
      return false;
    }
    overlap.leaves(now());
    return true;
  }

  /** Whether {@code atNanos} is still to come; {@code retry} is then called by that time. */
  boolean holdsUntil(long atNanos, Runnable retry) {
    return atNanos - now() > 0 && alarm.holdUntil(atNanos, retry);
  }
}
