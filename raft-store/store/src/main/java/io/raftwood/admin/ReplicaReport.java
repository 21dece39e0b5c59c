package io.raftwood.admin;

import io.raftwood.raft.CopyProgress;
import io.raftwood.raft.ReplicaStatus;
import java.util.Optional;

/**
 * The last known status of one replica.
 *
 * @param node the name of the node that hosts it
 * @param ageMillis how old the knowledge is; 0 for this node's own replicas
 * @param status what the replica last said
 * @param copy of the snapshot that it is copying from its leader
 */
public record ReplicaReport(
    String node, long ageMillis, ReplicaStatus status, Optional<CopyProgress> copy) {
  /** A report on a replica that is not receiving a snapshot. */
  public ReplicaReport(String node, long ageMillis, ReplicaStatus status) {
    this(node, ageMillis, status, Optional.empty());
  }

  /** Whether the report is recent; otherwise its node is down and the status is stale. */
  public boolean current() {
    return ageMillis <= NodeHealth.CURRENT.toMillis();
  }
}
