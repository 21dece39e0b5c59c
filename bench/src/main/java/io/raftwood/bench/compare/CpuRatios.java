package io.raftwood.bench.compare;

import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.servers.ComparedWorkload;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The relative CPU costs of servers and workloads. Each ratio is taken within one round, and then
 * the median of the rounds: the speed of a shared machine changes more between rounds than within
 * one.
 *
 * @param micros CPU time for an operation in each round, in the order of the turns
 */
record CpuRatios(Map<CompareRun.Cell, List<Double>> micros) {
  private static final int DIGITS = 2;
  private static final double PERCENT = 100;

  /** The ratios of {@code reports}; a server whose CPU time is not known is left out. */
  static CpuRatios of(Map<CompareRun.Cell, List<LoadReport>> reports) {
    Map<CompareRun.Cell, List<Double>> micros = new LinkedHashMap<>();
    reports.forEach((cell, rounds) -> {
      List<Double> known =
          rounds.stream().flatMap(round -> round.cpuMicrosPerOperation().stream()).toList();
      if (known.size() == rounds.size()) {
        micros.put(cell, known);
      }
    });
    return new CpuRatios(micros);
  }

  /**
   * A line comparing each server with the first, and one for puts mixed with range scans.
   *
   * @param alternated whether the workloads had their turns in the same rounds
   */
  List<String> notes(boolean alternated) {
    List<String> lines = new ArrayList<>();
    for (CompareRun.Cell cell : micros.keySet()) {
      besideFirst(cell).ifPresent(lines::add);
      if (alternated && cell.workload() == ComparedWorkload.PUT_RANGE) {
        putAmongPages(cell).ifPresent(lines::add);
      }
    }
    return lines;
  }

  private Optional<String> besideFirst(CompareRun.Cell cell) {
    return micros.keySet().stream()
        .filter(other -> other.workload() == cell.workload())
        .filter(other -> other.connections() == cell.connections())
        .findFirst()
        .filter(first -> !first.equals(cell))
        .map(first -> line(cell, "", first.peer(), round -> at(cell, round) / at(first, round)));
  }

  /** Charges the mix's range scans what they cost alone, and attributes the rest to its puts. */
  private Optional<String> putAmongPages(CompareRun.Cell mix) {
    CompareRun.Cell puts = new CompareRun.Cell(ComparedWorkload.PUT, mix.peer(), mix.connections());
    CompareRun.Cell pages =
        new CompareRun.Cell(ComparedWorkload.RANGE_PLAIN, mix.peer(), mix.connections());
    if (!micros.containsKey(puts) || !micros.containsKey(pages)) {
      return Optional.empty();
    }
    double share = mix.workload().mix().percent() / PERCENT;
    IntToDoubleFunction ratio =
        round -> (at(mix, round) - (1 - share) * at(pages, round)) / share / at(puts, round);
    return Optional.of(line(mix, "a put of ", "a put alone", ratio));
  }

  private double at(CompareRun.Cell cell, int round) {
    return micros.get(cell).get(round);
  }

  private String line(CompareRun.Cell cell, String part, String base, IntToDoubleFunction ratio) {
    List<Integer> rounds = IntStream.range(0, micros.get(cell).size()).boxed().toList();
    return "%s, %d connections: %s%s takes %s times the CPU of %s"
        .formatted(
            cell.workload().token(),
            cell.connections(),
            part,
            cell.peer(),
            Spread.of(rounds, ratio::applyAsDouble).text(DIGITS),
            base);
  }
}
