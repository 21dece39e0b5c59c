package io.raftwood.client.transport;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** No node gave a definite response to a request. */
public final class UnsettledException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient Findings findings;

  /**
   * What the attempts have shown.
   *
   * @param responded whether any node has responded
   * @param reachable whether a node accepted a connection in the last round, or still may
   * @param inDoubt the last node that got the request and did not tell its outcome
   * @param mayBeDone whether the request is a write that may have taken effect, or may still
   * @param interrupted whether the thread was interrupted; its status is still set
   */
  public record Findings(
      boolean responded,
      boolean reachable,
      Optional<String> inDoubt,
      boolean mayBeDone,
      boolean interrupted) {}

  UnsettledException(Map<String, String> reasons, Findings findings) {
    super(
        reasons.entrySet().stream()
            .map(entry -> "\n  " + entry.getKey() + ": " + entry.getValue())
            .collect(Collectors.joining()));
    this.findings = findings;
  }

  /** A line for each node that was tried; each begins with a line break. */
  public String reasons() {
    return getMessage();
  }

  public Findings findings() {
    return findings;
  }
}
