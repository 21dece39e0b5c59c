package io.raftwood.top;

import io.raftwood.bytes.Bytes;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/**
 * Estimates the cost of a node's requests in the last minute. Thread-safe; a request that is not
 * sampled takes no lock and writes nothing shared.
 *
 * <p>Each second begins by sampling every request, and halves the rate after every {@value
 * #SAMPLES_PER_RATE} samples. So a quiet node counts exactly, and work and memory grow with the
 * logarithm of the traffic. A sample is weighted by the inverse of its probability.
 */
public final class RequestSampler {
  public static final int KEPT_SECONDS = 60;

  private static final int SAMPLES_PER_RATE = 128;
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

  /** A request counts as ordinary up to about 4 KiB and 4 ms. */
  private static final int BYTES_SHIFT = 12;

  private static final int NANOS_SHIFT = 22;

  private final Deque<Second> past = new ArrayDeque<>();
  private CostTable current = new CostTable();
  private int samples;
  private volatile long endNanos;
  private volatile int halvings;

  private record Second(long endNanos, List<CostTable.Row> rows) {}

  /** All times are in the scale of {@link System#nanoTime}. */
  public RequestSampler(long now) {
    endNanos = now + SECOND;
  }

  /**
   * Decides on a request that has just ended. Large and slow ones are likelier samples, since a few
   * of them can make up most of a sum.
   *
   * @return the weight with which to {@link #add} it; 0 if it is no sample
   */
  public long draw(long now, long bytes, long nanos) {
    int doublings =
        Long.SIZE - Long.numberOfLeadingZeros((bytes >> BYTES_SHIFT) | (nanos >> NANOS_SHIFT));
    long weight = now - endNanos >= 0 ? 1 : 1L << Math.max(0, halvings - doublings);
    return (ThreadLocalRandom.current().nextLong() & (weight - 1)) == 0 ? weight : 0;
  }

  /** Counts a sample, whose {@code cost} is weighted. */
  public synchronized void add(long now, Requester from, Optional<Subject> key, Cost cost) {
    advance(now);
    count(Subject.named(Subject.Kind.API, from.api()), cost);
    count(Subject.named(Subject.Kind.USER, from.user()), cost);
    if (from.database() != Subject.NO_DATABASE) {
      count(new Subject(Subject.Kind.DATABASE, from.database(), Bytes.EMPTY), cost);
    }
    key.ifPresent(subject -> count(subject, cost));
    samples++;
    halvings = samples / SAMPLES_PER_RATE;
  }

  private void count(Subject subject, Cost cost) {
    current.add(new CostTable.Row(subject, cost));
  }

  /** The costliest subjects of the last whole {@code seconds}. May take milliseconds. */
  public List<CostTable.Row> last(int seconds, long now) {
    CostTable sum = new CostTable();
    ended(seconds, now).forEach(second -> second.rows.forEach(sum::add));
    return sum.costliest();
  }

  private synchronized List<Second> ended(int seconds, long now) {
    advance(now);
    return past.stream().filter(second -> endNanos - second.endNanos <= seconds * SECOND).toList();
  }

  private void advance(long now) {
    long end = endNanos;
    if (now - end < 0) {
      return;
    }
    if (past.size() == KEPT_SECONDS) {
      past.removeFirst();
    }
    past.addLast(new Second(end, current.costliest()));
    current = new CostTable();
    samples = 0;
    halvings = 0;
    endNanos = now + SECOND - (now - end) % SECOND;
  }
}
