package io.raftwood.bench.compare;

import io.raftwood.bench.json.JsonObject;
import java.util.List;
import java.util.Locale;

/**
 * The results of {@link SettleCommand}.
 *
 * @param startSeconds until the nodes were ready
 */
record SettleReport(String workload, double startSeconds, List<Round> rounds) {
  private static final double FACTOR = 1.5;

  /**
   * A part of the load.
   *
   * @param end in seconds of load
   * @param cpuMicros of all nodes for one request, with that of their compilers
   */
  record Round(double end, double perSecond, double cpuMicros, long failed) {}

  double finalMicros() {
    return Spread.of(rounds.subList(rounds.size() * 3 / 4, rounds.size()), Round::cpuMicros)
        .median();
  }

  /**
   * Seconds of load until the cost stays low. A lone dear round, as from a snapshot, is ignored.
   */
  double settledAfter() {
    double limit = FACTOR * finalMicros();
    for (int i = rounds.size() - 1; i >= 0; i--) {
      if (rounds.get(i).cpuMicros() > limit && (i == 0 || rounds.get(i - 1).cpuMicros() > limit)) {
        return rounds.get(i).end();
      }
    }
    return 0;
  }

  String toTable() {
    StringBuilder table = new StringBuilder("SECOND  PER SECOND  CPU us  FAILED%n".formatted());
    for (Round round : rounds) {
      table.append(
          String.format(
              Locale.ROOT,
              "%6.0f %11.0f %7.0f %7d%n",
              round.end(),
              round.perSecond(),
              round.cpuMicros(),
              round.failed()));
    }
    return table
        + String.format(
            Locale.ROOT,
            "%s: ready after %.0f s; within %.1f times the final %.0f us after %.0f s of load",
            workload,
            startSeconds,
            FACTOR,
            finalMicros(),
            settledAfter());
  }

  String toJson() {
    return new JsonObject()
        .put("workload", workload)
        .put("start_seconds", startSeconds)
        .put("final_cpu_us", finalMicros())
        .put("settled_seconds", settledAfter())
        .put("rounds", rounds.stream().map(SettleReport::json).toList())
        .toString();
  }

  private static JsonObject json(Round round) {
    return new JsonObject()
        .put("second", round.end())
        .put("per_second", round.perSecond())
        .put("cpu_us_per_operation", round.cpuMicros())
        .put("failed", round.failed());
  }
}
