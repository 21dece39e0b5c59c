package io.raftwood.bench.compare;

import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** The minimum, median and maximum of some measurements. */
record Spread(double lowest, double median, double highest) {
  /** The spread of one measurement over all rounds. */
  static <T> Spread of(List<T> rounds, ToDoubleFunction<T> figure) {
    double[] sorted = rounds.stream().mapToDouble(figure).sorted().toArray();
    int last = sorted.length - 1;
    return new Spread(sorted[0], (sorted[last / 2] + sorted[sorted.length / 2]) / 2, sorted[last]);
  }

  /** {@code 1.5 (1.2..1.9)}, with so many digits behind the point. */
  String text(int digits) {
    String format = "%." + digits + "f (%." + digits + "f..%." + digits + "f)";
    return String.format(Locale.ROOT, format, median, lowest, highest);
  }
}
