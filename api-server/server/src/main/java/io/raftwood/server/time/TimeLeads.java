package io.raftwood.server.time;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * A lower bound on how far replicated time is ahead of this node's wall clock. An idle group
 * records its time only every few minutes, so time is counted on from when a stamp was first seen
 * here; the lead would otherwise seem to shrink in between. Thread-safe.
 */
final class TimeLeads {
  private final LongSupplier nanos;
  private final LongSupplier wallMillis;
  private final Map<String, Stamp> stamps = new HashMap<>();

  /** {@code nanos} is a monotonic clock. */
  TimeLeads(LongSupplier nanos, LongSupplier wallMillis) {
    this.nanos = nanos;
    this.wallMillis = wallMillis;
  }

  private record Stamp(long millis, long seenNanos) {}

  /** The lead of each group, given the replicated time that it has applied. */
  synchronized Map<String, Duration> of(Map<String, Long> appliedMillis) {
    long now = nanos.getAsLong();
    long wall = wallMillis.getAsLong();
    stamps.keySet().retainAll(appliedMillis.keySet());
    Map<String, Duration> leads = new TreeMap<>();
    appliedMillis.forEach((group, millis) -> {
      Stamp stamp =
          stamps.merge(
              group,
              new Stamp(millis, now),
              (old, fresh) -> old.millis == fresh.millis ? old : fresh);
      long time = millis + Duration.ofNanos(now - stamp.seenNanos).toMillis();
      leads.put(group, Duration.ofMillis(Math.max(0, time - wall)));
    });
    return leads;
  }
}
