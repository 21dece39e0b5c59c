package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.PeerException;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.KeyReusedException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.raft.failure.RolledBackException;
import io.raftwood.raft.failure.SlotsMovedException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The retry loop of one request: tries the local replica if it leads, else the presumed leader, and
 * retries with backoff while that is safe and useful.
 */
abstract class Attempts {
  private static final long FIRST_PAUSE_MILLIS = 5;
  private static final long LONGEST_PAUSE_MILLIS = 100;

  final RequestRouter router;
  final RequestOptions options;
  private final Supplier<Optional<String>> owner;
  private final CompletableFuture<Replicated<Bytes>> result = new CompletableFuture<>();
  private long pauseMillis = FIRST_PAUSE_MILLIS;
  private Optional<String> hint = Optional.empty();
  private volatile Thread executing;
  private String routedTo = "";
  private int routedBy;

  Attempts(RequestRouter router, Supplier<Optional<String>> owner, RequestOptions options) {
    this.router = router;
    this.owner = owner;
    this.options = options;
  }

  /** Whether {@code replica} may serve the request; if not, it is forwarded. */
  abstract boolean mayReply(RaftGroup replica);

  /**
   * Sends the request to the local replica; fails with {@link NotLeaderException} if it cannot
   * serve it.
   */
  abstract CompletableFuture<Replicated<Bytes>> askHere(RaftGroup replica);

  /** What to send to another node. */
  abstract ForwardRequest forwardRequest(String group);

  /** Converts another node's reply into the local result. */
  abstract Replicated<Bytes> reply(ForwardReply.Result reply);

  /** The failure for a request that may have been delivered but got no reply. */
  abstract ReplicationException unanswered(String why);

  /** Whether to retry after {@code failure}; called once for each failed attempt. */
  abstract boolean retries(ReplicationException failure);

  /** The failure to report when the last attempt ended with {@code failure}. */
  abstract ReplicationException verdict(ReplicationException failure);

  /** The fallback when no leader has replied; absent if there is none, or not yet. */
  abstract Optional<CompletableFuture<Replicated<Bytes>>> fallback(String group);

  /** The deadline of the current attempt. */
  Deadline deadline() {
    return options.deadline();
  }

  /** After what time an attempt is given up if another node leads; empty if it is not. */
  abstract Optional<Duration> followsNewLeaderAfter();

  /** How long after the deadline the reply of a live leader is still awaited. */
  Duration grace() {
    return Duration.ZERO;
  }

  /** Readies the request for the next attempt; false if the feature level is not known yet. */
  boolean prepare() {
    return true;
  }

  /** Whether the next attempt may ask {@code group}. */
  boolean mayFollowTo(String group) {
    return true;
  }

  /** Runs {@code task} when the request has its outcome. */
  final void atEnd(Runnable task) {
    result.whenComplete((reply, failure) -> task.run());
  }

  final CompletableFuture<Replicated<Bytes>> run() {
    attempt();
    return result;
  }

  /** Must not throw: the executor would swallow the exception. */
  private void attempt() {
    try {
      ask();
    } catch (SlotsMovedException e) {
      result.completeExceptionally(verdict(e));
    } catch (RuntimeException e) {
      result.completeExceptionally(unanswered(e.toString()));
    }
  }

  /** The group that the current attempt asks. */
  final String group() {
    return routedTo;
  }

  /** The slot epoch of the group that the current attempt asks. */
  final int slotEpoch() {
    return routedBy;
  }

  /**
   * Finds the group and its slot epoch, both by the same map.
   *
   * @throws SlotsMovedException if the request cannot follow a split
   */
  private Optional<String> route() {
    while (true) {
      int known = router.locator().slotEpoch();
      Optional<String> group = owner.get();
      routedTo = group.orElse("");
      routedBy = router.slotEpochOf(routedTo, options);
      if (routedBy <= known) {
        return group;
      }
    }
  }

  private void ask() {
    Optional<String> group = route();
    if (group.isEmpty()) {
      retry(router.noGroup());
      return;
    }
    if (!prepare()) {
      retry(new GroupUnavailableException("this node does not know the feature level yet"));
      return;
    }
    if (!mayFollowTo(group.get())) {
      throw new SlotsMovedException("the key's group");
    }
    Optional<CompletableFuture<Replicated<Bytes>>> fallback = fallback(group.get());
    if (fallback.isPresent()) {
      settle(fallback.get());
      return;
    }
    Optional<RaftGroup> here = router.replicas().find(group.get());
    if (here.isPresent() && mayReply(here.get())) {
      CompletableFuture<Replicated<Bytes>> asked = askHere(here.get());
      onceDone(asked, () -> finish(group.get(), asked));
    } else {
      forward(group.get(), here.flatMap(RaftGroup::leader));
    }
  }

  /** Runs {@code task} on the request's executor, and knows the thread meanwhile. */
  final void execute(Runnable task) {
    options
        .executor()
        .execute(() -> {
          executing = Thread.currentThread();
          try {
            task.run();
          } finally {
            executing = null;
          }
        });
  }

  /**
   * Goes on with {@code next} on the executor, unless {@code asked} is done or completes there.
   * Queued once more, the results of all queries that shared a read index would be in memory
   * together, before any budget has counted them.
   */
  private void onceDone(CompletableFuture<?> asked, Runnable next) {
    if (asked.isDone()) {
      next.run();
      return;
    }
    asked
        .handleAsync(
            (done, failed) -> {
              next.run();
              return true;
            },
            this::executeUnlessThere)
        .exceptionally(refused -> result.completeExceptionally(unanswered("stopping: " + refused)));
  }

  private void executeUnlessThere(Runnable task) {
    if (Thread.currentThread().equals(executing)) {
      task.run();
    } else {
      options.executor().execute(task);
    }
  }

  /** Handles the local replica's result; {@code asked} is complete. */
  private void finish(String group, CompletableFuture<Replicated<Bytes>> asked) {
    try {
      complete(result, asked.join());
    } catch (CompletionException e) {
      ReplicationException failure = ForwardService.known(e);
      if (failure instanceof NotLeaderException) {
        forward(group, ((NotLeaderException) failure).leader());
      } else {
        retryOrFail(failure);
      }
    }
  }

  /** A command that was undone is not sent again, even with a key: it would throw again. */
  static void complete(CompletableFuture<Replicated<Bytes>> result, Replicated<Bytes> reply) {
    if (reply.value().equals(Committed.UNDONE)) {
      result.completeExceptionally(
          new OutcomeUnknownException(
              "the command met a bug in the server and was undone on the leader; see its log"));
    } else if (reply.value().equals(Committed.FORGOTTEN)) {
      result.completeExceptionally(
          new OutcomeUnknownException("the reply was lost, and is too long to be repeated"));
    } else if (reply.value().equals(Committed.KEY_REUSED)) {
      result.completeExceptionally(new KeyReusedException());
    } else if (reply.value().equals(Committed.ROLLED_BACK)) {
      result.completeExceptionally(new RolledBackException());
    } else {
      result.complete(reply);
    }
  }

  /**
   * Forwards to the leader {@code known} to the local replica, or else to one reported by others.
   */
  private void forward(String group, Optional<String> known) {
    // A hint from a reply is newer than the locator's reports.
    Optional<String> leader = known.or(() -> hint).or(() -> router.locator().leaderOf(group));
    boolean hinted = known.isEmpty() && hint.isPresent();
    hint = Optional.empty();
    Optional<NodeAddress> address =
        leader
            .filter(name -> !name.equals(router.locator().self()))
            .flatMap(router.locator()::raftAddressOf);
    if (address.isEmpty()) {
      retry(new GroupUnavailableException("no leader of " + group + " is known"));
      return;
    }
    CompletableFuture<Replicated<Bytes>> sent =
        send(group, address.get(), Duration.ofMillis(deadline().remainingMillis()));
    followsNewLeaderAfter()
        .map(patience -> Deadline.after(hinted ? router.leaderSilence() : patience))
        .ifPresent(from ->
            router.pending().add(sent, () -> check(sent, group, leader.orElseThrow(), from)));
    onceDone(sent, () -> sent.whenComplete(this::forwarded));
  }

  /** Fails {@code sent} if {@code asked} has a successor, or is silent during the grace. */
  private void check(CompletableFuture<?> sent, String group, String asked, Deadline from) {
    if (from.passed() && hasSuccessor(group, asked)) {
      sent.completeExceptionally(unanswered(asked + " no longer leads " + group));
    } else if (options.deadline().passed() && !router.locator().hears(asked)) {
      sent.completeExceptionally(unanswered(asked + ": no response in time"));
    }
  }

  private boolean hasSuccessor(String group, String asked) {
    Optional<String> leader = router.replicas().leaderOf(group, router.locator()::leaderOf);
    return !leader.orElse(asked).equals(asked);
  }

  /** Asks the node at {@code address}; fails with a {@link ReplicationException}. */
  final CompletableFuture<Replicated<Bytes>> send(
      String group, NodeAddress address, Duration timeout) {
    return router
        .forwarder()
        .send(address, forwardRequest(group), timeout, grace())
        .handle((reply, failure) -> {
          if (failure != null) {
            throw known(group, failure);
          }
          return reply(reply);
        });
  }

  private ReplicationException known(String group, Throwable failure) {
    Throwable cause = Futures.cause(failure);
    if (cause instanceof ReplicationException) {
      return (ReplicationException) cause;
    }
    boolean maybe = !(cause instanceof PeerException) || ((PeerException) cause).maybeDelivered();
    String why = String.valueOf(cause.getMessage());
    return maybe ? unanswered(why) : new GroupUnavailableException(group + ": " + why);
  }

  private void forwarded(Replicated<Bytes> reply, Throwable failure) {
    if (failure == null) {
      complete(result, reply);
      return;
    }
    ReplicationException known = ForwardService.known(failure);
    if (known instanceof NotLeaderException) {
      hint = ((NotLeaderException) known).leader();
    }
    retryOrFail(known);
  }

  private void retryOrFail(ReplicationException failure) {
    if (failure instanceof SlotsMovedException) {
      router.locator().moved(routedTo, routedBy);
    }
    if (retries(failure)) {
      retry(failure);
    } else {
      result.completeExceptionally(verdict(failure));
    }
  }

  private void retry(ReplicationException failure) {
    if (options.deadline().remainingMillis() <= pauseMillis) {
      if (router.replicas().find(routedTo).filter(RaftGroup::isOverloaded).isPresent()) {
        String why = routedTo + " waits behind heavy requests";
        result.completeExceptionally(verdict(new OverloadedException(why)));
      } else {
        giveUp(failure.getMessage());
      }
      return;
    }
    long pause = pauseMillis;
    pauseMillis = Math.min(LONGEST_PAUSE_MILLIS, pauseMillis * 2);
    unlessStopping(() ->
        router
            .timer()
            .schedule(
                () -> unlessStopping(() -> options.executor().execute(this::attempt)),
                pause,
                TimeUnit.MILLISECONDS));
  }

  private void unlessStopping(Runnable handOver) {
    try {
      handOver.run();
    } catch (RejectedExecutionException e) {
      giveUp("the node is stopping");
    }
  }

  private void giveUp(String why) {
    result.completeExceptionally(verdict(new GroupUnavailableException(why)));
  }

  private void settle(CompletableFuture<Replicated<Bytes>> last) {
    onceDone(
        last,
        () ->
            last.whenComplete((reply, failure) -> {
              if (failure == null) {
                result.complete(reply);
              } else if (SlotsMovedException.isCauseOf(failure)) {
                retryOrFail(ForwardService.known(failure));
              } else {
                result.completeExceptionally(ForwardService.known(failure));
              }
            }));
  }
}
