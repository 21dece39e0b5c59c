package io.raftwood.server.member;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.membership.join.ClusterHandshake;
import io.raftwood.membership.join.FoundingWatch;
import io.raftwood.membership.join.HelloRequest;
import io.raftwood.membership.join.JoinOutcome;
import io.raftwood.membership.join.NodeIdentity;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.jraft.JRaftRuntime;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** How a starting node finds its cluster, with warnings about a seed list that will fail it. */
final class NodeJoining {
  private static final Logger LOG = LoggerFactory.getLogger(NodeJoining.class);

  private final JRaftRuntime runtime;
  private final NodeIdentity self;
  private final NodeMembership.Wishes wishes;
  private final AtomicBoolean warned = new AtomicBoolean();

  NodeJoining(JRaftRuntime runtime, NodeIdentity self, NodeMembership.Wishes wishes) {
    this.runtime = runtime;
    this.self = self;
    this.wishes = wishes;
  }

  /**
   * Runs the handshake, unless the node would found a second cluster by it.
   *
   * @param reports serves the other nodes' reports from the start of the handshake
   */
  CompletableFuture<JoinOutcome> run(Supplier<ClusterHandshake> handshake, PeerService reports) {
    return listen()
        .thenCompose(refusal -> {
          if (refusal.isPresent()) {
            return CompletableFuture.completedFuture(refusal.get());
          }
          runtime.serve(PeerMessageKind.REPORT, reports);
          return handshake.get().start(runtime.ticker());
        });
  }

  private CompletableFuture<Optional<JoinOutcome.Refused>> listen() {
    FoundingWatch watch =
        new FoundingWatch(new HelloRequest(self, wishes.plan()), runtime.transport());
    if (!watch.isNeeded() || wishes.foundingWait().isZero()) {
      return CompletableFuture.completedFuture(Optional.empty());
    }
    runtime.serve(PeerMessageKind.REPORT, watch);
    long nanos = wishes.foundingWait().toNanos();
    return watch.listen(task -> runtime.ticker().schedule(task, nanos, TimeUnit.NANOSECONDS));
  }

  /**
   * Warns once if the cluster of {@code map} has other nodes, and the seed list has only former
   * ones.
   */
  void checkSeeds(ClusterMap map) {
    FormationPlan plan = wishes.plan();
    boolean lost =
        map.epoch() > InitialPlacement.FIRST_EPOCH
            && map.nodes().size() > 1
            && plan.nodes().size() > 1
            && plan.nodes().stream()
                .noneMatch(seed -> !seed.name().equals(self.name()) && seed.isListedIn(map));
    if (lost && warned.compareAndSet(false, true)) {
      LOG.warn(
          "cluster.initial-nodes names no other member, so node '{}' could not rejoin with an empty"
              + " disk: list all nodes there",
          self.name());
    }
  }
}
