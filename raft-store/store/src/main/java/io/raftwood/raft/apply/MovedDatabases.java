package io.raftwood.raft.apply;

import io.raftwood.change.PendingChanges;
import io.raftwood.level.Feature;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.stream.IntStream;

/**
 * The databases other than 0 of which a new slot rule gives a group other names. No stored name
 * moves. But a watcher would read the next changes of a deleted one in another group, which may
 * lack the {@link WatchMark}, and in no order with the earlier ones. So it has to start over.
 */
record MovedDatabases(Ownership before, Ownership after) {
  /**
   * Reports flush markers for these databases.
   *
   * @return {@code at}, with a revision of their own if there are any
   */
  Position report(PendingChanges changes, Position at, int level) {
    int[] moved = IntStream.rangeClosed(1, SlotRule.PINNABLE_MAX).filter(this::isMoved).toArray();
    if (moved.length == 0 || !Feature.HTTP_DATABASES.isEnabledAt(level)) {
      return at;
    }
    long revision = at.revision() + 1;
    changes.begin(revision, at.clockMillis());
    for (int database : moved) {
      changes.inDatabase(database).removedAll();
    }
    return new Position(at.index(), at.term(), revision, at.clockMillis());
  }

  private boolean isMoved(int database) {
    return !after.slots().equals(SlotRange.ALL)
        && before.rule().differsFrom(after.rule(), database, after.slots());
  }
}
