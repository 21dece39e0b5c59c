package io.raftwood.recovery;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.StoredReplicaState;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import java.util.List;
import java.util.Optional;

/**
 * The state found on a survivor's disk.
 *
 * @param node its name
 * @param incarnation its incarnation
 * @param peer the peer id of its replicas
 * @param formation of the cluster that it belongs to
 * @param map the cluster map that follows from all of its log of the meta group
 * @param replicas what is left of each; a seed counts as a log that ends at index 0
 * @param slots those of the replicas and seeds, then those that entries in the logs bring; empty if
 *     all are {@link Ownership#INITIAL}
 * @param http its configured HTTP address, unless its own map has it at the configured addresses
 * @param moments how far its replicas have applied their logs; only in a cluster with standbys
 */
public record SurvivorState(
    String node,
    String incarnation,
    PeerId peer,
    Formation formation,
    Optional<ClusterMap> map,
    List<StoredReplicaState> replicas,
    List<Slots> slots,
    Optional<NodeAddress> http,
    List<Moment> moments) {
  public SurvivorState {
    moments = List.copyOf(moments);
    replicas = List.copyOf(replicas);
    slots = List.copyOf(slots);
  }

  /** The state of a survivor that has not moved, and whose groups have their initial slots. */
  public SurvivorState(
      String node,
      String incarnation,
      PeerId peer,
      Formation formation,
      Optional<ClusterMap> map,
      List<StoredReplicaState> replicas) {
    this(node, incarnation, peer, formation, map, replicas, List.of(), Optional.empty(), List.of());
  }

  /**
   * The replicated time of the last entry that a replica has applied, in milliseconds since 1970.
   */
  public record Moment(String group, long millis) {}

  /** What a group serves by its own state. */
  public record Slots(String group, Ownership ownership) {
    /** The slots of the child of {@code split}, which does not say where they end. */
    public static Slots ofChild(KernelCommand.Split split) {
      return new Slots(
          split.child(),
          new Ownership(
              new SlotRange(split.cut(), Slot.COUNT),
              split.rule(),
              split.epoch(),
              0,
              Ownership.NO_CUT,
              true));
    }

    /** The slots of {@code group} once it has applied {@code adopt}. */
    public static Slots after(String group, KernelCommand.AdoptRule adopt) {
      return new Slots(
          group,
          new Ownership(
              adopt.slots(),
              adopt.rule(),
              adopt.epoch(),
              0,
              Ownership.NO_CUT,
              false,
              adopt.next()));
    }
  }

  /** What the replica of {@code group} serves before its log is applied. */
  public Ownership ownership(String group) {
    return slots.stream()
        .filter(one -> one.group().equals(group))
        .map(Slots::ownership)
        .findFirst()
        .orElse(Ownership.INITIAL);
  }

  /** What is left of the replica of {@code group}. */
  public Optional<StoredReplicaState> replica(String group) {
    return replicas.stream().filter(replica -> replica.group().equals(group)).findFirst();
  }
}
