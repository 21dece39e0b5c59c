package io.raftwood.client.transport;

import java.time.Duration;
import java.util.Set;

/**
 * The policy of requests on data, which wait out an election. A write is retried with the same
 * idempotency key, so it is applied once. The first attempt to be applied decides the outcome, even
 * a rejection, so all definite responses agree.
 */
public interface DataPolicy extends RetryPolicy {
  /** Nodes remember an idempotency key for ten minutes, so no retry may come later. */
  Duration TIMEOUT_MAX = Duration.ofMinutes(5);

  /**
   * Transient errors, which a retry on this or another node may not get. {@code node-unavailable}
   * is none: the request has named a node that is down, and its sender goes on without that.
   */
  Set<String> PASSING =
      Set.of("no-quorum", "overloaded", "not-ready", "password-delayed", Attempts.UNKNOWN);

  /** These may pass too, but are waited out only to learn the outcome of an earlier attempt. */
  Set<String> FULL = Set.of("disk-full", "database-full");

  /**
   * The refusals that are decided at apply, and so hold for all attempts. Any other is made before
   * the idempotency key is looked up. For {@code too-long}, the detail tells which it is.
   */
  Set<String> APPLIED =
      Set.of(
          "not-found",
          "version-conflict",
          "precondition-failed",
          "wrong-kind",
          "not-a-number",
          "out-of-range",
          "no-expiry",
          "no-such-tree",
          "no-such-node",
          "compare-failed",
          "call-refused",
          "idempotency-key-reused",
          "not-empty",
          "too-long:answers",
          "too-long:value exceeds the limit of the database");

  @Override
  default boolean repeatsRounds() {
    return true;
  }

  @Override
  default boolean isDefinite(Response reply, boolean mayBeDone) {
    boolean applied =
        reply.ok() || APPLIED.contains(reply.errorToken()) || APPLIED.contains(reply.error());
    return !isPassing(reply) && (!mayBeDone || applied);
  }

  @Override
  default boolean isHopeless(Response reply) {
    return !isPassing(reply) && !FULL.contains(reply.errorToken());
  }

  static boolean isPassing(Response reply) {
    return reply.stale() || PASSING.contains(reply.errorToken());
  }

  /** A stale read is no answer: it may deny a record that exists. */
  @Override
  default String reason(Response reply) {
    return reply.stale() ? "no-quorum" : reply.error();
  }
}
