package io.raftwood.bench.sweep;

import io.raftwood.bench.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Prints the figures of a sweep as they come. A missing one is NaN, and is shown as a dash. */
final class SweepReport {
  private final List<String> sides;
  private final boolean json;
  private final Consumer<String> out;
  private final List<Row> rows = new ArrayList<>();

  /**
   * One line at one size.
   *
   * @param micros of CPU for an operation on each side, this build first
   */
  record Row(String line, boolean http, int size, List<Double> micros) {
    double ratio(int side) {
      return micros.getFirst() / micros.get(side);
    }
  }

  SweepReport(List<String> sides, boolean json, Consumer<String> out) {
    this.sides = sides;
    this.json = json;
    this.out = out;
  }

  void add(Row row) {
    double growth =
        !rows.isEmpty() && rows.getLast().line().equals(row.line())
            ? row.micros().getFirst() / rows.getLast().micros().getFirst()
            : Double.NaN;
    if (rows.isEmpty() && !json) {
      StringBuilder head = beginning("microseconds of CPU", "size", sides.getFirst(), "growth");
      sides.stream().skip(1).forEach(side -> head.append(beside(side, "ratio")));
      out.accept(head.toString());
    }
    rows.add(row);
    out.accept(json ? toJson(row, growth) : toText(row, growth));
  }

  /** Prints the geometric means of the ratios. */
  void end() {
    mean("all lines", _ -> true);
    mean("HTTP", Row::http);
    mean("Redis", row -> !row.http());
  }

  private String toText(Row row, double growth) {
    StringBuilder text =
        beginning(
            row.line(),
            String.format(Locale.ROOT, "%,d", row.size()),
            figure(row.micros().getFirst()),
            figure(growth));
    for (int side = 1; side < sides.size(); side++) {
      text.append(beside(figure(row.micros().get(side)), figure(row.ratio(side))));
    }
    return text.toString();
  }

  private String toJson(Row row, double growth) {
    JsonObject micros = new JsonObject().put(sides.getFirst(), row.micros().getFirst());
    JsonObject ratios = new JsonObject();
    for (int side = 1; side < sides.size(); side++) {
      micros.put(sides.get(side), row.micros().get(side));
      ratios.put(sides.get(side), row.ratio(side));
    }
    JsonObject all = new JsonObject().put("line", row.line()).put("size", row.size());
    return all.put("cpu_us", micros).put("growth", growth).put("ratio", ratios).toString();
  }

  private void mean(String name, Predicate<Row> chosen) {
    if (sides.size() == 1 || rows.stream().noneMatch(chosen)) {
      return;
    }
    StringBuilder text = beginning("geometric mean, " + name, "", "", "");
    JsonObject ratios = new JsonObject();
    for (int side = 1; side < sides.size(); side++) {
      int other = side;
      double mean =
          Math.exp(
              rows.stream()
                  .filter(chosen)
                  .mapToDouble(row -> Math.log(row.ratio(other)))
                  .filter(Double::isFinite)
                  .average()
                  .orElse(Double.NaN));
      text.append(beside("", figure(mean)));
      ratios.put(sides.get(side), mean);
    }
    out.accept((json ? new JsonObject().put("mean", name).put("ratio", ratios) : text).toString());
  }

  private static String figure(double value) {
    if (Double.isNaN(value)) {
      return "-";
    }
    if (value >= 100) {
      return String.format(Locale.ROOT, "%,.0f", value);
    }
    return value < 10
        ? String.format(Locale.ROOT, "%.2f", value)
        : String.format(Locale.ROOT, "%.1f", value);
  }

  private static StringBuilder beginning(String line, String size, String micros, String growth) {
    return new StringBuilder("%-44s%10s%11s%8s".formatted(line, size, micros, growth));
  }

  private static String beside(String micros, String ratio) {
    return "%13s%8s".formatted(micros, ratio);
  }
}
