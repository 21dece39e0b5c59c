package io.raftwood.membership.control;

import io.raftwood.admin.NodeChange;
import io.raftwood.admin.NodeChangeResult;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.concurrent.Futures;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.growth.GrowthRequests;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Sends admin commands, each through any node that runs. A result is the refusal, or empty. */
final class Operator {
  private final World world;
  private int lastNumber;

  /** The nodes that get commands. */
  Predicate<ModelNode> reachable = node -> true;

  Operator(World world) {
    this.world = world;
    lastNumber = world.nodes.size();
  }

  /** Any node that runs. */
  ModelProcess endpoint() {
    return world.anyOf(
        world.nodes.stream().filter(reachable).flatMap(node -> node.member().stream()).toList());
  }

  CompletableFuture<String> send(NodeChange change, boolean force) {
    return noted(
        change + (force ? " --force" : ""),
        () ->
            endpoint()
                .changes
                .make(change, force, ModelPorts.NEVER)
                .thenApply(result ->
                    result.verdict() == NodeChangeResult.Verdict.MADE ? "" : result.message()));
  }

  /** Adds a node, and starts it if the map has it, whatever the reply was. */
  CompletableFuture<String> add(String zone) {
    return add(zone, false);
  }

  CompletableFuture<String> add(String zone, boolean standby) {
    ModelNode node = new ModelNode(world, Formations.member(++lastNumber), zone);
    return send(new NodeChange.Add(node.name, node.http, node.raft, standby), false)
        .whenComplete((refusal, failure) -> {
          if (world.map().node(node.name).isPresent()) {
            world.nodes.add(node);
            node.start();
          }
        });
  }

  CompletableFuture<String> grow(int groups) {
    return noted(
        "grow to " + groups,
        () -> growth().grow(OptionalInt.of(groups), false, ModelPorts.NEVER).thenApply(plan -> ""));
  }

  CompletableFuture<String> cancelGrowth() {
    return noted("grow --cancel", () -> growth().cancel(ModelPorts.NEVER).thenApply(survey -> ""));
  }

  private GrowthRequests growth() {
    ModelProcess node = endpoint();
    return new GrowthRequests(
        node.directory,
        node.ports.surveyor(),
        node.ports,
        () -> CompletableFuture.completedFuture(false));
  }

  CompletableFuture<String> pin(int database, int slot) {
    return propose(new ShardingCommand.SetPins(Map.of(database, slot), Set.of()));
  }

  CompletableFuture<String> healAfter(Duration delay) {
    return propose(new PlacementCommand.SetHealing(delay.toMillis()));
  }

  CompletableFuture<String> pauseHealing(Duration pause) {
    return propose(new PlacementCommand.PauseHealing(world.millis() + pause.toMillis()));
  }

  private CompletableFuture<String> propose(ClusterCommand command) {
    return noted(
        command.toString(),
        () ->
            endpoint()
                .ports
                .propose(command, ModelPorts.NEVER)
                .thenApply(result ->
                    result instanceof ClusterResult.InvalidPlacement refused
                        ? refused.reason()
                        : ""));
  }

  private CompletableFuture<String> noted(
      String command, Supplier<CompletableFuture<String>> call) {
    world.note("admin %s", command);
    return call.get()
        .exceptionally(this::refusal)
        .whenComplete((refusal, failure) -> {
          if (!refusal.isEmpty()) {
            world.note("  %s: %s", command, refusal);
          }
        });
  }

  private String refusal(Throwable failure) {
    Throwable cause = Futures.cause(failure);
    world.invariants.checkRefusal(cause);
    return String.valueOf(cause.getMessage());
  }
}
