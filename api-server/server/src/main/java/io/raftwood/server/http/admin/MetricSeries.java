package io.raftwood.server.http.admin;

import io.raftwood.admin.NodeSample;
import io.raftwood.admin.NodeSample.Election;
import io.raftwood.admin.NodeSample.Gauges;
import io.raftwood.admin.NodeSample.Traffic;
import io.raftwood.server.response.HistoryResponse;
import io.raftwood.slot.Slot;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The nodes' samples as time series of the cluster.
 *
 * @param start when the first point ends, in seconds since 1970
 * @param step seconds between points
 * @param points the samples that fall into each, oldest first
 */
record MetricSeries(long start, long step, List<List<NodeSample>> points) {
  /** A chart cannot show more points. Rounding to whole steps may add one. */
  private static final int POINTS = 240;

  private static final MathContext DIGITS = new MathContext(4);
  private static final double MILLIS_PER_SECOND = 1e3;

  /** The last {@code seconds} of {@code all}, which are in the order of time. */
  static MetricSeries of(List<NodeSample> all, long seconds) {
    long end = all.isEmpty() ? 0 : last(all).second();
    List<NodeSample> samples = all.stream().filter(one -> one.second() > end - seconds).toList();
    long first = samples.isEmpty() ? 0 : samples.get(0).second();
    long step = ((end - first) / NodeSample.STEP_SECONDS / POINTS + 1) * NodeSample.STEP_SECONDS;
    // Points end at multiples of the step, so that a chart keeps its shape when it is refreshed.
    long start = (first + step - 1) / step * step;
    List<List<NodeSample>> points = new ArrayList<>();
    for (NodeSample sample : samples) {
      while (start + (points.size() - 1) * step < sample.second()) {
        points.add(new ArrayList<>());
      }
      last(points).add(sample);
    }
    return new MetricSeries(start, step, points);
  }

  /** A value that is not known is empty. */
  HistoryResponse response() {
    return new HistoryResponse(
        start,
        step,
        series(point -> rate(point, Traffic::http)),
        series(point -> rate(point, Traffic::redis)),
        series(point -> rate(point, Traffic::failed)),
        series(point -> rate(point, Traffic::rejected)),
        series(point -> percentile(point, 0.5)),
        series(point -> percentile(point, 0.99)),
        series(MetricSeries::keys),
        series(point -> sum(newest(point), Gauges::httpConnections)),
        series(point -> sum(newest(point), Gauges::redisConnections)),
        highestByNode(Gauges::lag),
        highestByNode(Gauges::dataBytes),
        elections());
  }

  /** {@code value} returns null if it is not known. */
  private <T> List<Optional<T>> series(Function<List<NodeSample>, T> value) {
    return points.stream()
        .map(point -> Optional.of(point).filter(samples -> !samples.isEmpty()).map(value))
        .toList();
  }

  private Map<String, List<Optional<Long>>> highestByNode(ToLongFunction<Gauges> gauge) {
    Map<String, List<Optional<Long>>> nodes = new TreeMap<>();
    for (NodeSample sample : points.stream().flatMap(List::stream).toList()) {
      nodes.computeIfAbsent(sample.node(), node -> series(point -> highest(point, node, gauge)));
    }
    return nodes;
  }

  private static Long highest(List<NodeSample> point, String node, ToLongFunction<Gauges> gauge) {
    return point.stream()
        .filter(sample -> sample.node().equals(node))
        .map(sample -> Math.max(0, gauge.applyAsLong(sample.gauges())))
        .max(Long::compare)
        .orElse(null);
  }

  private List<HistoryResponse.Election> elections() {
    List<HistoryResponse.Election> all = new ArrayList<>();
    for (NodeSample sample : points.stream().flatMap(List::stream).toList()) {
      for (Election election : sample.elections()) {
        all.add(
            new HistoryResponse.Election(
                election.second(), election.group(), election.term(), sample.node()));
      }
    }
    all.sort(Comparator.comparingLong(HistoryResponse.Election::time));
    return all.subList(Math.max(0, all.size() - POINTS), all.size());
  }

  /** The sum over the nodes, averaged over the point's steps. */
  private static double rate(List<NodeSample> point, ToLongFunction<Traffic> count) {
    double sum = 0;
    for (NodeSample sample : point) {
      sum += count.applyAsLong(sample.traffic()) * MILLIS_PER_SECOND / sample.traffic().millis();
    }
    return rounded(sum / point.stream().mapToLong(NodeSample::second).distinct().count());
  }

  /** A latency percentile, interpolated within its bucket and capped at the last bound. */
  private static Double percentile(List<NodeSample> point, double share) {
    List<Double> bounds = NodeSample.BUCKETS;
    long[] counts = new long[bounds.size()];
    for (NodeSample sample : point) {
      for (int i = 0; i < counts.length; i++) {
        counts[i] += sample.traffic().latencies().get(i);
      }
    }
    double rank = share * IntStream.range(0, counts.length).mapToLong(i -> counts[i]).sum();
    if (rank == 0) {
      return null;
    }
    double lower = 0;
    for (int i = 0; i < counts.length - 1; i++) {
      if (rank <= counts[i]) {
        return rounded((lower + (bounds.get(i) - lower) * rank / counts[i]) * MILLIS_PER_SECOND);
      }
      rank -= counts[i];
      lower = bounds.get(i);
    }
    return rounded(lower * MILLIS_PER_SECOND);
  }

  /** The key count at the last step in which each slot had exactly one leader. */
  private static Long keys(List<NodeSample> point) {
    return point.stream()
        .collect(Collectors.groupingBy(NodeSample::second, TreeMap::new, Collectors.toList()))
        .descendingMap()
        .values()
        .stream()
        .filter(samples -> sum(samples, Gauges::ledSlots) == Slot.COUNT)
        .map(samples -> sum(samples, Gauges::ledKeys))
        .findFirst()
        .orElse(null);
  }

  private static List<NodeSample> newest(List<NodeSample> point) {
    return point.stream().filter(sample -> sample.second() == last(point).second()).toList();
  }

  private static long sum(List<NodeSample> samples, ToLongFunction<Gauges> gauge) {
    return samples.stream().map(NodeSample::gauges).mapToLong(gauge).sum();
  }

  private static double rounded(double value) {
    return BigDecimal.valueOf(value).round(DIGITS).doubleValue();
  }

  private static <T> T last(List<T> list) {
    return list.getLast();
  }
}
