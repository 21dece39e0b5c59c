package io.raftwood.bench.torture.check;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The check that service is back in time after the onset of a fault, and steady from then on. Times
 * are those of the timeline. Thread-safe.
 */
public final class ServiceCheck {
  private final Duration bound;
  private final long steadyGap;
  private final Map<String, List<Long>> successes = new TreeMap<>();
  private final Map<String, String> lastFailures = new TreeMap<>();

  /**
   * A time without a success of one probe.
   *
   * @param sinceOnset from the onset that it is blamed on to its end; 0 if service was steady
   */
  private record Gap(String probe, long start, long end, long sinceOnset) {
    long length() {
      return end - start;
    }
  }

  /** Every gap longer than {@code steadyGap} must end within {@code bound} of its onset. */
  public ServiceCheck(Duration bound, Duration steadyGap) {
    this.bound = bound;
    this.steadyGap = steadyGap.toNanos();
  }

  /** Adds a probe that has to succeed. */
  public synchronized void expect(String probe) {
    successes.put(probe, new ArrayList<>());
  }

  public synchronized void succeeded(String probe, long time) {
    successes.get(probe).add(time);
  }

  public synchronized void failed(String probe, String why) {
    lastFailures.put(probe, why);
  }

  /**
   * The verdict on a fault that was held until {@code end}.
   *
   * @param onsets when it began, and each time that it struck a leader again; ascending
   */
  public synchronized CheckResult result(String name, List<Long> onsets, long end) {
    List<Gap> gaps = new ArrayList<>();
    successes.forEach((probe, times) -> gaps.addAll(gaps(probe, times, onsets, end)));
    Gap worst =
        gaps.stream()
            .max(Comparator.comparingLong(Gap::sinceOnset).thenComparingLong(Gap::length))
            .orElseThrow();
    String detail =
        String.format(
            Locale.ROOT,
            "%.1f s without steady service, bound %d s%s; gap of %.1f s in %s",
            worst.sinceOnset / 1e9,
            bound.toSeconds(),
            onsets.size() > 1 ? ", the worst of " + onsets.size() + " onsets" : "",
            worst.length() / 1e9,
            worst.probe);
    if (worst.sinceOnset <= bound.toNanos()) {
      return CheckResult.passed(name, detail);
    }
    List<String> late =
        gaps.stream()
            .filter(gap -> gap.sinceOnset > bound.toNanos())
            .map(Gap::probe)
            .distinct()
            .toList();
    return CheckResult.failed(
        name,
        detail
            + (worst.end == end ? ", until the fault was healed" : "")
            + " (last failure: "
            + lastFailures.getOrDefault(worst.probe, "none")
            + "); late: "
            + (late.size() == successes.size() ? "all probes" : String.join(", ", late)));
  }

  private List<Gap> gaps(String probe, List<Long> times, List<Long> onsets, long end) {
    long last = onsets.get(0);
    List<Long> ends = new ArrayList<>(times);
    ends.removeIf(time -> time < onsets.get(0) || time > end);
    ends.add(end);
    ends.sort(null);
    List<Gap> gaps = new ArrayList<>();
    for (long time : ends) {
      // The last success can be just before its onset, or long after it if queues fill first.
      long unsteady = last + steadyGap;
      long onset = onsets.stream().filter(at -> at <= unsteady).reduce(Math::max).orElseThrow();
      gaps.add(new Gap(probe, last, time, time > unsteady ? time - onset : 0));
      last = time;
    }
    return gaps;
  }
}
