package io.raftwood.raft.apply;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeRing;
import io.raftwood.raft.Query;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.concurrent.CompletableFuture;

/** A replica as a source of changes for watchers. Thread-safe. */
public interface ChangeSource {
  /** The most recent changes applied here. */
  ChangeRing changes();

  /**
   * Evaluates a query on one snapshot, which may be a little old. Runs on the calling thread,
   * unless it needs a slow disk. Throws, or fails with, {@link GroupUnavailableException} when this
   * replica has stopped.
   */
  CompletableFuture<Moment> queryMoment(Query query);

  /** A view of this replica whose changes come from {@code ring}. */
  default ChangeSource showing(ChangeRing ring) {
    return new ChangeSource() {
      @Override
      public ChangeRing changes() {
        return ring;
      }

      @Override
      public CompletableFuture<Moment> queryMoment(Query query) {
        return ChangeSource.this.queryMoment(query);
      }
    };
  }

  /**
   * A query's result and the state that it was read from.
   *
   * @param result as the machine encoded it
   * @param revision the group's at that moment: the result has the effect of all commands up to
   *     this one, and of none after it
   * @param slotEpoch the group's at that moment
   */
  record Moment(Bytes result, long revision, int slotEpoch) {}
}
