package io.raftwood.bench.torture.fault;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** The order of faults: each kind once in random order, then any. */
final class FaultChoice {
  private final List<FaultKind> kinds;
  private final List<FaultKind> untried;
  private final Random random;

  FaultChoice(List<FaultKind> kinds, Random random) {
    this.kinds = List.copyOf(kinds);
    this.random = random;
    this.untried = new ArrayList<>(kinds);
    Collections.shuffle(untried, random);
  }

  boolean any() {
    return !kinds.isEmpty();
  }

  /** The next kind; there must be one. */
  FaultKind next() {
    return take(kinds, untried);
  }

  /** The next kind that has had no turn; {@code again} if all have. */
  FaultKind nextOr(FaultKind again) {
    return take(List.of(again), untried);
  }

  /** A kind to inject together with {@code first}; empty if none is allowed or available. */
  Optional<FaultKind> nextBeside(FaultKind first) {
    List<FaultKind> possible =
        kinds.stream().filter(kind -> !kind.alone() && !bothOfClocks(first, kind)).toList();
    if (first.alone() || possible.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(take(possible, untried.stream().filter(possible::contains).toList()));
  }

  /** A majority of wrong clocks is believed, and may expire records early. */
  private static boolean bothOfClocks(FaultKind one, FaultKind other) {
    return one.means() == FaultKind.Means.CLOCKS && other.means() == FaultKind.Means.CLOCKS;
  }

  private FaultKind take(List<FaultKind> all, List<FaultKind> fresh) {
    if (fresh.isEmpty()) {
      return all.get(random.nextInt(all.size()));
    }
    FaultKind kind = fresh.getLast();
    untried.remove(kind);
    return kind;
  }
}
