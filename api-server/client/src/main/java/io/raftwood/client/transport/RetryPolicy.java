package io.raftwood.client.transport;

import java.io.IOException;
import java.time.Duration;

/** How long a request is tried, and which responses end it. Implementations are thread-safe. */
public interface RetryPolicy {
  /** Of the whole request if {@link #repeatsRounds}, otherwise of each attempt. */
  Duration timeout();

  /** Whether the nodes are tried until the timeout, rather than once each. */
  boolean repeatsRounds();

  /**
   * Whether no other attempt could do better than {@code reply}.
   *
   * @param mayBeDone whether another attempt may have taken effect
   */
  boolean isDefinite(Response reply, boolean mayBeDone);

  /** Whether no definite response can follow {@code reply}, which is not one itself. */
  default boolean isHopeless(Response reply) {
    return false;
  }

  /** Describes a response that is not definite. */
  String reason(Response reply);

  /** Describes an attempt without a response, or throws what is to end the request. */
  default String reason(String endpoint, IOException failure) {
    return Transport.reason(failure);
  }
}
