package io.raftwood.server.admin;

import io.raftwood.admin.HealthCheck;
import io.raftwood.admin.HealthCheck.Probe;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.placement.GroupPlacement;
import io.raftwood.membership.report.NodeReport;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.ReplicaStatus.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The readiness checks of {@code /readyz}: whether this node can serve all client and operator
 * requests. Thread-safe; nothing blocks.
 */
public final class Readiness {
  private static final long LAG_ENTRIES_MAX = 1_000;

  private final String self;
  private final ClusterDirectory cluster;
  private final StatusBoard board;
  private final Replicas replicas;
  private final Meta meta;
  private final Cache cache;
  private final List<HealthCheck> configured;

  /**
   * Checks the node called {@code self}.
   *
   * @param configured additional checks, about the configuration
   */
  public Readiness(
      String self,
      ClusterDirectory cluster,
      StatusBoard board,
      Replicas replicas,
      Meta meta,
      Cache cache,
      List<HealthCheck> configured) {
    this.self = self;
    this.cluster = cluster;
    this.board = board;
    this.replicas = replicas;
    this.meta = meta;
    this.cache = cache;
    this.configured = configured;
  }

  /**
   * This node's replicas.
   *
   * @param status of the replica of a group, by the group's name
   */
  public record Replicas(
      Function<String, Optional<ReplicaStatus>> status,
      DiskWatch disk,
      LeaderlessGroups leaderless) {}

  /**
   * The preconditions of readiness that depend on the meta group.
   *
   * @param startRecorded whether the cluster map counts this process start
   * @param usersConfirmed whether a majority has confirmed the users, or the node asks for none
   */
  public record Meta(BooleanSupplier startRecorded, BooleanSupplier usersConfirmed) {}

  /**
   * This node's part in the cache.
   *
   * @param takesPart whether it has memory for it
   * @param awaited whether the cache is about to start
   */
  public record Cache(boolean takesPart, BooleanSupplier awaited) {}

  /** All checks; the node is ready when each of them passes. */
  public List<HealthCheck> checks() {
    Optional<ClusterMap> map = cluster.map();
    List<HealthCheck> checks = new ArrayList<>(configured);
    checks.add(
        new HealthCheck(
            "cluster",
            map.isPresent(),
            map.map(known -> "member of " + known.clusterId())
                .orElse("waiting for the other initial nodes, or not a member")));
    boolean recorded = meta.startRecorded().getAsBoolean();
    checks.add(
        new HealthCheck(
            "start-recorded",
            recorded,
            recorded ? "" : "waiting for the meta group to record this start"));
    if (!meta.usersConfirmed().getAsBoolean()) {
      checks.add(
          new HealthCheck("users", false, "waiting for the list of users from the meta group"));
    }
    DiskWatch.Verdict disk = replicas.disk().verdict();
    if (disk.stalled()) {
      checks.add(stalled(disk));
    }
    for (GroupRecord group : map.map(ClusterMap::begunGroups).orElse(List.of())) {
      checks.add(leaderKnown(map.get(), group));
      if (expectedHere(map.get(), group)) {
        checks.add(replicaCurrent(group));
      } else if (stillVotes(map.get(), group)) {
        HealthCheck outgoing = replicaCurrent(group);
        checks.add(
            new HealthCheck(
                outgoing.name(), outgoing.passed(), outgoing.detail(), Probe.OWN_REPLICAS));
      }
    }
    map.flatMap(this::cacheMissing)
        .ifPresent(why -> checks.add(new HealthCheck("cache", false, why)));
    return checks;
  }

  /** Notes which groups have a leader; about twice a second, on one thread. */
  public void tick() {
    List<GroupRecord> groups = cluster.map().map(ClusterMap::begunGroups).orElse(List.of());
    replicas
        .leaderless()
        .tick(groups.stream().map(GroupRecord::name).toList(), group -> leader(group).isPresent());
  }

  /** If all disks are as bad, clients gain nothing by leaving, and still get reads here. */
  private HealthCheck stalled(DiskWatch.Verdict disk) {
    boolean everywhere =
        disk.sounder().isEmpty()
            && cluster.primaries().stream()
                .anyMatch(node -> !node.name().equals(self) && board.mayBeUp(node.name()));
    return new HealthCheck(
        "disk",
        false,
        "a write has waited for " + replicas.disk().waiting().toSeconds() + " s",
        everywhere ? Probe.ALL_GROUPS : Probe.CLIENTS);
  }

  /** Why the node is not ready yet, if its registration or the cache's start is imminent. */
  private Optional<String> cacheMissing(ClusterMap map) {
    if (cache.takesPart() && map.cache().member(self).isEmpty()) {
      return Optional.of("waiting for the meta group to register this node's cache memory");
    }
    boolean begun = map.begunGroups().size() == map.groups().size();
    return !begun && cache.awaited().getAsBoolean()
        ? Optional.of("starts once a majority of the nodes is up")
        : Optional.empty();
  }

  private boolean expectedHere(ClusterMap map, GroupRecord group) {
    return group.hostedBy(self)
        && map.peerOf(group.name(), self).isPresent()
        && (cache.takesPart() || !CacheRoster.names(group.name()));
  }

  /** A replica that the map has given to another node votes until that one has caught up. */
  private boolean stillVotes(ClusterMap map, GroupRecord group) {
    List<PeerId> voters =
        board
            .leader(group.name(), StatusBoard.FRESH)
            .flatMap(report -> report.replica(group.name()))
            .or(() -> replicas.status().apply(group.name()))
            .map(ReplicaStatus::voters)
            .orElse(List.of());
    GroupPlacement voting = new GroupPlacement(voters, List.of());
    return (cache.takesPart() || !CacheRoster.names(group.name()))
        && map.node(self).filter(node -> voting.on(node.raft())).isPresent();
  }

  private HealthCheck leaderKnown(ClusterMap map, GroupRecord group) {
    String name = "raft-leader:" + group.name();
    Optional<String> leader = leader(group.name());
    if (leader.isPresent()) {
      return new HealthCheck(name, true, leader.get() + " leads");
    }
    boolean excusable =
        map.dataGroups().stream().anyMatch(data -> leader(data.name()).isPresent())
            && !isLedElsewhere(group);
    return new HealthCheck(
        name,
        false,
        "no leader is known",
        excusable
            ? replicas.leaderless().failsFrom(group.name(), group.voters().contains(self))
            : Probe.CLIENTS);
  }

  /** Whether another voter follows a leader that this node does not hear. */
  private boolean isLedElsewhere(GroupRecord group) {
    return ofVoters(group)
        .anyMatch(status -> status.role() == Role.FOLLOWER && status.leader().isPresent());
  }

  private Stream<ReplicaStatus> ofVoters(GroupRecord group) {
    return group.voters().stream()
        .flatMap(node -> board.report(node, StatusBoard.FRESH).stream())
        .flatMap(report -> report.replica(group.name()).stream());
  }

  private Optional<String> leader(String group) {
    return replicas
        .status()
        .apply(group)
        .flatMap(this::leader)
        .or(() -> board.leader(group, StatusBoard.FRESH).map(NodeReport::node));
  }

  /**
   * JRaft names a leader before that can serve, so this node checks its own role; and a learner
   * names a dead leader until there is a new one.
   */
  private Optional<String> leader(ReplicaStatus status) {
    return status
        .leader()
        .filter(name -> name.equals(self) ? status.role() == Role.LEADER : board.mayBeUp(name));
  }

  private HealthCheck replicaCurrent(GroupRecord group) {
    String name = "replica:" + group.name();
    Optional<ReplicaStatus> replica = replicas.status().apply(group.name());
    if (replica.isEmpty()) {
      return new HealthCheck(name, false, "not started yet, or quarantined");
    }
    ReplicaStatus status = replica.get();
    long commit =
        board
            .leader(group.name(), StatusBoard.FRESH)
            .flatMap(report -> report.replica(group.name()))
            .map(ReplicaStatus::commitIndex)
            .orElseGet(() ->
                ofVoters(group)
                    .mapToLong(ReplicaStatus::commitIndex)
                    .reduce(status.commitIndex(), Math::max));
    long lag = Math.max(0, commit - status.appliedIndex());
    boolean member =
        cluster.map().flatMap(map -> map.peerOf(group.name(), self)).stream()
            .anyMatch(peer -> status.voters().contains(peer) || status.learners().contains(peer));
    // A stall has a check of its own.
    boolean runs = status.role() != Role.STOPPED || replicas.disk().verdict().stalled();
    return new HealthCheck(
        name,
        runs && member && lag <= LAG_ENTRIES_MAX,
        status.role() + ", applied " + status.appliedIndex() + ", lag " + lag);
  }
}
