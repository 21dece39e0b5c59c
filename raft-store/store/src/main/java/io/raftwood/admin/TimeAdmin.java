package io.raftwood.admin;

import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The replicated time of all groups, for operators. Thread-safe; no method blocks. Futures fail
 * with a {@link io.raftwood.raft.failure.ReplicationException} if no group can be asked.
 */
public interface TimeAdmin {
  /**
   * A group's replicated time, as reported by its leader.
   *
   * @param group its name
   * @param failure why there are no numbers; empty if there are
   * @param lagMillis how far its time is behind the wall clocks of a majority of its voters
   * @param leadMillis how far it is ahead of them
   * @param ending how many records a step over that lag would expire
   * @param endingExact false if there are more, too many to count in time
   */
  record GroupTime(
      String group,
      String failure,
      long lagMillis,
      long leadMillis,
      long ending,
      boolean endingExact) {}

  /** Asks every group's leader; changes nothing. */
  CompletableFuture<List<GroupTime>> look();

  /** Has every group step over its lag, and returns the lag that it had. Safe to repeat. */
  CompletableFuture<List<GroupTime>> step();

  /** The groups on this node whose time lags or leads. Cheap: returns at once. */
  List<Alarm> alarms();
}
