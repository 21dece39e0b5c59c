package io.raftwood.raft;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Counts, for each possible cut, the atomic requests that a split there would have refused. It
 * counts under both rules, so a change of the rule loses nothing. Takes at most 80 KiB for each
 * command name. Thread-safe.
 */
public final class Crossings {
  private static final long PERIOD_NANOS = Duration.ofHours(6).toNanos();

  /** Including the current period, so that daily jobs are always covered. */
  private static final int PERIODS = 5;

  private static final int NAMED_MAX = 8;

  private final Supplier<SlotRule> rule;
  private final LongSupplier nanoClock;
  private long total;

  /** At each slot, the spans that begin there less those that end there. */
  private final NavigableMap<Long, Map<Series, long[]>> periods = new TreeMap<>();

  private record Series(String command, SlotRule rule) {}

  /** Reports the counts under the cluster's current {@code rule}. */
  public Crossings(Supplier<SlotRule> rule, LongSupplier nanoClock) {
    this.rule = rule;
    this.nanoClock = nanoClock;
  }

  /** Counts a request; {@code command} must be from a fixed set of names. */
  public void count(String command, SlotSpan span) {
    for (SlotRule under : SlotSpan.RULES) {
      if (span.lowest(under) < span.highest(under)) {
        add(new Series(command, under), span.lowest(under), span.highest(under));
      }
    }
  }

  private synchronized void add(Series series, int lowest, int highest) {
    long[] steps =
        periods
            .computeIfAbsent(advance(), period -> new HashMap<>())
            .computeIfAbsent(series, key -> new long[Slot.COUNT]);
    steps[lowest]++;
    steps[highest]--;
    if (series.rule().hashTags() == rule.get().hashTags()) {
      total++;
    }
  }

  /** Drops what has left the window, and returns the current period. */
  private long advance() {
    long now = Math.floorDiv(nanoClock.getAsLong(), PERIOD_NANOS);
    periods.headMap(now - PERIODS, true).clear();
    return now;
  }

  /** By command, the recent requests with keys both below {@code cut} and from it on. */
  public synchronized Map<String, Long> across(int cut) {
    advance();
    Map<String, Long> counts = new TreeMap<>();
    for (Map<Series, long[]> period : periods.values()) {
      period.forEach(
          (series, steps) -> {
            long count = Arrays.stream(steps).limit(cut).sum();
            if (count > 0 && series.rule().hashTags() == rule.get().hashTags()) {
              counts.merge(series.command(), count, Long::sum);
            }
          });
    }
    return counts;
  }

  /** The requests with keys in several slots since the process started. */
  public synchronized long total() {
    return total;
  }

  /** Why a split at {@code cut} is refused, given the {@code counts} of all nodes. */
  public static String refusal(int cut, Map<String, Long> counts) {
    String commands =
        counts.entrySet().stream()
            .sorted(
                Map.Entry.<String, Long>comparingByValue()
                    .reversed()
                    .thenComparing(Map.Entry::getKey))
            .limit(NAMED_MAX)
            .map(count -> count.getKey() + " (" + count.getValue() + ")")
            .collect(Collectors.joining(", ", "", counts.size() > NAMED_MAX ? " and others" : ""));
    return ("a split at slot %d would break requests of the last day that use keys on both sides: %s."
            + " Give such keys a common hash tag ('raftwood admin hash-tags'), or use --force")
        .formatted(cut, commands);
  }
}
