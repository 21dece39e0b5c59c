package io.raftwood.membership.placement;

import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.placement.PlacementPlan;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerTransport;
import io.raftwood.raft.PeerId;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings every group to its wanted placement, one step at a time. Runs on every node and acts only
 * while this node leads the meta group; keeps nothing but which steps are in flight, so that
 * another meta leader can go on at any point. {@link #tick} about every 500 ms, on one thread.
 */
public final class PlacementExecutor {
  private static final Logger LOG = LoggerFactory.getLogger(PlacementExecutor.class);
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(30);

  /** A learner may lack none of the entries due a second ago: a few entries may be gigabytes. */
  private static final long PROMOTION_LAG = 0;

  private final BooleanSupplier leadsMeta;
  private final ClusterDirectory directory;
  private final GroupObserver groups;
  private final PeerTransport transport;
  private final Optional<LeaderPreference> preference;
  private final Consumer<ClusterCommand> propose;
  private final CacheVoters seats;
  private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

  /**
   * Acts while {@code leadsMeta}, on what {@code directory} and {@code groups} show.
   *
   * @param preference when leadership goes to the first voter; absent = never
   * @param propose proposes to the meta group; does not block and may fail silently
   */
  public PlacementExecutor(
      BooleanSupplier leadsMeta,
      ClusterDirectory directory,
      GroupObserver groups,
      PeerTransport transport,
      Optional<LeaderPreference> preference,
      Consumer<ClusterCommand> propose) {
    this.preference = preference;
    this.propose = propose;
    this.seats = new CacheVoters(propose);
    this.leadsMeta = leadsMeta;
    this.directory = directory;
    this.groups = groups;
    this.transport = transport;
  }

  /** Starts at most one step for each group that has none in flight; the meta group goes first. */
  public void tick() {
    Optional<ClusterMap> map = directory.map();
    if (map.isEmpty()) {
      return;
    }
    if (!leadsMeta.getAsBoolean()) {
      preference.ifPresent(rule -> noteLeaders(map.get(), rule));
      return;
    }
    for (GroupRecord group : map.get().groups()) {
      boolean started = !inFlight.contains(group.name()) && reconcile(map.get(), group);
      if (started && group.name().equals(ClusterMap.META_GROUP)) {
        return;
      }
    }
  }

  private void noteLeaders(ClusterMap map, LeaderPreference rule) {
    for (GroupRecord group : map.groups()) {
      groups
          .observe(map, group.name())
          .ifPresent(seen -> rule.note(group.name(), GroupPlacement.wanted(map, group), seen));
    }
  }

  private boolean reconcile(ClusterMap map, GroupRecord group) {
    if (map.sharding().isCloning(group.name()) || reseats(map, group)) {
      return false;
    }
    Optional<GroupObservation> seen = groups.observe(map, group.name());
    Optional<MembershipStep> step = seen.flatMap(now -> next(map, group, now));
    Optional<NodeRecord> leader = groups.leader(map, group.name());
    if (step.isEmpty() || leader.isEmpty()) {
      return false;
    }
    inFlight.add(group.name());
    LOG.info(
        "placement of {}: {} requested from node '{}'",
        group.name(),
        step.get(),
        leader.get().name());
    send(
        leader.get(),
        map,
        new MembershipStepRequest(
            map.clusterId(), group.name(), seen.orElseThrow().actual(), step.get()));
    return true;
  }

  /** No step is taken towards seats that are no longer the right ones. */
  private boolean reseats(ClusterMap map, GroupRecord group) {
    Optional<GroupPreference> due = groups.seatsDue(map, group.name());
    due.ifPresent(voters -> {
      LOG.info("placement of {}: its voters are to be {}", group.name(), voters.voters());
      propose.accept(new PlacementPlan(List.of(), List.of(voters)).command(map.epoch()));
    });
    return due.isPresent();
  }

  private Optional<MembershipStep> next(ClusterMap map, GroupRecord group, GroupObservation seen) {
    GroupPlacement wanted = GroupPlacement.wanted(map, group);
    Optional<MembershipStep> transfer =
        preference.flatMap(rule -> transfer(rule, map, group, seen));
    Optional<MembershipStep> step = PlacementStep.next(wanted, seen, PROMOTION_LAG);
    Optional<CacheGroup> cache = map.cache().group(group.name());
    return (cache.isEmpty() ? step : seats.admit(map, cache.get(), seen.actual(), step))
        .or(() -> transfer);
  }

  /**
   * While the preferred zone is down, the next one leads, whoever has won the election. That has a
   * wait of its own, so that the first voter's goes on growing if it flaps.
   */
  private static Optional<MembershipStep> transfer(
      LeaderPreference rule, ClusterMap map, GroupRecord group, GroupObservation seen) {
    GroupPlacement wanted = GroupPlacement.wanted(map, group);
    Optional<MembershipStep> toFirst = rule.next(group.name(), wanted, seen);
    if (map.leaderZones().isEmpty() || wanted.voters().stream().limit(1).allMatch(seen::live)) {
      return toFirst;
    }
    List<PeerId> liveFirst =
        wanted.voters().stream().sorted(Comparator.comparing(voter -> !seen.live(voter))).toList();
    return rule.next(
        group.name() + " meanwhile", new GroupPlacement(liveFirst, wanted.learners()), seen);
  }

  private void send(NodeRecord leader, ClusterMap map, MembershipStepRequest request) {
    transport
        .call(leader.raft(), PeerMessageKind.MEMBERSHIP_STEP, request.encode(), STEP_TIMEOUT)
        .thenApply(MembershipStepReply::decode)
        .whenComplete((reply, failure) -> {
          inFlight.remove(request.group());
          if (failure != null) {
            LOG.info("placement of {}: no response: {}", request.group(), failure.toString());
          } else if (!reply.done()) {
            LOG.info("placement of {}: rejected: {}", request.group(), reply.detail());
          } else if (CacheRoster.names(request.group())) {
            seats.done(map, request.group(), request.step());
          }
        });
  }
}
