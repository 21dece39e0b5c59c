package io.raftwood.raft;

import java.util.Arrays;
import java.util.List;

/** The lowest and highest slot of a request's keys, under each rule. For one thread. */
public final class SlotSpan {
  static final List<SlotRule> RULES = List.of(SlotRule.WHOLE_NAME, SlotRule.HASH_TAGS);

  private final int[] lowest = new int[RULES.size()];
  private final int[] highest = new int[RULES.size()];

  public SlotSpan() {
    Arrays.fill(lowest, Slot.COUNT);
  }

  /** Extends the span to include {@code key}. */
  public void add(RoutingKey key) {
    for (int i = 0; i < lowest.length; i++) {
      int slot = key.placement(RULES.get(i));
      lowest[i] = Math.min(lowest[i], slot);
      highest[i] = Math.max(highest[i], slot);
    }
  }

  /** Whether a cut could separate the keys under some rule. */
  public boolean canBeCut() {
    return RULES.stream().anyMatch(rule -> lowest(rule) < highest(rule));
  }

  int lowest(SlotRule rule) {
    return lowest[RULES.indexOf(rule)];
  }

  int highest(SlotRule rule) {
    return highest[RULES.indexOf(rule)];
  }
}
