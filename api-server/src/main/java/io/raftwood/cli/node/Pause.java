package io.raftwood.cli.node;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** The time between two looks at something that changes by itself. */
public final class Pause {
  private Pause() {}

  /** Waits for {@code time}. */
  public static void of(Duration time) {
    try {
      TimeUnit.NANOSECONDS.sleep(time.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CommandFailedException(ExitCode.FAILED, "interrupted");
    }
  }
}
