package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Ownership;

/**
 * An encoded read of a group's state.
 *
 * @param family the state machine's tag; 255 for a bundle
 * @param payload encoded by the family's codec
 * @param slotEpoch the group's {@link Ownership#epoch} by which it was routed
 */
public record Query(int family, Bytes payload, int slotEpoch) {
  /** A query that has not been routed yet. */
  public Query(int family, Bytes payload) {
    this(family, payload, 0);
  }

  /** This query for a group of the slot epoch {@code epoch}. */
  public Query routedBy(int epoch) {
    return epoch == slotEpoch ? this : new Query(family, payload, epoch);
  }
}
