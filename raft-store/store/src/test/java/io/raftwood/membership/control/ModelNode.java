package io.raftwood.membership.control;

import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.Formation;
import io.raftwood.peer.NodeAddress;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** A machine: its disk and its memory outlast its process. */
final class ModelNode {
  final String name;
  final NodeAddress http;
  final NodeAddress raft;
  final String zone;

  /** Its replicas, running or not, by group. */
  final Map<String, ModelReplica> stored = new LinkedHashMap<>();

  /** The groups that it must not found again. */
  final Set<String> retired = new HashSet<>();

  String incarnation;
  String memory;

  /** Nodes reach each other if this is equal. */
  int side;

  /** Whether its reports take seconds. */
  boolean late;

  /** Nodes that it cannot reach, nor they it, whatever their side. */
  final Set<ModelNode> unreachable = new HashSet<>();

  String version = "old";

  /** Whether its disk has no space for another replica. */
  boolean full;

  /** Whether it will never run again. */
  boolean lost;

  private final World world;
  private Optional<ModelProcess> process = Optional.empty();

  ModelNode(World world, Formation.Member member, String zone) {
    this.zone = zone;
    this.world = world;
    name = member.name();
    http = member.http();
    raft = member.raft();
    incarnation = member.incarnation();
    memory = world.newIncarnation();
    if (!zone.isEmpty()) {
      world.note("%s is in zone %s", name, zone);
    }
  }

  /** Its process, once that is a member. */
  Optional<ModelProcess> member() {
    return process.filter(ModelProcess::isMember);
  }

  boolean runs() {
    return process.isPresent();
  }

  void start() {
    if (process.isEmpty() && !lost) {
      process = Optional.of(new ModelProcess(world, this));
      process.get().join();
    }
  }

  void kill() {
    process.ifPresent(ModelProcess::kill);
    process = Optional.empty();
  }

  void loseMemory() {
    stored.values().stream()
        .filter(replica -> CacheRoster.names(replica.group()))
        .forEach(replica -> replica.model.stop(replica));
    stored.keySet().removeIf(CacheRoster::names);
    retired.removeIf(CacheRoster::names);
    memory = world.newIncarnation();
  }

  void loseDisk() {
    kill();
    loseMemory();
    stored.clear();
    retired.clear();
    incarnation = world.newIncarnation();
  }

  /** A replica here has applied the split that makes {@code child}. */
  void seed(ModelGroup child) {
    if (!stored.containsKey(child.name) && !retired.contains(child.name)) {
      stored.put(
          child.name, new ModelReplica(world, child, this, member().orElseThrow().peer(), 0));
      member().orElseThrow().run(stored.get(child.name));
    }
  }

  /** The replica of the meta group has applied {@code map}. */
  void applied(ClusterMap map) {
    member().ifPresent(running -> world.soon(running.alive(() -> running.directory.offer(map))));
  }
}
