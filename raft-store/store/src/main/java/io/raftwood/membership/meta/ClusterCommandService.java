package io.raftwood.membership.meta;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.concurrent.Futures;
import io.raftwood.membership.level.JoinLevelGuard;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.ReplicationException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Proposes the commands of {@code CLUSTER_COMMAND} messages, if this node leads the meta group. */
public final class ClusterCommandService implements PeerService {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final Supplier<Optional<String>> clusterId;
  private final Supplier<Optional<RaftGroup>> meta;
  private final JoinLevelGuard newcomers;

  /**
   * Serves the cluster {@code clusterId} through this node's replica of the meta group.
   *
   * @param clusterId absent before this node belongs to one
   * @param meta absent before the replica runs
   * @param newcomers decides who may register
   */
  public ClusterCommandService(
      Supplier<Optional<String>> clusterId,
      Supplier<Optional<RaftGroup>> meta,
      JoinLevelGuard newcomers) {
    this.clusterId = clusterId;
    this.meta = meta;
    this.newcomers = newcomers;
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    try {
      ClusterCommandRequest asked = ClusterCommandRequest.decode(request);
      Optional<CompletableFuture<Bytes>> refusal =
          subject(asked.command()).flatMap(node -> PeerService.refusal(sender, node));
      return refusal.isPresent() ? refusal.get() : reply(asked);
    } catch (MalformedBytesException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** The node that a command is about, if only that node may send the command. */
  private static Optional<String> subject(ClusterCommand command) {
    if (command instanceof MembershipCommand.RecordStart start) {
      return Optional.of(start.name());
    }
    if (command instanceof MembershipCommand.SetZone zone) {
      return Optional.of(zone.name());
    }
    if (command instanceof MembershipCommand.RegisterIncarnation registered) {
      return Optional.of(registered.name());
    }
    return Optional.empty();
  }

  private CompletableFuture<Bytes> reply(ClusterCommandRequest request) {
    return handle(request).thenApply(ClusterCommandReply.Codec::encode);
  }

  private CompletableFuture<ClusterCommandReply> handle(ClusterCommandRequest request) {
    Optional<RaftGroup> group = meta.get();
    Optional<String> own = clusterId.get();
    if (group.isEmpty() || own.isEmpty()) {
      return CompletableFuture.completedFuture(new ClusterCommandReply.Elsewhere(Optional.empty()));
    }
    if (!own.get().equals(request.clusterId())) {
      return CompletableFuture.completedFuture(
          new ClusterCommandReply.Failed("this node belongs to cluster " + own.get(), true));
    }
    Command proposal = ClusterMachine.command(request.command(), request.idempotencyKey());
    return newcomers
        .admit(request.command(), () -> group.get().propose(proposal, Deadline.after(TIMEOUT)))
        .<ClusterCommandReply>thenApply(committed -> decided(group.get(), committed))
        .exceptionally(ClusterCommandService::failed);
  }

  private static ClusterCommandReply decided(RaftGroup group, Committed committed) {
    // Applied here before the future completed, so a local read sees it, without waiting.
    CompletableFuture<Optional<ClusterMap>> map =
        group
            .query(
                ClusterMachine.mapQuery(),
                ReadConsistency.LOCAL,
                Deadline.after(TIMEOUT),
                Runnable::run)
            .thenApply(reply -> ClusterMachine.decodeReply(reply.result()))
            .exceptionally(e -> Optional.empty());
    return new ClusterCommandReply.Decided(
        ClusterResultCodec.decode(committed.result()), map.getNow(Optional.empty()));
  }

  private static ClusterCommandReply failed(Throwable thrown) {
    Throwable cause = Futures.cause(thrown);
    if (cause instanceof NotLeaderException notLeader) {
      return new ClusterCommandReply.Elsewhere(notLeader.leader());
    }
    boolean harmless =
        cause instanceof ReplicationException refused && refused.certainlyNotApplied();
    return new ClusterCommandReply.Failed(String.valueOf(cause.getMessage()), harmless);
  }
}
