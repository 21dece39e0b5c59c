package io.raftwood.bench.compare;

import io.raftwood.bench.json.JsonObject;
import io.raftwood.bench.load.LoadReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/** The results of {@link ColdCommand}, second by second. */
record ColdReport(List<Turn> turns) {
  private static final double MICROS_PER_MILLI = 1000;
  private static final String ROW = "%-10s %6s %9s %8s %8s  %s";

  /**
   * The load on one server.
   *
   * @param events what happened to the server, by the second of the load, from 0
   */
  record Turn(String server, LoadReport load, Map<Integer, String> events) {}

  /** For people: a row for each second, and one for all of them. */
  String toTable() {
    List<String> lines = new ArrayList<>();
    lines.add(ROW.formatted("SERVER", "SECOND", "ANSWERS", "p99 ms", "MAX ms", "").stripTrailing());
    for (Turn turn : turns) {
      List<LoadReport.Second> seconds = turn.load().eachSecond();
      for (int i = 0; i < seconds.size(); i++) {
        lines.add(
            row(turn, Integer.toString(i + 1), seconds.get(i), turn.events().getOrDefault(i, "")));
      }
      LoadReport load = turn.load();
      long responses = seconds.stream().mapToLong(LoadReport.Second::operations).sum();
      LoadReport.Second all =
          new LoadReport.Second(responses, load.micros(50), load.micros(99), load.micros(100));
      lines.add(row(turn, "all", all, load.failed() + " failed"));
    }
    return String.join(System.lineSeparator(), lines);
  }

  private static String row(Turn turn, String second, LoadReport.Second figures, String remark) {
    return ROW.formatted(
            turn.server(),
            second,
            figures.operations(),
            millis(figures.p99()),
            millis(figures.max()),
            remark)
        .stripTrailing();
  }

  private static String millis(double micros) {
    return String.format(Locale.ROOT, "%.0f", micros / MICROS_PER_MILLI);
  }

  /** For programs: a line for each server. */
  String toJson() {
    return turns.stream()
        .map(turn -> json(turn).toString())
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private static JsonObject json(Turn turn) {
    JsonObject events = new JsonObject();
    turn.events().forEach((second, event) -> events.put(Integer.toString(second + 1), event));
    return turn.load().json().put("server", turn.server()).put("events", events);
  }
}
