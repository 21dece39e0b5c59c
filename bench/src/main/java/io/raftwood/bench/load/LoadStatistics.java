package io.raftwood.bench.load;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.HdrHistogram.Histogram;

/** One loop's counters for the measured window. Not thread-safe; merged after the loops end. */
public final class LoadStatistics {
  private static final long HIGHEST_NANOS = 300_000_000_000L;
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final int STATUS_OK = 200;

  private final Histogram nanos = new Histogram(1_000, HIGHEST_NANOS, 3);
  private final Map<String, Long> errors = new TreeMap<>();
  private final List<Histogram> seconds = new ArrayList<>();
  private long responded;

  /**
   * Counts a response.
   *
   * @param sinceNanos when it came, counted from the beginning of the measured window
   */
  void respond(int status, long latencyNanos, long sinceNanos) {
    responded++;
    if (status == STATUS_OK) {
      long latency = Math.min(latencyNanos, HIGHEST_NANOS);
      nanos.recordValue(latency);
      second((int) Math.max(0, sinceNanos / NANOS_PER_SECOND)).recordValue(latency);
    } else {
      error("status " + status);
    }
  }

  private Histogram second(int number) {
    while (seconds.size() <= number) {
      seconds.add(new Histogram(1_000, HIGHEST_NANOS, 2));
    }
    return seconds.get(number);
  }

  void error(String kind) {
    errors.merge(kind, 1L, Long::sum);
  }

  /** Adds what {@code other} counted. */
  void add(LoadStatistics other) {
    nanos.add(other.nanos);
    other.errors.forEach((kind, count) -> errors.merge(kind, count, Long::sum));
    responded += other.responded;
    for (int i = 0; i < other.seconds.size(); i++) {
      second(i).add(other.seconds.get(i));
    }
  }

  /** Responses of any status. */
  long responded() {
    return responded;
  }

  /** Latencies of the responses with status 200, in nanoseconds. */
  Histogram nanos() {
    return nanos;
  }

  /** Latencies as {@link #nanos}, of each second of the measured window. */
  List<Histogram> seconds() {
    return seconds;
  }

  /** Failures by kind: {@code status N}, {@code time-out}, {@code broken connection}. */
  Map<String, Long> errors() {
    return errors;
  }
}
