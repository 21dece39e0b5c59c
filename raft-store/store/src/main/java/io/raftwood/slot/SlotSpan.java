package io.raftwood.slot;

import java.util.Arrays;
import java.util.List;

/**
 * A request's databases, and the lowest and highest slot of its keys with and without hash tags.
 * Pins are left out, since they can be removed. For one thread.
 */
public final class SlotSpan {
  static final List<SlotRule> RULES = List.of(SlotRule.WHOLE_NAME, SlotRule.HASH_TAGS);

  private final int[] lowest = new int[RULES.size()];
  private final int[] highest = new int[RULES.size()];
  private int databases;

  public SlotSpan() {
    Arrays.fill(lowest, Slot.COUNT);
  }

  /** Extends the span to include a key of database 0, or one from {@link RoutingKey#in}. */
  public void add(RoutingKey key) {
    add(key instanceof KeyInDatabase other ? other.database() : 0, key);
  }

  /** Extends the span to include {@code key} of {@code database}. */
  public void add(int database, RoutingKey key) {
    databases |= 1 << database;
    for (int i = 0; i < lowest.length; i++) {
      int slot = key.placement(RULES.get(i));
      boolean spread = key.isSpread(RULES.get(i));
      lowest[i] = Math.min(lowest[i], spread ? 0 : slot);
      highest[i] = Math.max(highest[i], spread ? Slot.COUNT - 1 : slot);
    }
  }

  /** Extends the span to every key of {@code database}. */
  public void addWhole(int database) {
    add(database, rule -> 0);
    add(database, rule -> Slot.COUNT - 1);
  }

  /** Whether a cut or a pin could separate the keys. */
  boolean canBeParted(SlotRule rule) {
    return lowest(rule) < highest(rule) || Integer.bitCount(databases) > 1;
  }

  int databases() {
    return databases;
  }

  int lowest(SlotRule rule) {
    return lowest[RULES.indexOf(rule)];
  }

  int highest(SlotRule rule) {
    return highest[RULES.indexOf(rule)];
  }
}
