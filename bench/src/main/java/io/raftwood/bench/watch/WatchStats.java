package io.raftwood.bench.watch;

import io.raftwood.bench.json.JsonObject;
import java.util.Locale;

/**
 * The results of one run of {@link WatchRound}.
 *
 * @param server its name
 * @param watchers how many clients watched
 * @param putsPerSecond that were acknowledged
 * @param changesPerSecond that all watchers together were told of
 * @param cpuMicrosPerSecond of all servers together
 * @param put how long timed puts took, in microseconds
 * @param delay from the response to a timed put until watchers knew, in microseconds
 * @param missing how many changes of timed puts did not come to those who watched them
 * @param lost how many watchers were refused, or lost their connection
 */
record WatchStats(
    String server,
    int watchers,
    double putsPerSecond,
    double changesPerSecond,
    double cpuMicrosPerSecond,
    Times put,
    Times delay,
    long missing,
    int lost) {
  /**
   * Percentiles of durations.
   *
   * @param p50 what half of them did not exceed
   * @param p99 what 99 percent did not exceed
   */
  record Times(long p50, long p99) {
    /** Those of {@code sorted}; 0 if there are none. */
    static Times of(long... sorted) {
      return new Times(at(sorted, 50), at(sorted, 99));
    }

    private static long at(long[] sorted, int percent) {
      return sorted.length == 0 ? 0 : sorted[(sorted.length - 1) * percent / 100];
    }
  }

  /** The titles of {@link #row}. */
  static String head() {
    return String.format(
        Locale.ROOT,
        "%-9s %8s %8s %10s %10s %13s %10s %10s %12s %12s %8s %5s",
        "SERVER",
        "WATCHERS",
        "PUTS/S",
        "CHANGES/S",
        "CPU us/PUT",
        "CPU us/CHANGE",
        "PUT p50 us",
        "PUT p99 us",
        "DELAY p50 us",
        "DELAY p99 us",
        "MISSING",
        "LOST");
  }

  String row() {
    return String.format(
        Locale.ROOT,
        "%-9s %8d %8.0f %10.0f %10.1f %13s %10d %10d %12d %12d %8d %5d",
        server,
        watchers,
        putsPerSecond,
        changesPerSecond,
        cpuMicrosPerSecond / putsPerSecond,
        changesPerSecond == 0
            ? "-"
            : String.format(Locale.ROOT, "%.2f", cpuMicrosPerSecond / changesPerSecond),
        put.p50,
        put.p99,
        delay.p50,
        delay.p99,
        missing,
        lost);
  }

  JsonObject json() {
    return new JsonObject()
        .put("server", server)
        .put("watchers", watchers)
        .put("putsPerSecond", putsPerSecond)
        .put("changesPerSecond", changesPerSecond)
        .put("cpuMicrosPerSecond", cpuMicrosPerSecond)
        .put("putP50Micros", put.p50)
        .put("putP99Micros", put.p99)
        .put("delayP50Micros", delay.p50)
        .put("delayP99Micros", delay.p99)
        .put("missing", missing)
        .put("lost", lost);
  }
}
