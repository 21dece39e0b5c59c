package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.timeline.Waits;
import java.time.Duration;

/** The pauses of clients. */
public final class Pace {
  private static final Duration NORMAL = Duration.ofMillis(12);
  private static final Duration AFTER_FAILURE = Duration.ofMillis(60);

  private Pace() {}

  /** Pauses between two steps of a client. */
  public static void normal() {
    Waits.pause(NORMAL);
  }

  /** Pauses after a step without a definite response. */
  public static void afterFailure() {
    Waits.pause(AFTER_FAILURE);
  }
}
