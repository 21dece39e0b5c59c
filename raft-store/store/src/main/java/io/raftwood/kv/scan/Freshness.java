package io.raftwood.kv.scan;

import io.raftwood.kv.KvResult;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The combined freshness of several groups' replies. Confined to one scan. */
final class Freshness {
  private static final long NO_INDEX = -1;

  private String group = "";
  private boolean severalGroups;
  private long appliedIndex = NO_INDEX;
  private boolean stale;

  /** Queries a group unless the deadline has passed, which local reads do not check. */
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

  /** {@code value}, stale if any reply was; with the last reply's index if one group replied. */
  <T> Replicated<T> together(T value) {
    return new Replicated<>(value, severalGroups ? NO_INDEX : appliedIndex, stale);
  }
}
