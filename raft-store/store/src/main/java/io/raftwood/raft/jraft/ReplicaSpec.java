package io.raftwood.raft.jraft;

import io.raftwood.change.ChangeRing;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.FaultHandler;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.machine.Housekeeper;
import io.raftwood.raft.machine.Machine;
import io.raftwood.storage.TabletStore;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The identity and dependencies of a replica.
 *
 * @param group the group's name
 * @param clusterId of the cluster; part of the group's name on the wire, so that the replicas of
 *     two clusters can never talk to each other
 * @param self this replica's peer id
 * @param founders the group's first voters and learners; empty for a replica that joins later and
 *     waits to be added by the leader
 * @param directory of its Raft state
 * @param tablets where its tablet lives
 * @param machines what applies its commands
 * @param housekeepers what the leader proposes by itself
 * @param budget the node's budget for proposals
 * @param space its disk space levels
 * @param changes gets what is changed
 * @param events gets the events
 * @param nodeName names the node behind a peer id, if known
 * @param faults is told when the replica must stop
 * @param splits takes the seeds of new groups
 */
public record ReplicaSpec(
    String group,
    String clusterId,
    PeerId self,
    Founders founders,
    ReplicaDirectory directory,
    TabletStore tablets,
    List<Machine> machines,
    List<Housekeeper> housekeepers,
    ByteBudget budget,
    ReplicaDiskSpace space,
    ChangeRing changes,
    ChangeRing events,
    Function<PeerId, Optional<String>> nodeName,
    FaultHandler faults,
    SplitHost splits) {
  /**
   * The first configuration of a group.
   *
   * @param learners replicas that follow without a vote
   */
  public record Founders(List<PeerId> voters, List<PeerId> learners) {
    /** Nobody: the replica joins an existing group. */
    public static final Founders NONE = new Founders(List.of(), List.of());
  }
}
