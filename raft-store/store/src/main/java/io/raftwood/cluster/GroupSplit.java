package io.raftwood.cluster;

import io.raftwood.bytes.Layout;
import io.raftwood.raft.PeerId;
import java.util.List;
import java.util.stream.Stream;

/**
 * A split of a data group, in progress or finished.
 *
 * @param parent the group that keeps the slots below the cut
 * @param child the new group
 * @param cut the child's first slot
 * @param slotEpoch the slot epoch of both groups afterwards
 * @param founders the child's first voters; only while {@link Stage#CLONING}
 * @param revision the last one that both groups have in common; only when {@link Stage#DONE}
 */
public record GroupSplit(
    String parent,
    String child,
    int cut,
    int slotEpoch,
    Stage stage,
    List<PeerId> founders,
    long revision) {
  static final Layout<GroupSplit> LAYOUT =
      f ->
          new GroupSplit(
              f.text(GroupSplit::parent),
              f.text(GroupSplit::child),
              f.u16(GroupSplit::cut),
              f.count(GroupSplit::slotEpoch, 1, Integer.MAX_VALUE),
              f.oneOf(GroupSplit::stage, List.of(Stage.values())),
              f.list(GroupSplit::founders, PeerId.LAYOUT),
              f.counter(GroupSplit::revision));

  /** How far a split is. */
  public enum Stage {
    /** The parent counts the rows beyond the cut. The split can be cancelled. */
    PREPARING,
    /** The parent may have split already. It keeps its voters. */
    CLONING,
    /** The child has a leader, and is among the groups of the map. */
    DONE
  }

  public GroupSplit {
    founders = List.copyOf(founders);
  }

  /** This split with the child's first voters decided. */
  public GroupSplit cloning(List<PeerId> voters) {
    return new GroupSplit(parent, child, cut, slotEpoch, Stage.CLONING, voters, 0);
  }

  GroupSplit done(long atRevision) {
    return new GroupSplit(parent, child, cut, slotEpoch, Stage.DONE, List.of(), atRevision);
  }

  /** The groups that this split makes of {@code group}. */
  Stream<GroupRecord> divide(GroupRecord group) {
    return group.name().equals(parent)
        ? Stream.of(
            new GroupRecord(parent, group.firstSlot(), cut, group.voters(), group.learners()),
            new GroupRecord(child, cut, group.endSlot(), group.voters(), group.learners()))
        : Stream.of(group);
  }
}
