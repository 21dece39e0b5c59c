package io.raftwood.slot;

/** A routing key that places a request by the rule of its database; see {@link RoutingKey#in}. */
record KeyInDatabase(int database, RoutingKey key) implements RoutingKey {
  @Override
  public int placement(SlotRule rule) {
    return key.placement(rule.in(database));
  }

  @Override
  public boolean isSpread(SlotRule rule) {
    return key.isSpread(rule.in(database));
  }
}
