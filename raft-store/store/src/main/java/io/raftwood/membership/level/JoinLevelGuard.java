package io.raftwood.membership.level;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Admits a new node, or one that returns with an empty disk, only if it supports the cluster's
 * feature level: the node must record the level before the meta group's leader registers it.
 * Thread-safe; no method blocks.
 */
public final class JoinLevelGuard {
  private final Supplier<Optional<ClusterMap>> map;
  private final MemberLevels members;
  private final IntSupplier present;
  private int coming = FeatureLevel.OLDEST_SERVED;

  /**
   * Guards the cluster of {@code map}.
   *
   * @param present the highest level of a group on this node
   */
  public JoinLevelGuard(
      Supplier<Optional<ClusterMap>> map, MemberLevels members, IntSupplier present) {
    this.map = map;
    this.members = members;
    this.present = present;
  }

  /**
   * Requires nodes that register from now on to have recorded {@code level}, to which the meta
   * group is about to be raised. On return, all registrations admitted earlier have been proposed.
   */
  synchronized void demand(int level) {
    coming = level;
  }

  private synchronized int demanded() {
    return Math.max(coming, present.getAsInt());
  }

  /**
   * Has {@code proposal} proposed, unless {@code command} registers a node that does not read the
   * level. Then the future fails with {@link GroupUnavailableException}.
   */
  public <T> CompletableFuture<T> admit(
      ClusterCommand command, Supplier<CompletableFuture<T>> proposal) {
    if (command instanceof MembershipCommand.RegisterIncarnation newcomer) {
      return admit(newcomer, FeatureLevel.FIRST, proposal);
    }
    return proposal.get();
  }

  private <T> CompletableFuture<T> admit(
      MembershipCommand.RegisterIncarnation newcomer,
      int noted,
      Supplier<CompletableFuture<T>> proposal) {
    synchronized (this) {
      if (noted >= demanded()) {
        return proposal.get();
      }
    }
    int level = demanded();
    Optional<NodeRecord> node = map.get().flatMap(known -> known.node(newcomer.name()));
    if (node.isEmpty()) {
      // The reply will be that the cluster has no such node.
      return proposal.get();
    }
    return members
        .ask(map.get().orElseThrow().clusterId(), node.get(), level)
        .thenCompose(reply ->
            reply
                .filter(said -> said.incarnation().equals(newcomer.incarnation()))
                .filter(said -> said.noted() >= level)
                .map(said -> admit(newcomer, said.noted(), proposal))
                .orElseGet(() -> refuse(newcomer, level)));
  }

  private static <T> CompletableFuture<T> refuse(
      MembershipCommand.RegisterIncarnation newcomer, int level) {
    return CompletableFuture.failedFuture(
        new GroupUnavailableException(
            "node '%s' does not read feature level %d: install a newer build there"
                .formatted(newcomer.name(), level)));
  }
}
