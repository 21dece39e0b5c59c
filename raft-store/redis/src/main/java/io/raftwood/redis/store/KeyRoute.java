package io.raftwood.redis.store;

import io.raftwood.kv.KvGroups;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.redis.Footprint;
import io.raftwood.redis.RedisCommand;
import io.raftwood.slot.RoutingKey;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.List;
import java.util.Optional;

/**
 * Routes a command whose keys must share a group. As long as the groups are those that it was
 * planned for, an attempt looks at no key again.
 */
final class KeyRoute implements RoutingKey {
  private final KvGroups groups;
  private final Footprint footprint;
  private final int slotEpoch;
  private final List<KvGroups.Group> all;
  private final SlotRule rule;
  private final Optional<SlotRange> slots;

  KeyRoute(KvGroups groups, RedisCommand command) {
    this.groups = groups;
    footprint = Footprint.of(command);
    slotEpoch = groups.slotEpoch();
    all = groups.groups();
    rule = groups.rule();
    slots = common(all, rule);
  }

  Footprint footprint() {
    return footprint;
  }

  int groupCount() {
    return all.size();
  }

  /** The slots of the group that had all keys; empty if none did. */
  Optional<SlotRange> slots() {
    return slots;
  }

  boolean isOutdated() {
    return groups.slotEpoch() != slotEpoch;
  }

  /** Whether the keys' slots are undecided, because the slot rule is being changed. */
  boolean awaitsRule(boolean divisible) {
    SlotRule next = groups.nextRule();
    return !next.equals(rule)
        && ((!divisible && common(all, next).isPresent())
            || (next.hashTags() != rule.hashTags()
                && footprint.keys().stream()
                    .anyMatch(key -> SlotRule.HASH_TAGS.tagOf(key.name()).isPresent())));
  }

  /** Whether the command uses a database that can be pinned. */
  boolean dependsOnPins() {
    return footprint.keys().stream().anyMatch(key -> key.database() != 0)
        || footprint.wholeDatabases().stream().anyMatch(database -> database != 0);
  }

  /** The position of the group that had {@code key}. */
  int groupOf(RoutingKey key) {
    int slot = key.placement(rule);
    int at = 0;
    while (!all.get(at).slots().contains(slot)) {
      at++;
    }
    return at;
  }

  @Override
  public int placement(SlotRule now) {
    if ((now.equals(rule) && !isOutdated() ? slots : common(groups.groups(), now)).isEmpty()) {
      throw new SlotsMovedException("the keys' group");
    }
    return footprint.placement(now);
  }

  private Optional<SlotRange> common(List<KvGroups.Group> among, SlotRule under) {
    if (among.size() == 1) {
      return Optional.of(among.get(0).slots());
    }
    int first = footprint.placement(under);
    return among.stream()
        .map(KvGroups.Group::slots)
        .filter(range -> range.contains(first))
        .findFirst()
        .filter(range -> footprint.liesIn(range, under));
  }
}
