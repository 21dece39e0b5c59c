package io.raftwood.server.samples;

import io.raftwood.admin.NodeSample;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/** The samples of the last hour: at most one for each node and step. Thread-safe. */
final class SampleStore {
  /** By how much another node's clock may be ahead. */
  static final int AHEAD_SECONDS = 60;

  /** Until this age a step lacks the samples of other nodes, and would show as a drop. */
  static final int SETTLING_SECONDS = 2;

  private final LongSupplier secondClock;
  private final NavigableMap<Long, Map<String, NodeSample>> steps = new TreeMap<>();

  /** An empty store; {@code secondClock} is the wall clock. */
  SampleStore(LongSupplier secondClock) {
    this.secondClock = secondClock;
  }

  /** Keeps those of {@code samples} that are new, and drops all that are outside the hour. */
  synchronized void add(List<NodeSample> samples) {
    for (NodeSample sample : samples) {
      steps
          .computeIfAbsent(sample.second(), second -> new TreeMap<>())
          .putIfAbsent(sample.node(), sample);
    }
    long now = secondClock.getAsLong();
    steps.headMap(now - NodeSample.KEPT_SECONDS, true).clear();
    steps.tailMap(now + AHEAD_SECONDS, false).clear();
  }

  /** The samples of the steps that are complete, oldest first. */
  List<NodeSample> settled() {
    return between(0, secondClock.getAsLong() - SETTLING_SECONDS);
  }

  /** The samples later than {@code second}, oldest first. */
  List<NodeSample> after(long second) {
    return between(second, Long.MAX_VALUE);
  }

  /** The time of the newest sample of {@code node}; 0 if there is none. */
  synchronized long newest(String node) {
    return steps.descendingMap().entrySet().stream()
        .filter(step -> step.getValue().containsKey(node))
        .mapToLong(Map.Entry::getKey)
        .findFirst()
        .orElse(0);
  }

  private synchronized List<NodeSample> between(long after, long last) {
    return steps.subMap(after, false, Math.max(after, last), true).values().stream()
        .flatMap(step -> step.values().stream())
        .toList();
  }
}
