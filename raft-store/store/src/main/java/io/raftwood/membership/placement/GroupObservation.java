package io.raftwood.membership.placement;

import io.raftwood.raft.PeerId;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The state of a group, derived from reports.
 *
 * @param actual the configuration, as the leader reported it
 * @param leader the leader's replica
 * @param dueIndex what a replica that keeps up has applied: the leader's commit index of a moment
 *     ago
 * @param appliedIndexes the applied index of every replica that runs and reports
 * @param full the replicas on disks that have no space for writes that add data
 * @param warming the replicas on nodes that were just started and are still slow
 */
public record GroupObservation(
    GroupPlacement actual,
    PeerId leader,
    long dueIndex,
    Map<PeerId, Long> appliedIndexes,
    Set<PeerId> full,
    Set<PeerId> warming) {
  public GroupObservation {
    appliedIndexes = Map.copyOf(appliedIndexes);
    full = Set.copyOf(full);
    warming = Set.copyOf(warming);
  }

  /** An observation in which no node is warming up. */
  public GroupObservation(
      GroupPlacement actual,
      PeerId leader,
      long dueIndex,
      Map<PeerId, Long> appliedIndexes,
      Set<PeerId> full) {
    this(actual, leader, dueIndex, appliedIndexes, full, Set.of());
  }

  boolean live(PeerId peer) {
    return appliedIndexes.containsKey(peer);
  }

  boolean hosts(PeerId peer) {
    return actual.voters().contains(peer) || actual.learners().contains(peer);
  }

  boolean caughtUp(PeerId peer, long lag) {
    return live(peer) && appliedIndexes.get(peer) >= dueIndex - lag;
  }

  /** Whether the group is as {@code wanted}, but for learners that are down. */
  boolean isPlacedAs(GroupPlacement wanted) {
    List<PeerId> learners =
        wanted.learners().stream().filter(peer -> live(peer) || hosts(peer)).toList();
    return new GroupPlacement(wanted.voters(), learners).sameAs(actual);
  }

  /**
   * Whether {@code peer} is a voting follower without replication lag. A new leader serves nothing
   * until it has applied its backlog, and few entries can take long.
   */
  boolean canTakeOver(PeerId peer) {
    return !peer.equals(leader) && actual.voters().contains(peer) && caughtUp(peer, 0);
  }

  /**
   * The running voter among {@code wanted} that should lead instead of {@code former}: preferably
   * one with free disk space, without lag and warm, and of those the first.
   */
  Optional<PeerId> successor(PeerId former, List<PeerId> wanted) {
    return wanted.stream()
        .filter(peer -> !peer.equals(former) && actual.voters().contains(peer) && live(peer))
        .min(
            Comparator.<PeerId, Boolean>comparing(full::contains)
                .thenComparing(peer -> !caughtUp(peer, 0))
                .thenComparing(warming::contains)
                .thenComparing(wanted::indexOf));
  }

  /** Whether a majority of {@code voters} runs. */
  boolean majorityLive(Collection<PeerId> voters) {
    long live = Set.copyOf(voters).stream().filter(this::live).count();
    return 2 * live > voters.size();
  }
}
