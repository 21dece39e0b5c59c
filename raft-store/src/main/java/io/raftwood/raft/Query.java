package io.raftwood.raft;

import io.raftwood.bytes.Bytes;

/**
 * A question to a group's state.
 *
 * @param family the machine's tag; 255 for a bundle
 * @param payload the question, encoded by its family's codec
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
