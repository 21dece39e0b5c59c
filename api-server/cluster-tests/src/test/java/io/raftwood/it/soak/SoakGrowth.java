package io.raftwood.it.soak;

import io.raftwood.bench.plot.Series;
import java.util.List;
import java.util.Locale;

/**
 * The minima of a measure in the last three quarters of a run. Minima ignore what collections and
 * compactions have yet to free. A quarter without samples has NaN.
 *
 * @param third shows whether growth slows down
 */
record SoakGrowth(double second, double third, double last) {
  static SoakGrowth of(List<Series.Point> samples, double length) {
    return new SoakGrowth(
        minimum(samples, length, 1), minimum(samples, length, 2), minimum(samples, length, 3));
  }

  private static double minimum(List<Series.Point> samples, double length, int quarter) {
    return samples.stream()
        .filter(sample -> (int) (4 * sample.x() / length) == quarter)
        .mapToDouble(Series.Point::y)
        .min()
        .orElse(Double.NaN);
  }

  /** Whether the last is at most a tenth above the second. */
  boolean isSteady() {
    return 10 * last <= 11 * second;
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT, "%7.1f %7.1f %7.1f %+6.1f%%", second, third, last, 100 * (last / second - 1));
  }
}
