package io.raftwood.kv.scan;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;

/**
 * A group, and the slots in which a listing can find its rows. Rows are ordered by the slot of
 * their whole name, so those that a hash tag or a pin has placed can lie outside their group's own
 * slots.
 */
public record Shard(KvGroups.Group group, SlotRange slots) {
  /** The groups that can hold records of {@code table}, or if that is empty, keys and objects. */
  public static List<Shard> of(KvGroups groups, Bytes table) {
    List<KvGroups.Group> all = groups.groups();
    SlotRule rule = groups.rule();
    boolean pinned = rule.pin().isPresent();
    boolean inOneGroup = !table.isEmpty() && (pinned || rule.tagOf(table).isPresent());
    boolean anySlot = inOneGroup || (table.isEmpty() && (rule.hashTags() || pinned));
    return all.stream()
        .filter(group -> !inOneGroup || group.slots().contains(rule.slotOf(table)))
        .map(group -> new Shard(group, anySlot ? SlotRange.ALL : group.slots()))
        .toList();
  }

  public String name() {
    return group.name();
  }
}
