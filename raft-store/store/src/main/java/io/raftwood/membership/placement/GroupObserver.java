package io.raftwood.membership.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.placement.Liveness;
import io.raftwood.cluster.placement.MetaSeats;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Derives the state of the groups from fresh reports. Thread-safe; nothing blocks.
 *
 * @param cacheEnabled this node's setting
 */
public record GroupObserver(ClusterDirectory directory, StatusBoard board, boolean cacheEnabled) {
  /** An observer for a node that changes no placement. */
  public GroupObserver(ClusterDirectory directory, StatusBoard board) {
    this(directory, board, true);
  }

  /** The configuration of {@code group} as its leader reports it; empty if none does. */
  public Optional<GroupPlacement> actual(String group) {
    return directory.map().flatMap(map -> observe(map, group)).map(GroupObservation::actual);
  }

  /**
   * Whether no change of {@code group} is pending, and the learners that run have caught up. Voters
   * have, or they would not vote. A learner that is down is added when it returns.
   */
  public boolean settled(ClusterMap map, String group) {
    if (isDormant(map, group)) {
      // One that can start is about to.
      return !cacheEnabled
          || map.cache().founders(map.group(group).orElseThrow().voters()).isEmpty();
    }
    return map.group(group)
            .flatMap(record ->
                asWanted(map, group)
                    .filter(seen -> learnersKeepUp(map, record, seen))
                    .filter(seen -> !hasOutgoingVoter(map, record, seen)))
            .isPresent()
        && seatsDue(map, group).isEmpty();
  }

  /** Nothing waits for a standby. */
  private static boolean learnersKeepUp(ClusterMap map, GroupRecord group, GroupObservation seen) {
    return group.learners().stream()
        .filter(node -> !map.isStandby(node))
        .flatMap(node -> map.peerOf(group.name(), node).stream())
        .allMatch(peer -> !seen.live(peer) || seen.caughtUp(peer, 0));
  }

  /** The leader lists such a voter as a learner, which is just what the meta group wants of it. */
  private boolean hasOutgoingVoter(ClusterMap map, GroupRecord group, GroupObservation seen) {
    return map.nodes().stream()
        .filter(node -> seen.actual().learners().contains(node.peer()))
        .flatMap(node -> report(node).flatMap(fresh -> fresh.replica(group.name())).stream())
        .anyMatch(replica -> replica.role() == ReplicaStatus.Role.FOLLOWER);
  }

  /** Whether {@code group} is a cache that has not begun, is lost, or is switched off. */
  boolean isDormant(ClusterMap map, String group) {
    return map.cache()
        .group(group)
        .filter(cache -> map.cache().lost(cache) || !cacheEnabled && !runsAnywhere(map, group))
        .filter(cache -> leader(map, group).isEmpty())
        .isPresent();
  }

  private boolean runsAnywhere(ClusterMap map, String group) {
    return map.nodes().stream()
        .anyMatch(node -> report(node).flatMap(fresh -> fresh.replica(group)).isPresent());
  }

  /** The other voters that {@code group} should get, if it is the meta group. */
  Optional<GroupPreference> seatsDue(ClusterMap map, String group) {
    if (!group.equals(ClusterMap.META_GROUP)) {
      return Optional.empty();
    }
    Set<String> wanted = Set.copyOf(map.group(group).orElseThrow().voters());
    return observe(map, group)
        .map(seen -> seats(map, seen).voters())
        .filter(voters -> !voters.isEmpty() && !wanted.equals(Set.copyOf(voters)))
        .map(voters -> new GroupPreference(group, voters));
  }

  private MetaSeats seats(ClusterMap map, GroupObservation meta) {
    Set<String> dataVoters = new HashSet<>();
    for (GroupRecord group : map.dataGroups()) {
      List<PeerId> voters = reportedVoters(group.name());
      group.voters().stream()
          .filter(node -> voters.contains(map.node(node).orElseThrow().peer()))
          .forEach(dataVoters::add);
    }
    GroupPlacement voting = new GroupPlacement(meta.actual().voters(), List.of());
    return new MetaSeats(
        map,
        names(map, node -> meta.live(node.peer())),
        // A node with a new disk inherits the seat of its old one, if it is up to take it.
        names(
            map,
            node ->
                voting.voters().contains(node.peer())
                    || meta.live(node.peer()) && voting.on(node.raft())),
        dataVoters);
  }

  private List<PeerId> reportedVoters(String group) {
    return board
        .leader(group, StatusBoard.FRESH)
        .flatMap(report -> report.replica(group))
        .map(ReplicaStatus::voters)
        .orElse(List.of());
  }

  private static Set<String> names(ClusterMap map, Predicate<NodeRecord> which) {
    return map.nodes().stream().filter(which).map(NodeRecord::name).collect(Collectors.toSet());
  }

  /**
   * Whether {@code group} is placed as {@code map} wants it, and all its voters run, keep up and
   * have free disk space.
   */
  public boolean healthy(ClusterMap map, String group) {
    return asWanted(map, group)
        .filter(seen ->
            seen.actual().voters().stream()
                .allMatch(voter -> seen.caughtUp(voter, 0) && !seen.full().contains(voter)))
        .isPresent();
  }

  /** Whether {@code group}'s configuration is known and as {@code map} wants it. */
  public boolean placed(ClusterMap map, String group) {
    return asWanted(map, group).isPresent();
  }

  private Optional<GroupObservation> asWanted(ClusterMap map, String group) {
    return map.group(group)
        .flatMap(record ->
            observe(map, group)
                .filter(seen -> seen.isPlacedAs(GroupPlacement.wanted(map, record))));
  }

  /** Plans changes of the placement on {@code map}. */
  public PlacementPlanner planner(ClusterMap map) {
    return new PlacementPlanner(map, liveness(map));
  }

  Liveness liveness(ClusterMap map) {
    Set<String> committing = new HashSet<>();
    Set<String> dormant = new HashSet<>();
    for (GroupRecord group : map.groups()) {
      observe(map, group.name())
          .filter(seen -> seen.majorityLive(seen.actual().voters()))
          .ifPresent(seen -> committing.add(group.name()));
      if (isDormant(map, group.name())) {
        dormant.add(group.name());
      }
    }
    boolean cacheOff = !cacheEnabled && !dormant.isEmpty();
    return new Liveness(live(map), committing, dormant, cacheOff);
  }

  /** The nodes that have reported lately. */
  public Set<String> live(ClusterMap map) {
    return names(map, node -> report(node).isPresent());
  }

  /** The nodes to ask before a decision: those that are up, and are no standbys. */
  public List<NodeRecord> livePrimaries(ClusterMap map) {
    return map.primaries().stream().filter(node -> report(node).isPresent()).toList();
  }

  /** The fresh report of {@code node}, as the incarnation that the map lists. */
  private Optional<NodeReport> report(NodeRecord node) {
    return board
        .report(node.name(), StatusBoard.FRESH)
        .filter(report -> report.incarnation().equals(node.incarnation()));
  }

  /** The node that leads {@code group}. */
  public Optional<NodeRecord> leader(ClusterMap map, String group) {
    return board.leader(group, StatusBoard.FRESH).flatMap(report -> present(map, report));
  }

  /** The node that sent {@code report}, if it is the incarnation that the map lists. */
  private static Optional<NodeRecord> present(ClusterMap map, NodeReport report) {
    return map.node(report.node()).filter(node -> node.incarnation().equals(report.incarnation()));
  }

  /** The observed state of {@code group}; empty while no leader reports. */
  public Optional<GroupObservation> observe(ClusterMap map, String group) {
    Optional<NodeReport> report = board.leader(group, StatusBoard.FRESH);
    Optional<NodeRecord> leader = report.flatMap(found -> present(map, found));
    Optional<ReplicaStatus> status = report.flatMap(found -> found.replica(group));
    Optional<PeerId> peer = leader.flatMap(node -> map.peerOf(group, node));
    if (peer.isEmpty() || status.isEmpty()) {
      return Optional.empty();
    }
    Map<PeerId, Long> applied = new HashMap<>();
    Set<PeerId> full = new HashSet<>();
    Set<PeerId> warming = new HashSet<>();
    for (NodeRecord node : map.nodes()) {
      Optional<NodeReport> fresh = report(node);
      Optional<PeerId> replica = fresh.flatMap(found -> map.peerOf(group, node));
      if (replica.isPresent()) {
        fresh
            .get()
            .replica(group)
            .filter(running -> running.role() != ReplicaStatus.Role.STOPPED)
            .ifPresent(running -> applied.put(replica.get(), running.appliedIndex()));
        if (fresh.get().figures().space().atMost(DiskSpace.FULL)) {
          full.add(replica.get());
        }
        if (board.warming().contains(node.name())) {
          warming.add(replica.get());
        }
      }
    }
    return Optional.of(
        new GroupObservation(
            new GroupPlacement(status.get().voters(), status.get().learners()),
            peer.get(),
            board.committedEarlier(report.get().node(), group),
            applied,
            full,
            warming));
  }
}
