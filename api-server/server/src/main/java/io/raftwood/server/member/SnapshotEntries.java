package io.raftwood.server.member;

import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.replica.ReplicaHost;
import java.time.Duration;
import java.util.concurrent.Executor;

/**
 * Has the leader of an idle group log an entry that changes nothing, when a follower here needs a
 * new index for its next snapshot.
 */
public record SnapshotEntries(ReplicaHost replicas, RequestRouter router, Executor replies) {

  private static final Duration PATIENCE = Duration.ofSeconds(2);

  /** Requests the entries that are needed; does not block. */
  public void tick() {
    for (JRaftGroup replica : replicas.replicas()) {
      if (replica.snapshots().takeWishForEntry()) {
        RequestOptions options = RequestOptions.linearizable(Deadline.after(PATIENCE), replies);
        // If it fails, the replica's next snapshot asks again.
        var unused = router.write(replica.group(), KernelCommand.Raise.NOTHING, options);
      }
    }
  }
}
