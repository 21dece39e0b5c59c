package io.raftwood.bench.compare;

import io.raftwood.bench.json.JsonObject;
import io.raftwood.bench.load.LoadReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The results of a comparison: the median of the rounds, with the lowest and the highest.
 *
 * @param reports of each cell, one for each round
 * @param floors what the machine can do at best
 * @param roundTrip between the servers; unless zero, the median latency is also given in round
 *     trips
 * @param notes lines about the peers and the load
 */
record CompareReport(
    Map<CompareRun.Cell, List<LoadReport>> reports,
    Floors floors,
    Duration roundTrip,
    List<String> notes) {
  private static final double P50 = 50;
  private static final double P99 = 99;

  /** A table for people, with the notes below it. */
  String toTable() {
    List<String> lines = new ArrayList<>();
    lines.add(
        String.format(
                Locale.ROOT,
                "%-17s %-15s %5s %18s %26s %9s %9s %7s",
                "WORKLOAD",
                "SERVER",
                "CONNS",
                "OPERATIONS/S",
                "SERVER CPU us/OPERATION",
                "p50 us",
                "p99 us",
                "ERRORS")
            + (roundTrip.isZero() ? "" : "  p50 ROUND TRIPS"));
    reports.forEach((cell, rounds) -> lines.add(row(cell, rounds) + roundTrips(rounds)));
    lines.add("");
    lines.addAll(floors.notes());
    lines.addAll(notes);
    return String.join(System.lineSeparator(), lines);
  }

  private static String row(CompareRun.Cell cell, List<LoadReport> rounds) {
    return String.format(
        Locale.ROOT,
        "%-17s %-15s %5d %18s %26s %9.0f %9.0f %7d",
        cell.workload().token(),
        cell.peer(),
        cell.connections(),
        Spread.of(rounds, LoadReport::perSecond).text(0),
        Spread.of(rounds, CompareReport::cpu).text(1),
        Spread.of(rounds, report -> report.micros(P50)).median(),
        Spread.of(rounds, report -> report.micros(P99)).median(),
        rounds.stream().mapToLong(LoadReport::failed).sum());
  }

  private String roundTrips(List<LoadReport> rounds) {
    if (roundTrip.isZero()) {
      return "";
    }
    double micros = roundTrip.toNanos() / 1e3;
    return "  " + Spread.of(rounds, report -> report.micros(P50) / micros).text(2);
  }

  private static double cpu(LoadReport report) {
    return report.cpuMicrosPerOperation().orElse(Double.NaN);
  }

  /** One line of JSON: every report, and the notes. */
  String toJson() {
    List<JsonObject> cells = new ArrayList<>();
    reports.forEach((cell, rounds) ->
        cells.add(
            new JsonObject()
                .put("workload", cell.workload().token())
                .put("server", cell.peer())
                .put("connections", cell.connections())
                .put("rounds", rounds.stream().map(LoadReport::json).toList())));
    JsonObject json = new JsonObject().put("results", cells).put("floors", floors.json());
    json.put("round_trip_ms", roundTrip.toMillis());
    return json.put("notes", String.join("\n", notes)).toString();
  }
}
