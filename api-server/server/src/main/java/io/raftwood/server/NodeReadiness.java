package io.raftwood.server;

import io.raftwood.admin.HealthCheck;
import io.raftwood.membership.control.ControlLoops;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.admin.LeaderlessGroups;
import io.raftwood.server.admin.Readiness;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.member.FirstUser;
import io.raftwood.server.warmup.WarmUp;
import io.raftwood.server.warmup.WarmUpStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** All that a node's readiness waits for. Thread-safe. */
final class NodeReadiness {
  /** Time for the other founders, which may share this node's CPU, and for waiting clients. */
  private static final Duration AFTER_FOUNDING = Duration.ofSeconds(3);

  /** From so many writes in a tick on, clients warm the node up themselves. */
  private static final long BUSY_WRITES = 10;

  /** Cold nodes that are overloaded apply their entries far apart. */
  private static final Duration PAUSE = Duration.ofSeconds(2);

  private final NodeReplication node;
  private final WarmUp warmUp;
  private final ControlLoops loops;
  private final WarmUpStatus warmth;
  private final FirstUser firstUser;
  private final Readiness readiness;
  private boolean founder;
  private long writes;

  NodeReadiness(ServerConfig config, NodeReplication node, ControlLoops loops, WarmUp warmUp) {
    this.node = node;
    this.loops = loops;
    this.warmUp = warmUp;
    String self = config.node().name();
    warmth = new WarmUpStatus(self, warmUp::isInProgress, node.cluster::nodes, node.board);
    // The first map comes before the replicas start: no leader takes them for warm successors.
    node.cluster.onChange(map -> warmth.tell(node.runtime.transport()));
    warmth.register(node.registry);
    var meta = node.membership.meta();
    firstUser = new FirstUser(config, meta::users, meta::propose, node.longQueries);
    readiness =
        new Readiness(
            self,
            node.cluster,
            node.board,
            new Readiness.Replicas(
                group -> node.replicas.replica(group).map(JRaftGroup::status),
                node.runtime.disk(),
                new LeaderlessGroups(System::nanoTime)),
            new Readiness.Meta(node.membership::startRecorded, firstUser::ready),
            new Readiness.Cache(node.cache.takesPart(), node.cache::awaited),
            NodeTls.checks(config));
  }

  /** About every 500 ms; does not block. */
  void tick() {
    warmth.tell(node.runtime.transport());
    firstUser.tick();
    readiness.tick();
    endFounding();
    if (warmUp.isInProgress()) {
      paceWarmUp();
    }
  }

  /** The warm-up delays neither the founding, nor clients that have no warm node to go to. */
  private void paceWarmUp() {
    if (node.data.isFounding()) {
      founder = true;
    } else {
      warmUp.release(founder ? AFTER_FOUNDING : Duration.ZERO);
    }
    long before = writes;
    writes = node.replicas.statuses().stream().mapToLong(ReplicaStatus::revision).sum();
    if (warmth.isServing() && writes - before >= BUSY_WRITES) {
      warmUp.pause(PAUSE);
    }
  }

  private void endFounding() {
    if (node.data.isFounding() && hasDefaults()) {
      node.membership.later(node.data::endFounding);
    }
  }

  /** Whether the cluster has all that its founders give it. */
  private boolean hasDefaults() {
    return node.levels.isServed()
        && node.levels.control().obstacle().isEmpty()
        && !node.cluster.isRuleExpected()
        && !loops.defaults().areDue()
        && loops.zones().obstacle().isEmpty();
  }

  List<HealthCheck> checks() {
    // Whoever sees the node ready may restart it before the next tick.
    endFounding();
    List<HealthCheck> own = new ArrayList<>(readiness.checks());
    loops.zones().obstacle().ifPresent(why -> own.add(new HealthCheck("zone", false, why)));
    List<HealthCheck> checks = new ArrayList<>(warmth.addTo(own));
    if (node.cluster.isRuleExpected()) {
      checks.add(new HealthCheck("hash-tags", false, "waiting to learn whether they are on"));
    }
    if (loops.defaults().areDue()) {
      String why = "healing, JSON or default pins are about to be set; pins need all founders";
      checks.add(new HealthCheck("defaults", false, why));
    }
    node.levels
        .control()
        .obstacle()
        .ifPresent(why -> checks.add(new HealthCheck("feature-level", false, why)));
    return checks;
  }
}
