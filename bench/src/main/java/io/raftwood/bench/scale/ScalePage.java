package io.raftwood.bench.scale;

import io.raftwood.bench.load.LoadPage;
import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.plot.Chart;
import io.raftwood.bench.plot.Page;
import io.raftwood.bench.plot.Series;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/** Points as a page: for each dimension a table and the curves. */
final class ScalePage {
  private ScalePage() {}

  static Page of(List<ScalePoint> points) {
    Page page = new Page("raftwood bench scale");
    page.text("One dimension grows, the others are fixed. CPU is the total of all nodes.");
    Map<Dimension, List<ScalePoint>> byDimension = new EnumMap<>(Dimension.class);
    points.forEach(point ->
        byDimension.computeIfAbsent(point.dimension(), key -> new ArrayList<>()).add(point));
    byDimension.forEach((dimension, all) -> add(page, dimension, all));
    return page;
  }

  private static void add(Page page, Dimension dimension, List<ScalePoint> points) {
    List<String> head = new ArrayList<>(List.of("operation", dimension.token()));
    head.addAll(LoadPage.COLUMNS);
    List<List<String>> rows = new ArrayList<>();
    points.forEach(point -> rows.add(row("put", point, point.put())));
    points.forEach(point -> rows.add(row("get", point, point.get())));
    page.heading(dimension.token()).table(head, rows);
    List<String> places = points.stream().map(point -> String.valueOf(point.value())).toList();
    page.chart(
        new Chart(
            "CPU of all nodes for an operation",
            dimension.token(),
            places,
            "us",
            List.of(
                line("put", points, point -> ScalePoint.cpu(point.put())),
                line("get", points, point -> ScalePoint.cpu(point.get())))));
    page.chart(
        new Chart(
            "Latency",
            dimension.token(),
            places,
            "us",
            List.of(
                line("put p50", points, point -> point.put().micros(50)),
                line("put p99", points, point -> point.put().micros(99)),
                line("get p50", points, point -> point.get().micros(50)),
                line("get p99", points, point -> point.get().micros(99)))));
  }

  private static List<String> row(String operation, ScalePoint point, LoadReport report) {
    List<String> row = new ArrayList<>(List.of(operation, String.valueOf(point.value())));
    row.addAll(LoadPage.cells(report));
    return row;
  }

  private static Series line(
      String name, List<ScalePoint> points, ToDoubleFunction<ScalePoint> figure) {
    List<Series.Point> line = new ArrayList<>();
    for (ScalePoint point : points) {
      double value = figure.applyAsDouble(point);
      line.add(new Series.Point(line.size() + 1, Double.isFinite(value) ? value : 0));
    }
    return new Series(name, line);
  }
}
