package io.raftwood.bench.compare;

import io.raftwood.bench.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The results of {@link FootprintCommand}, as sums over the three processes of each server. */
record FootprintReport(List<Column> columns) {
  /** What is measured, in the order of the table. */
  enum Figure {
    START_SECONDS("until ready, s"),
    START_CPU_SECONDS("CPU until then, s"),
    IDLE_MIB("memory when idle, MiB"),
    LOADED_MIB("memory under full load, MiB"),
    IDLE_AGAIN_MIB("memory when idle again, MiB"),
    IDLE_AGAIN_CPU_MILLIS("CPU then, without the JIT, ms a second"),
    MODEST_CPU_MICROS("CPU for a put at the modest rate, us"),
    MODEST_MEDIAN_MILLIS("its median latency, ms"),
    FAILED_PUTS("failed puts");

    private final String title;

    Figure(String title) {
      this.title = title;
    }
  }

  /** All figures of one server. */
  record Column(String server, Map<Figure, Double> figures) {}

  String toTable() {
    List<String> lines = new ArrayList<>(List.of(row("THREE NODES", Column::server)));
    for (Figure figure : Figure.values()) {
      lines.add(
          row(figure.title, one -> String.format(Locale.ROOT, "%.1f", one.figures().get(figure))));
    }
    return String.join(System.lineSeparator(), lines);
  }

  private String row(String title, Function<Column, String> cell) {
    return columns.stream()
        .map(cell.andThen("%11s"::formatted))
        .collect(Collectors.joining("", "%-40s".formatted(title), ""));
  }

  /** A line for each server. */
  String toJson() {
    return columns.stream()
        .map(FootprintReport::json)
        .collect(Collectors.joining(System.lineSeparator()));
  }

  private static String json(Column column) {
    JsonObject json = new JsonObject().put("server", column.server());
    column
        .figures()
        .forEach((figure, value) ->
            json.put(figure.name().toLowerCase(Locale.ROOT), value.doubleValue()));
    return json.toString();
  }
}
