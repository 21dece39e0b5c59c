package io.raftwood.bench.torture.fault;

import io.raftwood.bench.torture.check.CheckResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which of a run's faults have struck: it proves nothing about the others. Thread-safe. */
public final class FaultCoverage {
  /** Some faults must hit a window of milliseconds, and often miss it. */
  static final int MISSES_MAX = 10;

  private final List<FaultKind> wanted;
  private final boolean needsAll;
  private final Set<FaultKind> struck = EnumSet.noneOf(FaultKind.class);
  private final Map<FaultKind, String> impossible = new EnumMap<>(FaultKind.class);
  private final Map<FaultKind, List<String>> misses = new EnumMap<>(FaultKind.class);

  /** Unless it {@code needsAll} of the {@code wanted} faults, a run is decided by any one. */
  public FaultCoverage(List<FaultKind> wanted, boolean needsAll) {
    this.wanted = List.copyOf(wanted);
    this.needsAll = needsAll;
  }

  /** Records that the machine or the cluster lacks what {@code kind} needs. */
  public synchronized void impossible(FaultKind kind, String why) {
    impossible.put(kind, why);
  }

  public synchronized List<FaultKind> possible() {
    return wanted.stream().filter(kind -> !impossible.containsKey(kind)).toList();
  }

  public synchronized void struck(FaultKind kind) {
    struck.add(kind);
  }

  /** Records that {@code kind} had no target when its turn came. */
  synchronized void missed(FaultKind kind, String why) {
    misses.computeIfAbsent(kind, any -> new ArrayList<>()).add(why);
  }

  /** A fault that gets another turn before the run may end. */
  synchronized Optional<FaultKind> due() {
    return possible().stream()
        .filter(kind -> needsAll && !struck.contains(kind) && missCount(kind) < MISSES_MAX)
        .min(Comparator.comparingInt(this::missCount));
  }

  private int missCount(FaultKind kind) {
    return misses.getOrDefault(kind, List.of()).size();
  }

  /** A line for each fault that has missed a turn, with the reasons. */
  public synchronized List<String> misses() {
    return misses.entrySet().stream()
        .map(one -> one.getKey().token() + " missed: " + String.join("; ", one.getValue()))
        .toList();
  }

  /** A result for each fault that could not be injected, and then the verdict. */
  public synchronized List<CheckResult> results() {
    List<FaultKind> left = wanted.stream().filter(kind -> !struck.contains(kind)).toList();
    List<CheckResult> results = new ArrayList<>();
    List<FaultKind> untried = new ArrayList<>();
    for (FaultKind kind : left) {
      String why = misses.containsKey(kind) ? misses.get(kind).get(0) : impossible.get(kind);
      if (why == null) {
        untried.add(kind);
      } else {
        results.add(CheckResult.skipped("fault " + kind.token(), why));
      }
    }
    results.add(verdict(left, untried));
    return results;
  }

  private CheckResult verdict(List<FaultKind> left, List<FaultKind> untried) {
    String name = "faults";
    if (wanted.isEmpty()) {
      return CheckResult.passed(name, "none were wanted");
    }
    if (struck.isEmpty()) {
      return CheckResult.unknown(name, "none struck");
    }
    if (needsAll && !left.isEmpty()) {
      return CheckResult.unknown(name, "never struck: " + tokens(left));
    }
    String rest = untried.isEmpty() ? "" : "; there was no time for " + tokens(untried);
    return CheckResult.passed(name, struck.size() + " kinds struck" + rest);
  }

  private static String tokens(List<FaultKind> kinds) {
    return kinds.stream().map(FaultKind::token).collect(Collectors.joining(", "));
  }
}
