package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * A read of one node's replica. It never falls back to another node: a client that names a node
 * wants that node's state, not the group's.
 */
record ReplicaRead(
    RequestRouter router, String node, String group, Query query, RequestOptions options) {
  /**
   * If the follower met a record that may have expired, queries the leader, which advances
   * replicated time if it has, and then the follower again.
   */
  CompletableFuture<Replicated<Bytes>> run() {
    return ask()
        .thenCompose(first ->
            options.consistency() != ReadConsistency.LOCAL
                    && first.consistency() == ReadConsistency.LOCAL
                ? router.read(group, query, options).thenCompose(leaders -> ask())
                : CompletableFuture.completedFuture(first))
        .whenComplete((reply, failure) -> {
          if (failure != null && SlotsMovedException.isCauseOf(failure)) {
            router.locator().moved(group, query.slotEpoch());
          }
        })
        .thenApply(reply -> new Replicated<>(reply.result(), reply.appliedIndex(), false));
  }

  private CompletableFuture<QueryResult> ask() {
    try {
      return node.equals(router.locator().self()) ? here() : there();
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(unavailable(e.toString()));
    }
  }

  private CompletableFuture<QueryResult> here() {
    Optional<RaftGroup> replica = router.replicas().find(group);
    if (replica.isEmpty()) {
      return CompletableFuture.failedFuture(unavailable("no replica runs here"));
    }
    return replica
        .get()
        .query(query, consistency(replica.get().leads()), options.deadline(), options.executor());
  }

  /** Only the leader has a lease; any other node has to wait for a read index. */
  private ReadConsistency consistency(boolean knownToLead) {
    return options.consistency() == ReadConsistency.LEASE && !knownToLead
        ? ReadConsistency.LINEARIZABLE
        : options.consistency();
  }

  private CompletableFuture<QueryResult> there() {
    Optional<NodeAddress> address = router.locator().raftAddressOf(node);
    if (address.isEmpty()) {
      return CompletableFuture.failedFuture(unavailable("no such node"));
    }
    long timeLeft = options.deadline().remainingMillis();
    CompletableFuture<ForwardReply.Result> sent =
        router
            .forwarder()
            .send(
                address.get(),
                new ForwardRequest.Read(group, timeLeft, consistency(false), query),
                Duration.ofMillis(timeLeft),
                Duration.ZERO)
            .thenApply(router.arrived()::admit);
    return sent.isDone()
        ? sent.handle(this::reply)
        : sent.handleAsync(this::reply, options.executor());
  }

  private QueryResult reply(ForwardReply.Result result, Throwable failure) {
    if (failure == null) {
      router.arrived().taken(result.result().length());
      return new QueryResult(result.result(), result.index(), result.consistency());
    }
    Throwable cause = Futures.cause(failure);
    // A missing replica, a stopping node and a malformed reply all mean unavailable to the caller.
    throw cause instanceof OverloadedException || cause instanceof SlotsMovedException
        ? (ReplicationException) cause
        : unavailable(String.valueOf(cause.getMessage()));
  }

  private ReplicationException unavailable(String why) {
    return new GroupUnavailableException(group + " on " + node + ": " + why);
  }
}
