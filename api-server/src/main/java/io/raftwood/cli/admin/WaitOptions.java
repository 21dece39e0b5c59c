package io.raftwood.cli.admin;

import java.time.Duration;
import picocli.CommandLine.Option;

/** Whether a change is followed to its end. */
final class WaitOptions {
  private static final int DEFAULT_SECONDS = 600;

  @Option(
      names = "--wait",
      description = "Wait until the change is complete; a terminal shows the progress.")
  private boolean wait;

  @Option(
      names = "--wait-timeout",
      paramLabel = "SECONDS",
      description =
          "How long to wait (default: 600, counted anew while a copy or growth advances).")
  private Integer seconds;

  /** Whether to wait at all. */
  boolean wanted() {
    return wait;
  }

  /** How long to wait. */
  Duration limit() {
    return Duration.ofSeconds(seconds == null ? DEFAULT_SECONDS : seconds);
  }

  /** Whether the limit is counted anew after progress: no default fits a group of any size. */
  boolean extendsWithProgress() {
    return seconds == null;
  }
}
