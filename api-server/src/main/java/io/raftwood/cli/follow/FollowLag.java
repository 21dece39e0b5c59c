package io.raftwood.cli.follow;

import java.util.Locale;
import java.util.NavigableMap;
import java.util.TreeMap;

/** How far the cluster is behind what has been received. Not thread-safe. */
public final class FollowLag {
  private static final long SAMPLE_NANOS = 100_000_000;

  /** When each offset had been received. */
  private final NavigableMap<Long, Long> arrivals = new TreeMap<>();

  /** Takes a sample, and describes the lag. */
  public String describe(long applied, long received, long nanos) {
    if (arrivals.isEmpty() || nanos - arrivals.lastEntry().getValue() >= SAMPLE_NANOS) {
      arrivals.putIfAbsent(received, nanos);
    }
    arrivals.headMap(applied, true).clear();
    long waited = arrivals.isEmpty() ? 0 : nanos - arrivals.firstEntry().getValue();
    return String.format(
        Locale.ROOT, "offset %d, lag %d bytes, %.1f s", applied, received - applied, waited / 1e9);
  }
}
