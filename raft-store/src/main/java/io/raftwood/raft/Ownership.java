package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.level.FeatureLevel;
import java.util.List;

/**
 * A group's slot ownership, from its own replicated state. The cluster map only helps to find the
 * group.
 *
 * @param slots those that it serves
 * @param rule what places a name in a slot
 * @param epoch the slot epoch since which it has them; a request that was routed by another is
 *     rejected
 * @param revision the group's revision at its last split
 * @param cut the first slot of the half that it prepares to split off; {@link #NO_CUT} if none
 * @param hasSplit whether it is one half of a split, and so may have rows of foreign slots
 * @param fenced whether the rule is about to change
 */
public record Ownership(
    SlotRange slots,
    SlotRule rule,
    int epoch,
    long revision,
    int cut,
    boolean hasSplit,
    boolean fenced) {
  /** The feature level from which groups can split. */
  public static final int LEVEL = FeatureLevel.RELEASE_1_0;

  public static final int NO_CUT = 0;

  /** The ownership before any split was prepared: the group serves all that is routed to it. */
  public static final Ownership INITIAL =
      new Ownership(SlotRange.ALL, SlotRule.WHOLE_NAME, 0, 0, NO_CUT, false);

  public static final Layout<Ownership> LAYOUT =
      f ->
          new Ownership(
              f.field(Ownership::slots, SlotRange.LAYOUT),
              f.oneOf(Ownership::rule, List.of(SlotRule.values())),
              f.count(Ownership::epoch, 0, Integer.MAX_VALUE),
              f.counter(Ownership::revision),
              f.u16(Ownership::cut),
              f.flag(Ownership::hasSplit),
              f.flag(Ownership::fenced));

  /** An ownership that is not fenced. */
  public Ownership(
      SlotRange slots, SlotRule rule, int epoch, long revision, int cut, boolean hasSplit) {
    this(slots, rule, epoch, revision, cut, hasSplit, false);
  }

  /**
   * Whether a request may use {@code name}: it is the group's, and stays so if the rule changes.
   */
  public boolean admits(Bytes name) {
    return owns(name) && (!fenced || slots.contains(rule.other().slotOf(name)));
  }

  /** Whether the key or object {@code name} belongs to the group. */
  public boolean owns(Bytes name) {
    return slots.contains(rule.slotOf(name));
  }

  /** Whether a split is being prepared. */
  public boolean isPreparing() {
    return cut != NO_CUT;
  }

  /** Whether a split has given the key or object {@code name} to another group. */
  public boolean isForeign(Bytes name) {
    return hasSplit && !owns(name);
  }
}
