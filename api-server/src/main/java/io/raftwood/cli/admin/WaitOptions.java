package io.raftwood.cli.admin;

import java.time.Duration;
import picocli.CommandLine.Option;

/** Whether a change is followed to its end. */
final class WaitOptions {
  @Option(
      names = "--wait",
      description = "Wait until the change is complete; a terminal shows the progress.")
  private boolean wait;

  @Option(
      names = "--wait-timeout",
      defaultValue = "600",
      paramLabel = "SECONDS",
      description = "How long to wait (default: ${DEFAULT-VALUE}).")
  private int seconds;

  /** Whether to wait at all. */
  boolean wanted() {
    return wait;
  }

  /** How long to wait. */
  Duration limit() {
    return Duration.ofSeconds(seconds);
  }
}
