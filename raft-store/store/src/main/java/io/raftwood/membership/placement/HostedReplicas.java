package io.raftwood.membership.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.ReplicaStatus;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The replicas that run on this node. Thread-safe; nothing blocks. */
public interface HostedReplicas {
  /** The replica of {@code group}, if it runs. */
  Optional<HostedReplica> hosted(String group);

  /** All of them, in no particular order. */
  List<HostedReplica> hosted();

  /** Whether this node leads the meta group. */
  default boolean leadsMeta() {
    return hosted(ClusterMap.META_GROUP)
        .filter(meta -> meta.group().status().role() == ReplicaStatus.Role.LEADER)
        .isPresent();
  }

  /** Proposes {@code command} if this node leads the meta group; the result shows in the map. */
  default void tellMeta(ClusterCommand command) {
    hosted(ClusterMap.META_GROUP)
        .ifPresent(meta -> {
          var unused =
              meta.group()
                  .propose(
                      ClusterMachine.command(command, Optional.empty()),
                      Deadline.after(Duration.ofSeconds(3)));
        });
  }
}
