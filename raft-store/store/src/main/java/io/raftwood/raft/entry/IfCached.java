package io.raftwood.raft.entry;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;

/**
 * The codec of a query that a replica declines if it would wait for a slow disk. The queries of
 * different clients share messages between nodes, and a cold one must not hold up the others.
 */
public final class IfCached {

  /** The result of a query that was declined. No family's results begin with its first byte. */
  public static final Bytes MISSED = Bytes.of(0xff, 3);

  private IfCached() {}

  public static Query wrap(Query query) {
    return new Query(
        Family.IF_CACHED.id(), Bytes.of(query.family()).concat(query.payload()), query.slotEpoch());
  }

  /** The query within {@code wrapped}. */
  public static Query unwrap(Query wrapped) {
    int family = new ByteReader(wrapped.payload()).u8();
    return new Query(family, wrapped.payload().slice(1), wrapped.slotEpoch());
  }
}
