package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import java.io.IOException;
import java.time.Duration;

/** What admin and data commands do differently: the meaning of their timeout, and of errors. */
public interface FailoverPolicy {
  /** Of the whole request if {@link #repeatsRounds}, otherwise of each attempt. */
  Duration timeout();

  /** Whether the nodes are tried until the timeout, rather than once each. */
  boolean repeatsRounds();

  /**
   * Whether no other attempt could do better than {@code reply}.
   *
   * @param mayBeDone whether another attempt may have taken effect
   */
  boolean isDefinite(ApiResponse reply, boolean mayBeDone);

  /**
   * Throws {@link CommandFailedException} if the definite {@code reply} is a rejection.
   *
   * @param named whether the request had a user name
   */
  void requireSuccess(ApiRequest request, ApiResponse reply, boolean named);

  /** Describes a response that is not definite. */
  String reason(ApiResponse reply);

  /** Describes an attempt without a response. */
  String reason(String endpoint, IOException failure);

  /** The failure of a request that got no definite response. */
  CommandFailedException failure(ApiRequest request, Attempts attempts);
}
