package io.raftwood.routing;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.memory.NominalHeap;
import io.raftwood.memory.ReplyScope;
import io.raftwood.peer.LargeResponseBudget;
import io.raftwood.peer.PeerService;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Query;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.NotLeaderException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.raft.failure.ReplicationException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Serves requests that other nodes forward to a replica here. Never forwards further.
 *
 * <p>A query is evaluated on the threads that serve all messages of other nodes. So slow queries
 * run on an executor of their own, and are refused when that is full.
 */
public final class ForwardService implements PeerService {
  /** Each read may hold three copies of the largest value; a small heap fits two reads. */
  private static final int READ_AT_ONCE = NominalHeap.BYTES < 768L << 20 ? 2 : 4;

  private static final Bytes OVER_BUDGET =
      ForwardReply.encode(new OverloadedException("too many large responses are in flight"));

  private static final Bytes RESULT_DROPPED =
      ForwardReply.encode(new OutcomeUnknownException("too many large responses are in flight"));

  private final LocalReplicas replicas;
  private final Predicate<Query> isLong;
  private final Executor longQueries;
  private final Executor peerThreads;
  private final Executor shortQueries = new BoundedDirectExecutor(READ_AT_ONCE);

  /**
   * Serves from {@code replicas}.
   *
   * @param isLong whether a query may take milliseconds or more
   * @param longQueries runs these; when full it throws {@link OverloadedException}
   * @param peerThreads where the others go on after a read index
   */
  public ForwardService(
      LocalReplicas replicas, Predicate<Query> isLong, Executor longQueries, Executor peerThreads) {
    this.replicas = replicas;
    this.isLong = isLong;
    this.longQueries = ReplyScope.around(longQueries);
    this.peerThreads = ReplyScope.around(peerThreads);
  }

  /** A command is only put into a queue. */
  @Override
  public boolean isQuick(Bytes head) {
    return head.length() > 1 && ForwardRequest.writes(head.at(1));
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes bytes) {
    return serve(Optional.empty(), new LargeResponseBudget(), bytes);
  }

  @Override
  public CompletableFuture<Bytes> serve(
      Optional<String> sender, LargeResponseBudget unsent, Bytes bytes) {
    ForwardRequest request = ForwardRequest.decode(bytes);
    Optional<RaftGroup> replica = replicas.find(request.group());
    if (replica.isEmpty()) {
      return CompletableFuture.completedFuture(
          ForwardReply.encode(new NotLeaderException(request.group(), Optional.empty())));
    }
    Deadline deadline = Deadline.after(Duration.ofMillis(request.timeLeftMillis()));
    return request instanceof ForwardRequest.Read read
        ? new Reading(replica.get(), read, deadline).response(unsent)
        : write(replica.get(), (ForwardRequest.Write) request, deadline)
            .thenApply(reply -> unlessOverdrawn(reply, unsent));
  }

  /** Small scripts can have large results, and the other node may have stopped reading. */
  private static Bytes unlessOverdrawn(Bytes reply, LargeResponseBudget unsent) {
    return LargeResponseBudget.count(reply.length()) && unsent.isOverdrawn()
        ? RESULT_DROPPED
        : unsent.insist(reply);
  }

  /** Each command gets the grace: it is the sender that decides how long it waits. */
  private static CompletableFuture<Bytes> write(
      RaftGroup replica, ForwardRequest.Write write, Deadline deadline) {
    if (write.merged() && replica.fillsTurn(write.command())) {
      // Nothing could go between its commands, and the cheap ones would wait for all the others.
      return CompletableFuture.completedFuture(ForwardReply.encode(ForwardRequest.Write.DECLINED));
    }
    return replica
        .propose(write.command(), deadline, WriteAttempts.APPLY_GRACE)
        .thenApply(done ->
            new ForwardReply.Result(done.result(), done.index(), ReadConsistency.LINEARIZABLE))
        .handle(ForwardService::reply);
  }

  /** A forwarded query in progress. */
  private final class Reading {
    private final RaftGroup replica;
    private final ForwardRequest.Read read;
    private final Deadline deadline;

    Reading(RaftGroup replica, ForwardRequest.Read read, Deadline deadline) {
      this.replica = replica;
      this.read = read;
      this.deadline = deadline;
    }

    /** The reply's size is known only after the read; over budget, the read is repeated later. */
    CompletableFuture<Bytes> response(LargeResponseBudget unsent) {
      boolean takesLong = isLong.test(read.query());
      Executor afterwards = takesLong ? longQueries : peerThreads;
      return on(
          takesLong ? longQueries : shortQueries,
          () ->
              ask(afterwards)
                  .thenCompose(reply ->
                      unsent.take(reply.length())
                          ? CompletableFuture.completedFuture(reply)
                          : replyLater(unsent, reply.length())));
    }

    /** Waits for budget for half the timeout; the rest is for the reply or refusal to arrive. */
    private CompletableFuture<Bytes> replyLater(LargeResponseBudget unsent, int bytes) {
      return unsent
          .await(bytes, Duration.ofMillis(deadline.remainingMillis() / 2))
          .thenCompose(given ->
              given
                  ? on(longQueries, () -> ask(longQueries))
                      .thenApply(reply -> unsent.replied(bytes, reply))
                  : CompletableFuture.completedFuture(OVER_BUDGET));
    }

    /** The future never fails: a failure is encoded as a reply. */
    private static CompletableFuture<Bytes> on(
        Executor executor, Supplier<CompletableFuture<Bytes>> task) {
      try {
        return CompletableFuture.supplyAsync(task, executor)
            .thenCompose(begun -> begun)
            .exceptionally(failure -> reply(null, failure));
      } catch (OverloadedException e) {
        return CompletableFuture.completedFuture(reply(null, e));
      }
    }

    /** Reads now, or on {@code afterwards} if that has to wait for a read index. */
    private CompletableFuture<Bytes> ask(Executor afterwards) {
      if (deadline.passed()) {
        throw new GroupUnavailableException("timed out in the queue");
      }
      return replica
          .query(read.query(), read.consistency(), deadline, afterwards)
          .thenApply(reply ->
              ForwardReply.encode(
                  new ForwardReply.Result(
                      reply.result(), reply.appliedIndex(), reply.consistency())));
    }
  }

  private static Bytes reply(ForwardReply.Result result, Throwable failure) {
    return failure == null ? ForwardReply.encode(result) : ForwardReply.encode(known(failure));
  }

  /** Whatever else went wrong, the command may have been proposed. */
  static ReplicationException known(Throwable failure) {
    Throwable cause = Futures.cause(failure);
    return cause instanceof ReplicationException
        ? (ReplicationException) cause
        : new OutcomeUnknownException(cause.toString());
  }
}
