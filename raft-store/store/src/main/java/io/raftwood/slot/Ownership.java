package io.raftwood.slot;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import java.util.stream.Stream;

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
 * @param next the rule that is about to hold, while the group is fenced; else {@code rule}
 */
public record Ownership(
    SlotRange slots,
    SlotRule rule,
    int epoch,
    long revision,
    int cut,
    boolean hasSplit,
    SlotRule next) {
  public static final int NO_CUT = 0;

  /** The ownership before any split was prepared: the group serves all that is routed to it. */
  public static final Ownership INITIAL =
      new Ownership(SlotRange.ALL, SlotRule.WHOLE_NAME, 0, 0, NO_CUT, false);

  public static final Layout<Ownership> LAYOUT =
      f -> {
        SlotRange slots = f.field(Ownership::slots, SlotRange.LAYOUT);
        SlotRule rule = f.field(Ownership::rule, SlotRule.LAYOUT);
        return new Ownership(
            slots,
            rule,
            f.count(Ownership::epoch, 0, Integer.MAX_VALUE),
            f.counter(Ownership::revision),
            f.u16(Ownership::cut),
            f.flag(Ownership::hasSplit),
            f.field(Ownership::next, rule.nextLayout()));
      };

  /** An ownership that is not fenced. */
  public Ownership(
      SlotRange slots, SlotRule rule, int epoch, long revision, int cut, boolean hasSplit) {
    this(slots, rule, epoch, revision, cut, hasSplit, rule);
  }

  /** The ownership for a view of {@code database}. */
  public Ownership in(int database) {
    return rule.pins().isEmpty() && next.pins().isEmpty()
        ? this
        : new Ownership(
            slots, rule.in(database), epoch, revision, cut, hasSplit, next.in(database));
  }

  /** Whether the group has every key of {@code database}, also if the rule changes. */
  public boolean admitsAll(int database) {
    return slots.equals(SlotRange.ALL)
        || Stream.of(rule, next)
            .allMatch(under -> under.pinOf(database).stream().anyMatch(slots::contains));
  }

  /** Whether a request may use {@code key}: it is the group's, and stays so if the rule changes. */
  public boolean admits(RoutingKey key) {
    return slots.contains(key.placement(rule))
        && (next.equals(rule) || slots.contains(key.placement(next)));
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
