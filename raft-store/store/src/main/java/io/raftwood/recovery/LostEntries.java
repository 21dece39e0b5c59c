package io.raftwood.recovery;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.OutcomeUnknownException;
import java.util.concurrent.CompletionException;

/**
 * Advances a log past entries that its replica has applied but the log has lost: the others
 * committed them while the local write was in flight, and the power failed. New entries with the
 * same log indexes would be skipped as already applied.
 */
public final class LostEntries {
  private LostEntries() {}

  /**
   * Proposes no-ops to {@code group}, which this replica leads alone, until its log is past the
   * applied index. Blocks.
   *
   * @return whether entries were lost: then the log does not lead to the state, and only a snapshot
   *     does
   */
  public static boolean pass(RaftGroup group, Deadline deadline) {
    boolean lost = false;
    while (true) {
      try {
        group.propose(KernelCommand.Raise.NOTHING, deadline).join();
        return lost;
      } catch (CompletionException e) {
        // The proposer of a skipped entry gets an OutcomeUnknownException.
        if (!(e.getCause() instanceof OutcomeUnknownException) || deadline.passed()) {
          throw new RecoveryRefusedException(group.group() + ": " + e.getCause().getMessage());
        }
        lost = true;
      }
    }
  }
}
