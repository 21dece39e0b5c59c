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

  /** Transient errors, which a retry on this or another node may not get. */
  Set<String> PASSING = Set.of("no-quorum", "overloaded", "not-ready", Attempts.UNKNOWN);

  /** It may strike after the commit, and a retry would only repeat it. */
  String DEFECT = "internal-fault";

  /** Whether {@code reply} also tells the outcome of all other attempts. */
  boolean settles(Response reply);

  @Override
  default boolean repeatsRounds() {
    return true;
  }

  @Override
  default boolean isDefinite(Response reply, boolean mayBeDone) {
    return !PASSING.contains(reason(reply)) && (!mayBeDone || settles(reply));
  }

  /** A stale read is no answer: it may deny a record that exists. */
  @Override
  default String reason(Response reply) {
    return reply.stale() ? "no-quorum" : reply.error();
  }
}
