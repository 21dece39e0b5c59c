package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;
import java.util.function.LongConsumer;

/**
 * The options of a request.
 *
 * @param consistency asked of a read; ignored by writes
 * @param staleFallback whether a {@link ReadConsistency#LEASE} read may be served by any replica
 *     (marked stale) when no leader replies in time
 * @param deadline when the reply is no longer of use
 * @param idempotencyKey of a write, see {@link Command#idempotencyKey}
 * @param executor where the future completes and deferred reads run; must not block, nor run tasks
 *     on the thread that brings them, which other nodes' messages need
 * @param bundle the request's bundle, which is not sent before {@link Bundle#send}
 * @param plannedAt the cluster's slot epoch, if the request relies on the groups of that time. It
 *     fails with {@code SlotsMovedException} if its group has split since; any other request
 *     follows its slot
 * @param origins is told the {@link RetryKey#origin} of a write before that is sent
 * @param flushes is told of the request's flushes, by group, before its future completes
 * @param batched whether its client puts unrelated keys into one command, as those of Redis Cluster
 *     do
 */
public record RequestOptions(
    ReadConsistency consistency,
    boolean staleFallback,
    Deadline deadline,
    Optional<Bytes> idempotencyKey,
    Executor executor,
    Optional<Bundle> bundle,
    OptionalInt plannedAt,
    LongConsumer origins,
    BiConsumer<String, FlushReport> flushes,
    boolean batched) {
  /** Options of a request that follows its slot. */
  public RequestOptions(
      ReadConsistency consistency,
      boolean staleFallback,
      Deadline deadline,
      Optional<Bytes> idempotencyKey,
      Executor executor,
      Optional<Bundle> bundle) {
    this(
        consistency,
        staleFallback,
        deadline,
        idempotencyKey,
        executor,
        bundle,
        OptionalInt.empty(),
        origin -> {},
        (group, report) -> {},
        false);
  }

  /** Options of a request without a bundle. */
  public RequestOptions(
      ReadConsistency consistency,
      boolean staleFallback,
      Deadline deadline,
      Optional<Bytes> idempotencyKey,
      Executor executor) {
    this(consistency, staleFallback, deadline, idempotencyKey, executor, Optional.empty());
  }

  /** Options of a request that must see every acknowledged write, without a key or a bundle. */
  public static RequestOptions linearizable(Deadline deadline, Executor executor) {
    return new RequestOptions(
        ReadConsistency.LINEARIZABLE, false, deadline, Optional.empty(), executor);
  }

  /** These options without the bundle. */
  public RequestOptions alone() {
    return new RequestOptions(
        consistency,
        staleFallback,
        deadline,
        idempotencyKey,
        executor,
        Optional.empty(),
        plannedAt,
        origins,
        flushes,
        batched);
  }

  /** These options with another deadline. */
  public RequestOptions until(Deadline end) {
    return new RequestOptions(
        consistency,
        staleFallback,
        end,
        idempotencyKey,
        executor,
        bundle,
        plannedAt,
        origins,
        flushes,
        batched);
  }

  /** These options with another consistency, and without a fallback. */
  public RequestOptions reading(ReadConsistency level) {
    return new RequestOptions(
        level,
        false,
        deadline,
        idempotencyKey,
        executor,
        bundle,
        plannedAt,
        origins,
        flushes,
        batched);
  }

  /** These options with another idempotency key. */
  public RequestOptions withKey(Optional<Bytes> key) {
    return new RequestOptions(
        consistency,
        staleFallback,
        deadline,
        key,
        executor,
        bundle,
        plannedAt,
        origins,
        flushes,
        batched);
  }

  /** These options for a client that wants to recognize the events of its own write. */
  public RequestOptions withOrigins(LongConsumer listener) {
    return new RequestOptions(
        consistency,
        staleFallback,
        deadline,
        idempotencyKey,
        executor,
        bundle,
        plannedAt,
        listener,
        flushes,
        batched);
  }

  /** These options for a request whose flushes are recorded. */
  public RequestOptions withFlushes(BiConsumer<String, FlushReport> listener) {
    return new RequestOptions(
        consistency,
        staleFallback,
        deadline,
        idempotencyKey,
        executor,
        bundle,
        plannedAt,
        origins,
        listener,
        batched);
  }

  /** These options for a request that relies on the groups of {@code slotEpoch}. */
  public RequestOptions plannedAt(int slotEpoch) {
    return new RequestOptions(
        consistency,
        staleFallback,
        deadline,
        idempotencyKey,
        executor,
        bundle,
        OptionalInt.of(slotEpoch),
        origins,
        flushes,
        batched);
  }

  /** These options for a client whose requests are {@link #batched}. */
  public RequestOptions asBatched() {
    return new RequestOptions(
        consistency,
        staleFallback,
        deadline,
        idempotencyKey,
        executor,
        bundle,
        plannedAt,
        origins,
        flushes,
        true);
  }
}
