package io.raftwood.change;

/**
 * A keyspace event or published message for Redis clients. Events have a ring and an order of their
 * own.
 */
public sealed interface Event permits KeyEvent, Message {
  /** The position after this event. */
  ChangePosition next();

  /** The event that a change of the ring of events stands for. */
  static Event of(Change change) {
    return change.kind() == ChangeKind.MESSAGE ? Message.of(change) : KeyEvent.of(change);
  }
}
