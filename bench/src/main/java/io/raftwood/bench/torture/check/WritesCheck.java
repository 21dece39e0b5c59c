package io.raftwood.bench.torture.check;

import java.util.List;

/** The check that every acknowledged record is present, when each was written once. */
public final class WritesCheck {
  private WritesCheck() {}

  /**
   * Evaluates one read of every record.
   *
   * @param acknowledged how many writes were acknowledged
   * @param unknown how many have an unknown outcome
   * @param happened how many of the unknown ones took effect
   * @param missing how many acknowledged ones were not found
   * @param examples some of the missing ones
   */
  public static CheckResult check(
      int acknowledged, int unknown, int happened, int missing, List<String> examples) {
    String name = "writes: none missing";
    if (acknowledged == 0) {
      return CheckResult.unknown(name, "no write was answered");
    }
    if (missing > 0) {
      return CheckResult.failed(
          name, missing + " of " + acknowledged + " acknowledged writes are missing: " + examples);
    }
    return CheckResult.passed(
        name,
        acknowledged
            + " acknowledged writes, none missing; of "
            + unknown
            + " unknown ones "
            + happened
            + " happened");
  }
}
