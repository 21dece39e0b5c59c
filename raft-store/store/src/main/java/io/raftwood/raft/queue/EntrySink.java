package io.raftwood.raft.queue;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ApplyProgress;
import io.raftwood.raft.failure.ReplicationException;
import java.util.List;

/** The destination of packed log entries: the consensus adapter. Must not block. */
@FunctionalInterface
public interface EntrySink {
  /**
   * Proposes {@code entry}. The methods of {@code outcome} are called from any thread; only the
   * first result or failure counts.
   */
  void append(Bytes entry, Outcome outcome);

  /** The callback for one entry's outcome. */
  interface Outcome {
    /**
     * The entry is committed, and this replica begins to apply it; returns whom apply reports to.
     */
    default ApplyProgress applying() {
      return ApplyProgress.IGNORED;
    }

    /** The entry was applied here: the results of its commands in order, and its log index. */
    void applied(List<Bytes> results, long index);

    /**
     * The entry was not seen applied. Whether it may still be is in the type: see {@link
     * ReplicationException#certainlyNotApplied}.
     */
    void failed(ReplicationException failure);
  }
}
