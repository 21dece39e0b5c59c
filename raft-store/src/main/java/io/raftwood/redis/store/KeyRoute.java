package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvGroups;
import io.raftwood.raft.RoutingKey;
import io.raftwood.raft.SlotRange;
import io.raftwood.raft.SlotRule;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisTransaction;
import java.util.List;
import java.util.Optional;

/**
 * Routes a command whose keys must share a group. As long as the groups are those that it was
 * planned for, an attempt looks at no key again.
 */
final class KeyRoute implements RoutingKey {
  private final KvGroups groups;
  private final List<Bytes> keys;
  private final boolean needsAllSlots;
  private final int slotEpoch;
  private final List<KvGroups.Group> all;
  private final SlotRule rule;
  private final Optional<SlotRange> slots;

  KeyRoute(KvGroups groups, RedisCommand command, List<Bytes> keys) {
    this.groups = groups;
    this.keys = keys;
    needsAllSlots =
        command instanceof RedisTransaction transaction
            && transaction.calls().stream().anyMatch(KeyRoute::needsAllSlots);
    slotEpoch = groups.slotEpoch();
    all = groups.groups();
    rule = groups.rule();
    slots = common(all, rule);
  }

  /** Whether a transaction with {@code call} needs a group that has all slots. */
  static boolean needsAllSlots(RedisCommand call) {
    return call.has(CommandFlag.ALL_GROUPS) || call.has(CommandFlag.ALL_KEYS);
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
  boolean awaitsRule() {
    return groups.isRuleChanging()
        && keys.stream().anyMatch(key -> SlotRule.HASH_TAGS.tagOf(key).isPresent());
  }

  /** The position of the group that had {@code key}. */
  int groupOf(Bytes key) {
    int slot = rule.slotOf(key);
    int at = 0;
    while (!all.get(at).slots().contains(slot)) {
      at++;
    }
    return at;
  }

  @Override
  public int placement(SlotRule now) {
    if ((now == rule && !isOutdated() ? slots : common(groups.groups(), now)).isEmpty()) {
      throw new SlotsMovedException("the keys' group");
    }
    return firstSlot(now);
  }

  private int firstSlot(SlotRule under) {
    return keys.isEmpty() ? 0 : under.slotOf(keys.get(0));
  }

  private Optional<SlotRange> common(List<KvGroups.Group> among, SlotRule under) {
    if (among.size() == 1) {
      return Optional.of(among.get(0).slots());
    }
    int first = firstSlot(under);
    return among.stream()
        .map(KvGroups.Group::slots)
        .filter(range -> range.contains(first))
        .findFirst()
        .filter(
            range ->
                !needsAllSlots && keys.stream().allMatch(key -> range.contains(under.slotOf(key))));
  }
}
