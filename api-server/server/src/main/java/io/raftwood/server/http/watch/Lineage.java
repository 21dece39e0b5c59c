package io.raftwood.server.http.watch;

import io.raftwood.change.ChangeFilter;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.server.http.watch.WatchCursor.InGroup;
import io.raftwood.watch.ChangeFeed;
import io.raftwood.watch.WatchedGroups;
import io.raftwood.watch.WatchedGroups.Origin;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Carries a watcher's cursor across splits. A child's changes begin at the revision of the split,
 * and are read once the parent's have been up to there. Pure functions.
 *
 * @param wanted the groups of {@code map} that hold the watched records
 */
record Lineage(WatchedGroups map, List<String> wanted) {
  /** The lineage according to the newest map of {@code feed}. */
  static Lineage of(ChangeFeed feed, ChangeFilter filter) {
    return feed.map().map(map -> new Lineage(map, map.of(filter))).orElseThrow(Lineage::noMap);
  }

  static GroupUnavailableException noMap() {
    return new GroupUnavailableException("this node does not know the cluster map yet");
  }

  /** Whether {@code cursor} is from a node with a newer map. */
  boolean isBehind(WatchCursor cursor) {
    return cursor.slotEpoch() > map.slotEpoch()
        || cursor.groups().stream().map(InGroup::group).anyMatch(map::lacks);
  }

  /** {@code cursor} with the groups that were split off its own, as far as they are needed. */
  WatchCursor follow(WatchCursor cursor) {
    WatchCursor next = cursor;
    for (String group : wanted) {
      next = adopt(next, group);
    }
    if (cursor.state().filter(state -> cursor.in(state.group()).isEmpty()).isPresent()) {
      next = next.with(nextState(next).or(cursor::state));
    }
    return new WatchCursor(next.groups(), next.states(), map.slotEpoch());
  }

  private WatchCursor adopt(WatchCursor cursor, String group) {
    Optional<Origin> origin =
        map.originOf(group).filter(split -> split.slotEpoch() > cursor.slotEpoch());
    if (origin.isEmpty() || cursor.in(group).isPresent()) {
      return cursor;
    }
    String parent = origin.get().parent();
    WatchCursor next = adopt(cursor, parent);
    if (next.in(parent).isEmpty()) {
      return cursor;
    }
    // At the front: the last group is the one whose transaction may be sent in part.
    return new WatchCursor(
        Stream.concat(Stream.of(new InGroup(group, origin.get().place())), next.groups().stream())
            .toList(),
        Stream.concat(
                next.states().stream(),
                next.stateOf(parent).map(sent -> sent.forkedTo(group)).stream())
            .toList(),
        next.slotEpoch());
  }

  /** The start of the first group whose initial state has not been begun. */
  Optional<InitialStateCursor> nextState(WatchCursor cursor) {
    return wanted.stream()
        .filter(group -> cursor.in(group).isEmpty())
        .findFirst()
        .map(InitialStateCursor::before);
  }

  /** Whether earlier changes of the keys of {@code group} may still be unread in an ancestor. */
  boolean awaitsParent(WatchCursor cursor, String group) {
    return map.originOf(group)
        .filter(origin ->
            cursor.in(origin.parent()).orElse(origin.place()).compareTo(origin.place()) < 0
                || awaitsParent(cursor, origin.parent()))
        .isPresent();
  }

  /** Whether any group of {@code cursor} awaits an ancestor. */
  boolean awaitsParent(WatchCursor cursor) {
    return cursor.groups().stream().anyMatch(one -> awaitsParent(cursor, one.group()));
  }

  /** {@code cursor} without the parents whose watched records have all moved to children. */
  WatchCursor prune(WatchCursor cursor) {
    if (cursor.groups().size() <= wanted.size()
        || cursor.state().isPresent()
        || awaitsParent(cursor)) {
      return cursor;
    }
    return new WatchCursor(
        cursor.groups().stream()
            .filter(one -> wanted.contains(one.group()) || !hasPassedOn(cursor, one.group()))
            .toList(),
        List.of(),
        cursor.slotEpoch());
  }

  private boolean hasPassedOn(WatchCursor cursor, String group) {
    return map.childrenOf(group).stream().anyMatch(child -> cursor.in(child).isPresent());
  }

  /** The wanted groups, and the parents that {@code cursor} still reads. */
  List<String> read(WatchCursor cursor) {
    Stream<String> parents =
        cursor.groups().stream()
            .map(InGroup::group)
            .filter(group -> !wanted.contains(group) && hasPassedOn(cursor, group));
    return Stream.concat(wanted.stream(), parents).toList();
  }
}
