package io.raftwood.cli.admin;

import java.time.Duration;
import picocli.CommandLine.Option;

/** The options that make a command wait until its change is complete. */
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

  boolean wanted() {
    return wait;
  }

  Duration limit() {
    return Duration.ofSeconds(seconds == null ? DEFAULT_SECONDS : seconds);
  }

  /** Whether progress restarts the timeout: no fixed default suits groups of every size. */
  boolean extendsWithProgress() {
    return seconds == null;
  }
}
