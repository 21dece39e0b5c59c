package io.raftwood.cli.transfer.follow.changes;

import java.util.Locale;
import java.util.NavigableMap;
import java.util.OptionalLong;
import java.util.TreeMap;

/** How far the cluster is behind the source. Thread-safe. */
public final class FollowLag {
  private static final long SAMPLE_NANOS = 100_000_000;
  private static final long STALE_NANOS = 3_000_000_000L;

  /** When the source was first known to have each offset. */
  private final NavigableMap<Long, Long> seen = new TreeMap<>();

  private OptionalLong reportedNanos = OptionalLong.empty();

  /** Takes the offset that the source has reported. */
  public synchronized void sourceAt(long offset, long nanos) {
    reportedNanos = OptionalLong.of(nanos);
    note(offset, nanos);
  }

  private void note(long offset, long nanos) {
    if (seen.ceilingKey(offset) == null) {
      seen.put(offset, nanos);
    }
  }

  /** Forgets the offsets of a former master. */
  public synchronized void reset() {
    seen.clear();
    reportedNanos = OptionalLong.empty();
  }

  /** Takes a sample, and describes the lag. */
  public synchronized String describe(long applied, long received, long nanos) {
    if (seen.isEmpty() || nanos - seen.lastEntry().getValue() >= SAMPLE_NANOS) {
      note(received, nanos);
    }
    long bytes = Math.max(received, seen.lastKey()) - applied;
    seen.headMap(applied, true).clear();
    long waited = seen.isEmpty() ? 0 : Math.max(0, nanos - seen.firstEntry().getValue());
    boolean known = reportedNanos.isPresent() && nanos - reportedNanos.getAsLong() < STALE_NANOS;
    return String.format(
        Locale.ROOT,
        "offset %d, lag %s%d bytes, %.1f s",
        applied,
        known ? "" : "at least ",
        bytes,
        waited / 1e9);
  }
}
