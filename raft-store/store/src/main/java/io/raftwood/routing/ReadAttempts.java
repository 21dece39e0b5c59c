package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.TestFault;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The retry loop of a query, which is safe to repeat until its deadline. */
final class ReadAttempts extends Attempts {
  private final Query query;
  private final long staleAtNanos;
  private ReadConsistency consistency;
  private boolean leaderIsNext;

  ReadAttempts(
      RequestRouter router, Supplier<Optional<String>> owner, Query query, RequestOptions options) {
    super(router, owner, options);
    this.query = query;
    this.consistency = options.consistency();
    this.staleAtNanos = System.nanoTime() + router.staleAfterNanos();
  }

  /** A replica that failed may be lagging, so every second attempt goes to the leader. */
  @Override
  boolean mayReply(RaftGroup replica) {
    return (consistency != ReadConsistency.LEASE && !leaderIsNext)
        || replica.leads()
        || TestFault.STALE_READS.active();
  }

  @Override
  CompletableFuture<Replicated<Bytes>> askHere(RaftGroup replica) {
    return replica
        .query(query.routedBy(slotEpoch()), consistency, deadline(), this::execute)
        .thenApply(reply -> {
          if (isOutdated(reply.consistency())) {
            throw new NotLeaderException(replica.group(), replica.leader());
          }
          return new Replicated<>(reply.result(), reply.appliedIndex(), isStale());
        });
  }

  /** Whether a follower met a record that may have expired, which only the leader can decide. */
  private boolean isOutdated(ReadConsistency given) {
    return consistency == ReadConsistency.LINEARIZABLE && given == ReadConsistency.LOCAL;
  }

  @Override
  ForwardRequest forwardRequest(String group) {
    return new ForwardRequest.Read(
        group, deadline().remainingMillis(), consistency, query.routedBy(slotEpoch()));
  }

  /** An unresponsive leader must not use up the time for the stale fallback. */
  @Override
  Deadline deadline() {
    Deadline last = options.deadline();
    boolean fallsBack = options.staleFallback() && consistency == ReadConsistency.LEASE;
    return fallsBack && staleAtNanos - last.nanoTime() < 0 ? new Deadline(staleAtNanos) : last;
  }

  /** At once: a late {@code XREAD $} would skip what the new leader has taken meanwhile. */
  @Override
  Optional<Duration> followsNewLeaderAfter() {
    return Optional.of(Duration.ZERO);
  }

  @Override
  Replicated<Bytes> reply(ForwardReply.Result reply) {
    if (isOutdated(reply.consistency())) {
      throw new GroupUnavailableException("the node is not the leader");
    }
    int bytes = router.arrived().admit(reply).result().length();
    atEnd(() -> router.arrived().taken(bytes));
    return new Replicated<>(reply.result(), reply.index(), isStale());
  }

  private boolean isStale() {
    return consistency == ReadConsistency.LOCAL && options.consistency() != ReadConsistency.LOCAL;
  }

  @Override
  ReplicationException unanswered(String why) {
    return new GroupUnavailableException(why);
  }

  @Override
  boolean retries(ReplicationException failure) {
    leaderIsNext = !leaderIsNext;
    return !(failure instanceof OverloadedException);
  }

  @Override
  ReplicationException verdict(ReplicationException failure) {
    return failure;
  }

  /** A local read needs no leader: from the replica here if it serves, else from another host. */
  @Override
  Optional<CompletableFuture<Replicated<Bytes>>> fallback(String group) {
    boolean late = options.staleFallback() && System.nanoTime() - staleAtNanos >= 0;
    if (options.consistency() == ReadConsistency.LEASE && late) {
      consistency = ReadConsistency.LOCAL;
    }
    if (consistency != ReadConsistency.LOCAL) {
      return Optional.empty();
    }
    Optional<RaftGroup> here = router.replicas().find(group);
    if (here.isEmpty()) {
      return Optional.of(askOthers(group, "no replica of " + group + " responds"));
    }
    return Optional.of(
        askHere(here.get())
            .exceptionallyCompose(failed ->
                Futures.cause(failed) instanceof GroupUnavailableException unavailable
                    ? askOthers(group, unavailable.getMessage())
                    : CompletableFuture.failedFuture(failed)));
  }

  /** Asks the other hosts in turn; {@code why} is the failure if there is none. */
  private CompletableFuture<Replicated<Bytes>> askOthers(String group, String why) {
    CompletableFuture<Replicated<Bytes>> reply =
        CompletableFuture.failedFuture(new GroupUnavailableException(why));
    List<NodeAddress> hosts =
        router.locator().hostsOf(group).stream()
            .filter(host -> !host.equals(router.locator().self()))
            .flatMap(host -> router.locator().raftAddressOf(host).stream())
            .toList();
    for (int i = 0; i < hosts.size(); i++) {
      NodeAddress host = hosts.get(i);
      int left = hosts.size() - i;
      reply =
          reply.exceptionallyCompose(failed ->
              SlotsMovedException.isCauseOf(failed)
                  ? CompletableFuture.failedFuture(failed)
                  : send(group, host, share(left)));
    }
    return reply;
  }

  /** Splits the timeout among the hosts: the first may be the unresponsive one. */
  private Duration share(int hostsLeft) {
    return Duration.ofMillis(options.deadline().remainingMillis() / hostsLeft);
  }
}
