package io.raftwood.slot;

import io.raftwood.bytes.Bytes;

/** The routing key of a request. It is evaluated at each attempt, since the rule can change. */
@FunctionalInterface
public interface RoutingKey {
  /**
   * The slot whose group serves the request under {@code rule}. Several keys that no longer share a
   * group throw {@code SlotsMovedException}.
   */
  int placement(SlotRule rule);

  /**
   * Whether the request may also need any other slot under {@code rule}, as a range of names does.
   */
  default boolean isSpread(SlotRule rule) {
    return false;
  }

  /** This key for a request in {@code database}, which may be pinned. */
  default RoutingKey in(int database) {
    return database == 0 ? this : new KeyInDatabase(database, this);
  }

  /** The name of a key, an object or a sorted set's table. */
  static RoutingKey of(Bytes name) {
    return rule -> rule.slotOf(name);
  }
}
