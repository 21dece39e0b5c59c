package io.raftwood.raft;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;

/**
 * An interval of a group's history that a replica can replay, in log indexes and replicated time.
 *
 * @param open whether it grows with the log; its end is then the last applied entry
 */
public record RecoveryWindow(
    long fromIndex, long fromMillis, long toIndex, long toMillis, boolean open) {
  /** Whether {@code target} is in this window, or will be once the replica has applied it. */
  public boolean admits(RecoveryTarget target) {
    return target.index() >= fromIndex
        && target.millis() >= fromMillis
        && (open || hasPassed(target));
  }

  /** Whether no later entry belongs to {@code target}: the next one may have the same time. */
  public boolean hasPassed(RecoveryTarget target) {
    return target.index() <= toIndex || target.millis() < toMillis;
  }

  /** Joins those of a group's {@code windows} that touch or overlap; oldest first. */
  public static List<RecoveryWindow> merged(Collection<RecoveryWindow> windows) {
    Deque<RecoveryWindow> merged = new ArrayDeque<>();
    for (RecoveryWindow next :
        windows.stream().sorted(Comparator.comparingLong(RecoveryWindow::fromIndex)).toList()) {
      boolean apart = merged.isEmpty() || merged.getLast().toIndex < next.fromIndex;
      merged.add(apart ? next : merged.removeLast().joined(next));
    }
    return List.copyOf(merged);
  }

  private RecoveryWindow joined(RecoveryWindow later) {
    return new RecoveryWindow(
        fromIndex,
        fromMillis,
        Math.max(toIndex, later.toIndex),
        Math.max(toMillis, later.toMillis),
        open || later.open);
  }
}
