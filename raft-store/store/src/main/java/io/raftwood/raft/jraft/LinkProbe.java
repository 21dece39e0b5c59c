package io.raftwood.raft.jraft;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * Tells whether the network holds up the entries for one follower. It sends pings behind them, on
 * their connection: unlike an append, a ping waits for neither the follower's disk nor its apply.
 * For one thread.
 */
final class LinkProbe {
  /** A link is slow once no ping has been prompt for so many times the time of a prompt one. */
  private static final int PATIENCE = 3;

  private final Duration prompt;
  private final Supplier<CompletableFuture<?>> pings;
  private CompletableFuture<?> ping = CompletableFuture.completedFuture(null);
  private boolean waiting;
  private Duration sincePing = Duration.ZERO;
  private Duration held = Duration.ZERO;
  private Duration allowance = Duration.ZERO;

  /** A reply to one of {@code pings} is expected within the {@code prompt} time. */
  LinkProbe(Duration prompt, Supplier<CompletableFuture<?>> pings) {
    this.prompt = prompt;
    this.pings = pings;
  }

  /**
   * Whether the link is slow.
   *
   * @param elapsed since the last call
   * @param busy whether entries are in flight on it
   * @param needed the time that all of this node's entries in flight may take
   */
  boolean isSlow(Duration elapsed, boolean busy, Duration needed) {
    boolean late = sincePing.compareTo(prompt.plus(allowance)) > 0;
    if (waiting && ping.isDone()) {
      waiting = false;
      held = late && busy && !ping.isCompletedExceptionally() ? held : Duration.ZERO;
    }
    sincePing = sincePing.plus(elapsed);
    if (waiting) {
      held = held.plus(elapsed);
    } else if (busy && sincePing.compareTo(prompt) >= 0) {
      ping = pings.get();
      waiting = true;
      sincePing = Duration.ZERO;
      allowance = held.isZero() ? Duration.ZERO : allowance;
    }
    allowance = needed.compareTo(allowance) > 0 ? needed : allowance;
    return held.compareTo(prompt.multipliedBy(PATIENCE).plus(allowance)) > 0;
  }

  /** Whether the pings are late, if not yet for long enough to call the link slow. */
  boolean isLate() {
    return held.compareTo(prompt.plus(allowance)) > 0;
  }

  /**
   * Whether a heartbeat has got through since the pings are late. If not, it is a partition.
   *
   * @param unheard the age of the newest request to which the follower has replied
   */
  boolean isOvertaken(Duration unheard) {
    return unheard.plus(prompt.dividedBy(2)).compareTo(held) < 0;
  }
}
