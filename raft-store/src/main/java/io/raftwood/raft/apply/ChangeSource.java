package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeRing;
import io.raftwood.raft.Query;
import io.raftwood.raft.failure.GroupUnavailableException;

/** A replica as those see it who watch changes. Thread-safe. */
public interface ChangeSource {
  /** The newest changes of what is applied here. */
  ChangeRing changes();

  /**
   * Answers a query from one moment, which may be a little old. Blocks on storage reads.
   *
   * @throws GroupUnavailableException when this replica has stopped
   */
  Moment queryMoment(Query query);

  /** The same replica with another of its rings. */
  default ChangeSource showing(ChangeRing ring) {
    return new ChangeSource() {
      @Override
      public ChangeRing changes() {
        return ring;
      }

      @Override
      public Moment queryMoment(Query query) {
        return ChangeSource.this.queryMoment(query);
      }
    };
  }

  /**
   * What a query found.
   *
   * @param result as the machine encoded it
   * @param revision the group's at that moment: the answer has the effect of all commands up to
   *     this one, and of none behind it
   * @param slotEpoch the group's at that moment
   */
  record Moment(Bytes result, long revision, int slotEpoch) {}
}
