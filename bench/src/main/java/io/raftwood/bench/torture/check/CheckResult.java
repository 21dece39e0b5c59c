package io.raftwood.bench.torture.check;

/**
 * The result of one check in one run.
 *
 * @param name what was checked
 * @param detail for reports: what was examined, or what is wrong
 */
public record CheckResult(String name, Status status, String detail) {
  /** A verdict. */
  public enum Status {
    /** No violation was found. */
    PASSED,
    /** A violation was found. */
    FAILED,
    /** The check was inconclusive. */
    UNKNOWN,
    /** The machine or the options do not allow the check. */
    SKIPPED
  }

  public static CheckResult passed(String name, String detail) {
    return new CheckResult(name, Status.PASSED, detail);
  }

  public static CheckResult failed(String name, String detail) {
    return new CheckResult(name, Status.FAILED, detail);
  }

  public static CheckResult unknown(String name, String detail) {
    return new CheckResult(name, Status.UNKNOWN, detail);
  }

  public static CheckResult skipped(String name, String detail) {
    return new CheckResult(name, Status.SKIPPED, detail);
  }

  /** Whether a run with this result can be green. */
  public boolean green() {
    return status == Status.PASSED || status == Status.SKIPPED;
  }

  @Override
  public String toString() {
    return status + " " + name + ": " + detail;
  }
}
