package io.raftwood.bench.torture.check;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The accumulated results of a check that is repeated during a run. Thread-safe. */
public final class Findings {
  private final String name;
  private final String unit;
  private final List<String> violations = new ArrayList<>();
  private int observations;

  /** The check {@code name}, whose observations are called {@code unit}, in the plural. */
  public Findings(String name, String unit) {
    this.name = name;
    this.unit = unit;
  }

  /** Adds an observation, and its violation if it has one. */
  public synchronized void add(Optional<String> violation) {
    observations++;
    violation.ifPresent(violations::add);
  }

  /** Adds an observation that is wrong unless {@code holds}. */
  public void expect(boolean holds, String violation) {
    add(holds ? Optional.empty() : Optional.of(violation));
  }

  public synchronized List<String> violations() {
    return List.copyOf(violations);
  }

  /** The verdict; skipped if nothing was observed. */
  public synchronized CheckResult result() {
    String all = observations + " " + unit;
    if (!violations.isEmpty()) {
      return CheckResult.failed(
          name, violations.size() + " of " + all + ", first: " + violations.get(0));
    }
    return observations == 0 ? CheckResult.skipped(name, all) : CheckResult.passed(name, all);
  }
}
