package io.raftwood.slot;

import io.raftwood.bytes.Bytes;

/** A key of a Redis database. */
public record DatabaseKey(int database, Bytes name) implements RoutingKey {
  @Override
  public int placement(SlotRule rule) {
    return rule.slotOf(database, name);
  }
}
