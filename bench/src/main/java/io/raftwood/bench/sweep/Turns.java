package io.raftwood.bench.sweep;

import io.raftwood.bench.load.DurationConverter;
import io.raftwood.bench.process.FailureMessage;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import picocli.CommandLine.Option;

/** How the sides take turns at a line, so that all of them meet the machine in the same state. */
final class Turns {
  /** A turn that costs less than this share of the best one shows that the JIT is not done. */
  private static final double CHEAPER = 0.9;

  @Option(
      names = "--turn",
      defaultValue = "80ms",
      converter = DurationConverter.class,
      description = "length of a turn (80ms)")
  private Duration length = Duration.ofMillis(80);

  @Option(
      names = "--turns",
      description =
          "turns of each server, of which the cheapest counts; more while they get cheaper (5)")
  private int count = 5;

  @Option(
      names = "--warmup",
      converter = DurationConverter.class,
      description = "load on each server before its turns at a line (0s)")
  private Duration warmUp = Duration.ZERO;

  /**
   * The microseconds of CPU for an operation, of each side that has the line.
   *
   * @param failures is told why a side has no figure, unless it lacks the protocol
   */
  Map<Side, Double> measure(
      Line line, int size, List<Side> sides, BiConsumer<Side, String> failures) throws IOException {
    Map<Side, Side.Run> runs = new LinkedHashMap<>();
    try {
      for (Side side : sides) {
        try {
          side.prepare(line, size).ifPresent(run -> runs.put(side, run));
        } catch (IOException e) {
          failures.accept(side, FailureMessage.of(e));
        }
      }
      return least(new LinkedHashMap<>(runs), failures);
    } finally {
      for (Side.Run run : runs.values()) {
        run.close();
      }
    }
  }

  private Map<Side, Double> least(Map<Side, Side.Run> runs, BiConsumer<Side, String> failures) {
    if (warmUp.isPositive()) {
      round(runs, warmUp, failures);
    }
    long end = System.nanoTime() + length.toNanos() * 2 * count * runs.size();
    Map<Side, Double> least = new LinkedHashMap<>();
    boolean cheaper = false;
    // An operation may take much longer than a turn. It then gets two turns, the first being cold.
    for (int turn = 0;
        turn < 2 || (System.nanoTime() - end < 0 && (turn < count || cheaper));
        turn++) {
      Map<Side, Double> costs = round(runs, length, failures);
      cheaper =
          costs.entrySet().stream()
              .anyMatch(cost -> cost.getValue() < CHEAPER * least.getOrDefault(cost.getKey(), 0.0));
      costs.forEach((side, cost) -> least.merge(side, cost, Math::min));
    }
    least.keySet().retainAll(runs.keySet());
    return least;
  }

  /** One turn of each side; one that fails is removed from {@code runs}. */
  private static Map<Side, Double> round(
      Map<Side, Side.Run> runs, Duration time, BiConsumer<Side, String> failures) {
    Map<Side, Double> costs = new LinkedHashMap<>();
    for (Side side : List.copyOf(runs.keySet())) {
      try {
        costs.put(side, runs.get(side).turn(time));
      } catch (IOException e) {
        failures.accept(side, FailureMessage.of(e));
        runs.remove(side);
      }
    }
    return costs;
  }
}
