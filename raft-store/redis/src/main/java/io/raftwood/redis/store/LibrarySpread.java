package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.concurrent.Futures;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvGroups.Group;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/**
 * Gives all groups the same libraries. The first group decides each change and gives it a version;
 * a group takes any state with a higher version than its own. So it is safe to spread at any time,
 * and from several nodes at once. Thread-safe; no method blocks.
 */
public final class LibrarySpread {
  private final GroupClient client;
  private final KvGroups groups;

  /** Copies take turns, since each may hold all libraries. Guarded by {@code this}. */
  private CompletableFuture<Void> lastCopy = CompletableFuture.completedFuture(null);

  public LibrarySpread(GroupClient client, KvGroups groups) {
    this.client = client;
    this.groups = groups;
  }

  /**
   * Completes with {@code decision} once all groups have what the first one had after it. That also
   * holds for a refusal, which may be about a library whose load was interrupted.
   */
  <T> CompletableFuture<T> after(CompletableFuture<T> decision, RequestOptions options) {
    return decision.thenCompose(decided ->
        run(options.deadline(), options.executor())
            .handle((done, failure) -> {
              if (failure != null) {
                throw new OutcomeUnknownException(
                    "not all groups have the libraries yet: "
                        + Futures.cause(failure).getMessage());
              }
              return decided;
            }));
  }

  /** A group that is unavailable fails it, but does not hold up the others. */
  CompletableFuture<Void> run(Deadline deadline, Executor executor) {
    return groups.replanning(
        RequestOptions.linearizable(deadline, executor),
        planned -> {
          List<Group> all = groups.groups();
          if (all.size() < 2) {
            return CompletableFuture.completedFuture(null);
          }
          return version(all.get(0), planned)
              .thenCompose(version ->
                  CompletableFuture.allOf(
                      all.stream()
                          .skip(1)
                          .map(other -> align(all.get(0), version, other, planned))
                          .toArray(CompletableFuture<?>[]::new)));
        });
  }

  /** After an unsafe recovery, the first group may be the one that is behind. */
  private CompletableFuture<Void> align(
      Group first, long version, Group other, RequestOptions options) {
    return version(other, options)
        .thenCompose(own -> {
          if (own == version) {
            return CompletableFuture.completedFuture(null);
          }
          return own < version ? inTurn(first, other, options) : inTurn(other, first, options);
        });
  }

  private synchronized CompletableFuture<Void> inTurn(
      Group from, Group to, RequestOptions options) {
    lastCopy =
        lastCopy
            .exceptionally(failure -> null)
            .thenComposeAsync(ended -> copy(from, to, options), options.executor());
    return lastCopy;
  }

  private CompletableFuture<Void> copy(Group from, Group to, RequestOptions options) {
    return read(to, InternalCommand.LIBRARY_STOCK, Bytes.EMPTY, options)
        .thenCompose(stock -> read(from, InternalCommand.LIBRARY_FETCH, value(stock), options))
        .thenCompose(state ->
            state.equals(RedisReply.NIL)
                ? CompletableFuture.completedFuture(RedisReply.OK)
                : adopt(to, value(state), options))
        .thenCompose(reply ->
            reply.equals(RedisReply.NIL) || reply.equals(RedisErrors.CROWDED)
                ? copy(from, to, options)
                : CompletableFuture.completedFuture(reply).thenAccept(LibrarySpread::checked));
  }

  CompletableFuture<Long> version(Group group, RequestOptions options) {
    return read(group, InternalCommand.LIBRARY_VERSION, Bytes.EMPTY, options)
        .thenApply(reply -> ((RedisReply.Number) reply).number());
  }

  private CompletableFuture<RedisReply> read(
      Group group, InternalCommand<Bytes> command, Bytes argument, RequestOptions options) {
    Query query = new Query(Family.REDIS.id(), InvocationCodec.encode(command.with(argument, 0)));
    return client
        .read(rule -> group.slots().from(), query, options)
        .thenApply(done -> checked(RedisReplyCodec.decode(done.value())));
  }

  private CompletableFuture<RedisReply> adopt(Group group, Bytes state, RequestOptions options) {
    Bytes command = InvocationCodec.encode(InternalCommand.LIBRARY_ADOPT.with(state, 0));
    return client
        .write(rule -> group.slots().from(), Family.REDIS.id(), command, options)
        .thenApply(done -> RedisReplyCodec.decode(done.value()));
  }

  private static RedisReply checked(RedisReply reply) {
    if (reply instanceof RedisReply.Error error) {
      throw new GroupUnavailableException(error.line());
    }
    return reply;
  }

  private static Bytes value(RedisReply reply) {
    return ((RedisReply.Bulk) reply).value();
  }
}
