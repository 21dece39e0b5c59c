package io.raftwood.raft;

import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.NotLeaderException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Changes of a group's configuration and leadership, on the replica that leads it. Thread-safe; no
 * method blocks. Futures fail with {@link NotLeaderException} elsewhere, else with {@link
 * GroupUnavailableException} naming the reason (busy with another change, peer did not catch up).
 * Each is safe to repeat. When a change of voters or learners has completed, this replica's {@link
 * ReplicaStatus} shows it.
 */
public interface GroupControl {
  /** Marks the message of a failure that changed nothing because another change is in progress. */
  String BUSY = "(EBUSY)";

  /** Adds a replica that follows without a vote. */
  CompletableFuture<Void> addLearner(PeerId peer);

  CompletableFuture<Void> removeLearner(PeerId peer);

  /**
   * Makes {@code voters} the voters in one joint change. New ones catch up as learners first, for
   * some seconds: if they have not by then, they stay learners and the change fails.
   */
  CompletableFuture<Void> changeVoters(List<PeerId> voters);

  /** The other voters that have replied to this leader lately; empty on other replicas. */
  List<PeerId> aliveFollowers();

  /** Hands leadership to {@code peer}, a voter; completes when the transfer has begun. */
  CompletableFuture<Void> transferLeadership(PeerId peer);

  /**
   * Makes this replica the only voter of its group, whatever the others have, and without asking
   * them: <b>unsafe</b>. Entries that only the others have are lost, and should these come back,
   * the group has two leaders. Only for a majority that is lost for good, on the replica with the
   * longest log that is left. Completes when this replica's configuration is changed; it becomes
   * the leader within a few election timeouts.
   */
  CompletableFuture<Void> voteAlone();

  /** Takes a snapshot now, on any replica; completes when it is stored. */
  CompletableFuture<Void> snapshot();
}
