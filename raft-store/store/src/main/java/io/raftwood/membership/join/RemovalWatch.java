package io.raftwood.membership.join;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.membership.meta.ClusterCommandReply;
import io.raftwood.membership.meta.ClusterCommands;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.report.StatusBoard;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Detects that this node was removed. A node receives no map updates once its meta replica is gone,
 * so it polls the meta group while the map marks it as leaving, or while no meta leader reports to
 * it. {@link #tick} about every 500 ms, on one thread.
 */
public final class RemovalWatch {
  private static final Duration EVERY = Duration.ofSeconds(2);
  private static final long NO_START = 0;
  private static final Duration SILENCE = Duration.ofSeconds(10);

  private final NodeIdentity self;
  private final ClusterDirectory directory;
  private final StatusBoard board;
  private final ClusterCommands commands;
  private final LongSupplier nanoClock;
  private final Consumer<JoinOutcome.Refused> removed;
  private Optional<CompletableFuture<ClusterCommandReply>> attempt = Optional.empty();
  private final long startedNanos;
  private long lastNanos;

  /**
   * Watches for {@code self}, a member.
   *
   * @param removed is called, perhaps more than once, when the cluster knows this node no more
   */
  public RemovalWatch(
      NodeIdentity self,
      ClusterDirectory directory,
      StatusBoard board,
      ClusterCommands commands,
      LongSupplier nanoClock,
      Consumer<JoinOutcome.Refused> removed) {
    this.self = self;
    this.directory = directory;
    this.board = board;
    this.commands = commands;
    this.nanoClock = nanoClock;
    this.removed = removed;
    this.startedNanos = nanoClock.getAsLong();
    this.lastNanos = startedNanos;
  }

  /** Handles a reply, or sends a request if one is due. */
  public void tick() {
    if (attempt.isPresent() && attempt.get().isDone()) {
      ClusterCommandReply reply = attempt.get().join();
      attempt = Optional.empty();
      take(reply);
    } else if (attempt.isEmpty() && due()) {
      lastNanos = nanoClock.getAsLong();
      // No start has the number 0, so it changes nothing: what matters is whether the node is
      // known.
      attempt =
          Optional.of(
              commands.attempt(
                  self.clusterId().orElseThrow(),
                  new MembershipCommand.RecordStart(self.name(), self.incarnation(), NO_START),
                  Optional.empty()));
    }
  }

  /**
   * Another node refused this one because its cluster map does not list it, and cannot be asked. An
   * older map than the one here may not list it yet, and a stranger's never does.
   *
   * @param epoch of that node's map
   */
  public void unlisted(long epoch) {
    if (directory.node(self.name()).isPresent()
        && epoch > directory.epoch()
        && (leaving() || hearsNobody())) {
      removed.accept(JoinRefusals.removed(self).outcome());
    }
  }

  private boolean hearsNobody() {
    return nanoClock.getAsLong() - startedNanos >= StatusBoard.FRESH.toNanos()
        && directory.nodes().stream()
            .map(NodeRecord::name)
            .filter(node -> !node.equals(self.name()))
            .allMatch(node -> board.report(node, StatusBoard.FRESH).isEmpty());
  }

  private boolean due() {
    return nanoClock.getAsLong() - lastNanos >= EVERY.toNanos()
        && (leaving() || board.leader(ClusterMap.META_GROUP, SILENCE).isEmpty());
  }

  private boolean leaving() {
    return directory
        .node(self.name())
        .filter(node -> node.standing() == MemberState.LEAVING)
        .isPresent();
  }

  private void take(ClusterCommandReply reply) {
    if (!(reply instanceof ClusterCommandReply.Decided decided)) {
      return;
    }
    if (decided.result() instanceof ClusterResult.UnknownNode) {
      removed.accept(JoinRefusals.removed(self).outcome());
    } else if (decided.result() instanceof ClusterResult.Superseded superseded) {
      // Its reports would displace those of the node that has its name now.
      removed.accept(JoinRefusals.superseded(self, superseded.current()).outcome());
    }
  }
}
