package io.raftwood.membership.control;

import io.raftwood.cluster.CacheGroup;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.fixtures.Formations;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.VirtualNetwork;
import io.raftwood.membership.placement.GroupPlacement;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.PeerId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;

/** A cluster in virtual time: one seed, one run. */
final class World {
  static final List<String> ZONES = List.of("a", "b", "c");

  final Scenario scenario;
  final Random random;
  final VirtualNetwork network;
  final List<ModelNode> nodes = new ArrayList<>();
  final Map<String, ModelGroup> groups = new LinkedHashMap<>();
  final Formation formation;
  final ClusterMap formed;
  final boolean preferLeader;
  final Invariants invariants = new Invariants(this);
  final boolean zoned;

  /** Whether the operator sets a delay for healing that faults outlast. */
  final boolean healing;

  /** Whether the operator knows standbys. */
  final boolean standbys;

  boolean cacheEnabled;

  /** The level of the meta group, as the control loops see it. */
  int knownLevel = FeatureLevel.NEWEST;

  /** Whether some messages and commits take nearly a second. */
  boolean slow;

  private final StringBuilder steps = new StringBuilder();
  private int incarnations = 1_000;

  World(Scenario scenario) {
    this.scenario = scenario;
    // The first numbers of neighbouring seeds are alike.
    random = new Random(new SplittableRandom(scenario.seed()).nextLong());
    network = new VirtualNetwork(random);
    formation = Formations.of(3 + random.nextInt(4) * random.nextInt(3), 1 + random.nextInt(2));
    formed = InitialPlacement.of(formation);
    preferLeader = random.nextInt(4) == 0;
    cacheEnabled = random.nextInt(5) > 0;
    zoned = random.nextBoolean();
    healing = random.nextBoolean();
    standbys = scenario.seed() % 3 == 0;
    note("forms on %d nodes, cache %s", formed.nodes().size(), cacheEnabled ? "on" : "off");
    for (GroupRecord group : formed.begunGroups()) {
      GroupPlacement placement = GroupPlacement.wanted(formed, group);
      found(group.name(), placement.voters(), placement.learners());
    }
    meta()
        .found(
            ClusterMachine.command(new MembershipCommand.FormCluster(formation), Optional.empty()));
    formation.members().forEach(member -> nodes.add(new ModelNode(this, member, anyZone())));
    nodes.forEach(ModelNode::start);
    tick();
  }

  ModelGroup found(String name, List<PeerId> voters, List<PeerId> learners) {
    ModelGroup group = new ModelGroup(this, name, voters, learners);
    groups.put(name, group);
    return group;
  }

  private void tick() {
    List.copyOf(groups.values()).forEach(ModelGroup::tick);
    network.after(ModelGroup.TICK, this::tick);
  }

  ModelGroup meta() {
    return groups.get(ClusterMap.META_GROUP);
  }

  /** The newest committed map. */
  ClusterMap map() {
    return meta().last().map().orElseThrow();
  }

  /** The groups that have data: those of the map, and one that a pending split has made. */
  List<ModelGroup> dataGroups() {
    return groups.values().stream().filter(group -> group.name.startsWith("data-")).toList();
  }

  void committed(ModelGroup group) {
    ModelGroup.State before = group.state(group.lastIndex() - 1);
    if (!before.configuration().voters().equals(group.configuration().voters())) {
      note("  %s votes on %s", group.name, names(group.configuration().voters()));
    }
    if (group == meta()) {
      adopt(before.map().orElseThrow(), map());
    }
    invariants.checkSlots();
  }

  private void adopt(ClusterMap before, ClusterMap map) {
    for (GroupRecord group : map.groups()) {
      if (!before
          .group(group.name())
          .map(GroupRecord::voters)
          .equals(Optional.of(group.voters()))) {
        note("  %s is wanted on %s", group.name(), group.voters());
      }
    }
    for (CacheGroup cache : map.cache().groups()) {
      if (cache.epoch() > 0 && !groups.containsKey(cache.name())) {
        List<PeerId> founders =
            cache.founders().stream()
                .flatMap(seat -> map.peerOf(cache.name(), seat.node()).stream())
                .toList();
        found(cache.name(), founders, List.of());
      }
    }
    for (ModelNode node : List.copyOf(nodes)) {
      if (before.node(node.name).isPresent() && map.node(node.name).isEmpty()) {
        note("  %s has left", node.name);
        node.kill();
        nodes.remove(node);
      }
    }
  }

  List<String> names(List<PeerId> peers) {
    return peers.stream()
        .map(peer -> "n" + (peer.port() - Formations.member(0).raft().port()) + "." + peer.index())
        .toList();
  }

  Optional<ModelNode> nodeAt(NodeAddress raft) {
    return nodes.stream().filter(node -> node.raft.equals(raft)).findFirst();
  }

  boolean connects(ModelNode one, ModelNode other) {
    return one.side == other.side
        && !one.unreachable.contains(other)
        && !other.unreachable.contains(one);
  }

  String anyZone() {
    return zoned ? anyOf(ZONES) : "";
  }

  String newIncarnation() {
    return Formations.incarnation(incarnations++);
  }

  long nanos() {
    return network.nanos();
  }

  /** The wall clock. */
  long millis() {
    return nanos() / 1_000_000;
  }

  /** Runs {@code action} after the time that a message takes. */
  void soon(Runnable action) {
    int bound = slow && random.nextInt(10) == 0 ? 900 : 20;
    network.after(Duration.ofMillis(1L + random.nextInt(bound)), action);
  }

  /** Runs until {@code condition} holds, at most for {@code limit}; tells whether it does. */
  boolean await(Duration limit, BooleanSupplier condition) {
    long end = nanos() + limit.toNanos();
    while (!condition.getAsBoolean()) {
      if (nanos() >= end) {
        return false;
      }
      network.run(ModelGroup.TICK);
    }
    return true;
  }

  <T> T anyOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  void note(String format, Object... arguments) {
    steps.append(millis()).append(" ms: ").append(format.formatted(arguments)).append('\n');
  }

  /** All that has happened, a line for each step. */
  String steps() {
    return steps.toString();
  }
}
