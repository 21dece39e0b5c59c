package io.raftwood.membership.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.placement.PlacementPlanner;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Derives the state of the groups from fresh reports. Thread-safe; nothing blocks. */
public final class GroupObserver {
  private final ClusterDirectory directory;
  private final StatusBoard board;

  public GroupObserver(ClusterDirectory directory, StatusBoard board) {
    this.directory = directory;
    this.board = board;
  }

  /** The configuration of {@code group} as its leader reports it; empty if none does. */
  public Optional<GroupPlacement> actual(String group) {
    return directory.map().flatMap(map -> observe(map, group)).map(GroupObservation::actual);
  }

  /**
   * Whether {@code group}'s configuration is known and as {@code map} wants it, and the learners
   * that run have caught up. Voters have, or they would not vote.
   */
  public boolean settled(ClusterMap map, String group) {
    return asWanted(map, group)
        .filter(seen -> seen.actual().learners().stream().noneMatch(seen::lacksEntries))
        .isPresent();
  }

  /**
   * Whether {@code group} is placed as {@code map} wants it, and all its voters run, keep up and
   * have free disk space.
   */
  public boolean healthy(ClusterMap map, String group) {
    return asWanted(map, group)
        .filter(
            seen ->
                seen.actual().voters().stream()
                    .allMatch(voter -> seen.caughtUp(voter, 0) && !seen.full().contains(voter)))
        .isPresent();
  }

  /** Whether {@code group}'s configuration is known and as {@code map} wants it. */
  boolean placed(ClusterMap map, String group) {
    return asWanted(map, group).isPresent();
  }

  private Optional<GroupObservation> asWanted(ClusterMap map, String group) {
    return map.group(group)
        .flatMap(
            record ->
                observe(map, group)
                    .filter(seen -> GroupPlacement.wanted(map, record).sameAs(seen.actual())));
  }

  /** Plans changes of the placement on {@code map}. */
  public PlacementPlanner planner(ClusterMap map) {
    return new PlacementPlanner(map, live(map));
  }

  /** The nodes that have reported lately. */
  Set<String> live(ClusterMap map) {
    return map.nodes().stream()
        .map(NodeRecord::name)
        .filter(node -> live(map, node))
        .collect(Collectors.toSet());
  }

  /** Whether {@code node} has reported lately, as the incarnation that {@code map} lists. */
  private boolean live(ClusterMap map, String node) {
    return board
        .report(node, StatusBoard.FRESH)
        .flatMap(report -> present(map, report))
        .isPresent();
  }

  /** The node that leads {@code group}. */
  Optional<NodeRecord> leader(ClusterMap map, String group) {
    return board.leader(group, StatusBoard.FRESH).flatMap(report -> present(map, report));
  }

  /** The node that sent {@code report}, if it is the incarnation that the map lists. */
  private static Optional<NodeRecord> present(ClusterMap map, NodeReport report) {
    return map.node(report.node()).filter(node -> node.incarnation().equals(report.incarnation()));
  }

  /** The observed state of {@code group}; empty while no leader reports. */
  Optional<GroupObservation> observe(ClusterMap map, String group) {
    Optional<NodeReport> report = board.leader(group, StatusBoard.FRESH);
    Optional<NodeRecord> leader = report.flatMap(found -> present(map, found));
    Optional<ReplicaStatus> status = report.flatMap(found -> found.replica(group));
    Optional<PeerId> peer = leader.flatMap(node -> map.peerOf(group, node.name()));
    if (peer.isEmpty() || status.isEmpty()) {
      return Optional.empty();
    }
    ReplicaStatus leading = status.get();
    return Optional.of(
        new GroupObservation(
            new GroupPlacement(leading.voters(), leading.learners()),
            peer.get(),
            board.committedEarlier(report.get().node(), group),
            appliedIndexes(map, group),
            full(map, group),
            warming(map, group)));
  }

  private Set<PeerId> warming(ClusterMap map, String group) {
    return map.nodes().stream()
        .map(NodeRecord::name)
        .filter(board.warming()::contains)
        .flatMap(node -> map.peerOf(group, node).stream())
        .collect(Collectors.toSet());
  }

  private Set<PeerId> full(ClusterMap map, String group) {
    return map.nodes().stream()
        .flatMap(node -> board.report(node.name(), StatusBoard.FRESH).stream())
        .filter(report -> report.figures().space().atMost(DiskSpace.FULL))
        .flatMap(report -> map.peerOf(group, report.node()).stream())
        .collect(Collectors.toSet());
  }

  private Map<PeerId, Long> appliedIndexes(ClusterMap map, String group) {
    Map<PeerId, Long> applied = new HashMap<>();
    for (NodeRecord node : map.nodes()) {
      board
          .report(node.name(), StatusBoard.FRESH)
          .filter(report -> report.incarnation().equals(node.incarnation()))
          .flatMap(report -> report.replica(group))
          .filter(replica -> replica.role() != ReplicaStatus.Role.STOPPED)
          .ifPresent(
              replica ->
                  map.peerOf(group, node.name())
                      .ifPresent(peer -> applied.put(peer, replica.appliedIndex())));
    }
    return applied;
  }
}
