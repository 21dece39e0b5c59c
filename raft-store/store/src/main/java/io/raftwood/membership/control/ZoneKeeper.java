package io.raftwood.membership.control;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.placement.PlacementPlan;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.raft.Deadline;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records this node's zone in the cluster map. A cluster forms before it knows any zone, so on the
 * leader of a new cluster's meta group it also repairs the first placement. {@link #tick} about
 * every 500 ms, on one thread.
 */
public final class ZoneKeeper {
  private static final Logger LOG = LoggerFactory.getLogger(ZoneKeeper.class);
  private static final Duration STEP_TIME = Duration.ofSeconds(5);

  /** A founder that has not recorded a zone by then has none, or is down. */
  private static final Duration ZONES_PATIENCE = Duration.ofSeconds(20);

  /** A node serves after so long in any case. */
  private static final Duration STARTING = Duration.ofMinutes(1);

  private final GroupObserver groups;
  private final HostedReplicas replicas;
  private final MetaClient meta;
  private final ControlLoops.Host host;
  private final String self;
  private final String zone;

  private final AtomicBoolean recording = new AtomicBoolean();
  private OptionalLong startedNanos = OptionalLong.empty();
  private volatile boolean placed;
  private volatile boolean starting = true;

  /** For the node {@code self}, whose {@code zone} is empty text if it has none. */
  ZoneKeeper(
      GroupObserver groups,
      HostedReplicas replicas,
      MetaClient meta,
      ControlLoops.Host host,
      String self,
      String zone) {
    this.groups = groups;
    this.replicas = replicas;
    this.meta = meta;
    this.host = host;
    this.self = self;
    this.zone = zone;

    this.placed = zone.isEmpty();
  }

  /** Proposes what is due. */
  void tick() {
    if (isUnrecorded() && recording.compareAndSet(false, true)) {
      var unused =
          meta.propose(new MembershipCommand.SetZone(self, zone), Deadline.after(STEP_TIME))
              .whenComplete((result, failure) -> recording.set(false));
    }
    long now = host.nanoClock().getAsLong();
    if (startedNanos.isEmpty()) {
      startedNanos = OptionalLong.of(now);
      placed = zone.isEmpty() || !host.level().hasJustFounded();
    }
    Duration age = Duration.ofNanos(now - startedNanos.getAsLong());
    starting = age.compareTo(STARTING) < 0;
    placed = placed || !starting || repair(age);
  }

  /** What this node's readiness waits for. */
  public Optional<String> obstacle() {
    if (starting && isUnrecorded()) {
      return Optional.of("waiting for the meta group to record this node's zone");
    }
    return placed
        ? Optional.empty()
        : Optional.of("waiting for the new cluster to spread over its zones");
  }

  private boolean isUnrecorded() {
    return groups.directory().node(self).filter(node -> !node.zone().equals(zone)).isPresent();
  }

  /** Returns whether nothing is left to do. */
  private boolean repair(Duration age) {
    ClusterMap map = groups.directory().map().orElseThrow();
    if (age.compareTo(ZONES_PATIENCE) < 0
        && map.nodes().stream().anyMatch(node -> node.zone().isEmpty())) {
      return false;
    }
    PlacementPlan plan = groups.planner(map).repairZones();
    if (plan.groups().isEmpty()) {
      return map.begunGroups().stream().allMatch(group -> groups.settled(map, group.name()));
    }
    if (replicas.leadsMeta()) {
      LOG.info("spreading the new cluster over its zones: {}", plan.groups());
      replicas.tellMeta(plan.command(map.epoch()));
    }
    return false;
  }
}
