package io.raftwood.kv.scan;

import io.raftwood.kv.KvResult;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/**
 * What the answers of several groups say together about how fresh they are. Confined to one walk.
 */
final class Freshness {
  private static final long NO_INDEX = -1;

  private String group = "";
  private boolean severalGroups;
  private long appliedIndex = NO_INDEX;
  private boolean stale;

  /** Asks a group, unless the time is over: local reads take no notice of it themselves. */
  CompletableFuture<KvResult> of(
      String asked,
      RequestOptions options,
      Supplier<CompletableFuture<Replicated<KvResult>>> query) {
    if (options.deadline().passed()) {
      return CompletableFuture.failedFuture(
          new GroupUnavailableException("the deadline passed before querying " + asked));
    }
    return query.get().thenApply(reply -> take(asked, reply));
  }

  private KvResult take(String asked, Replicated<KvResult> reply) {
    severalGroups |= !group.isEmpty() && !group.equals(asked);
    group = asked;
    appliedIndex = reply.appliedIndex();
    stale |= reply.stale();
    return reply.value();
  }

  /** {@code value}, stale if any answer was; with the last answer's index if one group answered. */
  <T> Replicated<T> together(T value) {
    return new Replicated<>(value, severalGroups ? NO_INDEX : appliedIndex, stale);
  }
}
