package io.raftwood.admin;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The cache, as operators see it on one node. Thread-safe; no method blocks. */
public interface CacheAdmin {
  /** The cache's current epoch; 0 before the first one. */
  long epoch();

  /** The node that leads the cache. */
  Optional<String> leader();

  /** Whether readiness ignores the cache: it has long had no leader, or was just reset. */
  boolean isWaived();

  /** An alarm if the cache has long had no leader. */
  List<Alarm> alarms();

  /** Why a {@link #reset} of {@code epoch} on all nodes that are up would start no new epoch. */
  Optional<String> resetObstacle(long epoch);

  /**
   * Empties this node's cache directory if it holds a vote of {@code epoch}, as a reboot would. The
   * next epoch starts once too few votes are left. Safe to repeat.
   *
   * @return whether the directory was emptied
   */
  CompletableFuture<Boolean> reset(long epoch);
}
