package io.raftwood.raft.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * A source of maintenance commands, such as the removal of expired records.
 *
 * <p>Called on the group's leader about every 100 ms from a scheduler thread; only reads, and costs
 * about one seek. A call that misses the caches may be abandoned and repeated on another thread.
 * Its command is proposed like any other command, so it may be applied later, twice, or never (when
 * leadership changes): it must be right in each case.
 */
@FunctionalInterface
public interface Housekeeper {
  /**
   * The command to propose now, if any.
   *
   * @param view the group's applied state
   * @param clockMillis the leader's cluster clock; the entry's stamp will not be before it
   */
  Optional<Command> next(StorageView view, long clockMillis);

  /**
   * How many items the command with this {@code result} has purged, if more are due; otherwise 0.
   * Such a command is repeated in proportion to the {@linkplain EntryBudget#notePurgeable writes}.
   */
  default int purgedOfBacklog(Bytes result) {
    return 0;
  }

  /**
   * Whether its commands are the pages of a walk over the whole group. They follow each other
   * closely, beside those of the other housekeepers.
   */
  default boolean isBulk() {
    return false;
  }
}
