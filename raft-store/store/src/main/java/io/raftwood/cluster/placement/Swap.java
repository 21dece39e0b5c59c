package io.raftwood.cluster.placement;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/** A voter of a group gives its place to another node. */
public record Swap(String from, String to) {
  /**
   * Among the {@code worthwhile} swaps, that of the most loaded of {@code voters} with the least
   * loaded of {@code heirs}.
   */
  public static Optional<Swap> best(
      Stream<String> voters,
      Stream<String> heirs,
      Comparator<String> byLoad,
      BiPredicate<String, String> worthwhile) {
    List<String> lightestFirst = heirs.sorted(byLoad).toList();
    return voters
        .sorted(byLoad.reversed())
        .flatMap(from -> lightestFirst.stream().map(to -> new Swap(from, to)))
        .filter(swap -> worthwhile.test(swap.from(), swap.to()))
        .findFirst();
  }
}
