package io.raftwood.raft.jraft;

import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.concurrent.CompletableFuture;

/**
 * What a replica does below {@link FeatureLevel#OLDEST_SERVED}: it serves nothing, and raises its
 * group when it leads. Such is one of an old data directory, and also of a new group, since every
 * log begins at the first level.
 */
final class LevelFloor {
  /** One step, by which apply tells a new group from one that was upgraded. */
  static final Command RAISE = new KernelCommand.RaiseLevel(FeatureLevel.OLDEST_SERVED).toCommand();

  private LevelFloor() {}

  static boolean isReached(int level) {
    return level >= FeatureLevel.OLDEST_SERVED;
  }

  static boolean admits(Command command, int level) {
    return isReached(level) || command.family() == Family.KERNEL.id();
  }

  /** Nodes need the cluster map to find each other, and so to elect the leader that raises. */
  static boolean admits(Query query, int level) {
    return isReached(level) || query.family() == Family.CLUSTER.id();
  }

  static <T> CompletableFuture<T> refusal(String group) {
    return CompletableFuture.failedFuture(
        new GroupUnavailableException(
            group + ": has not reached feature level " + FeatureLevel.OLDEST_SERVED));
  }
}
