package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.client.transport.RetryPolicy;
import io.raftwood.client.transport.UnsettledException;

/** What admin and data commands do differently: the meaning of their timeout, and of errors. */
public interface FailoverPolicy extends RetryPolicy {
  /**
   * Throws {@link CommandFailedException} if the definite {@code reply} is a rejection.
   *
   * @param named whether the request had a user name
   */
  void requireSuccess(ApiRequest request, ApiResponse reply, boolean named);

  /** The failure of a request that got no definite response. */
  CommandFailedException failure(ApiRequest request, UnsettledException unsettled);
}
