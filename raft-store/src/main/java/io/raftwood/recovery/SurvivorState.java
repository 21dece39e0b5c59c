package io.raftwood.recovery;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.StoredReplicaState;
import java.util.List;
import java.util.Optional;

/**
 * What a survivor's disk holds.
 *
 * @param node its name
 * @param incarnation its incarnation
 * @param peer the peer id of its replicas
 * @param formation of the cluster that it belongs to
 * @param map the cluster map that follows from all of its log of the meta group
 * @param replicas what is left of each
 */
public record SurvivorState(
    String node,
    String incarnation,
    PeerId peer,
    Formation formation,
    Optional<ClusterMap> map,
    List<StoredReplicaState> replicas) {
  public SurvivorState {
    replicas = List.copyOf(replicas);
  }

  /** What is left of the replica of {@code group}. */
  public Optional<StoredReplicaState> replica(String group) {
    return replicas.stream().filter(replica -> replica.group().equals(group)).findFirst();
  }
}
