package io.raftwood.membership.meta;

import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import java.util.concurrent.CompletableFuture;

/** Reaches the meta group from any node. Thread-safe; nothing blocks. */
public interface MetaClient {
  /**
   * Proposes {@code command}. When the future completes, this node knows of what the command did.
   * The command is applied at most once, however often it has to be sent.
   *
   * <p>Fails with {@link GroupUnavailableException} (certainly not done) or {@link
   * OutcomeUnknownException}.
   */
  CompletableFuture<ClusterResult> propose(ClusterCommand command, Deadline deadline);

  /**
   * Has this node's directory know every cluster map that was committed before now. Completes
   * normally even if the meta group does not reply in time: the directory then stays as it is.
   */
  CompletableFuture<Void> catchUp(Deadline deadline);
}
