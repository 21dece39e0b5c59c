package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;

/** Knows the refusals of one part of the API. */
public interface ApiRefusals {
  /**
   * What a definite answer that is no success means.
   *
   * @param reply with a status other than 200 or an {@code Error}
   */
  CommandFailedException of(ApiRequest request, ApiResponse reply);

  /** What a node says that is no node of ours. */
  static String strangeServer(ApiResponse reply) {
    return reply.endpoint()
        + " returned HTTP "
        + reply.status()
        + " without an Error header; is it a Raftwood node? See --endpoints";
  }

  /** What an older node says to a newer command. */
  static String unknownPath(ApiRequest request, ApiResponse reply) {
    return reply.endpoint()
        + " does not serve "
        + request.path()
        + ": it runs an older version; choose another node with --endpoints";
  }

  /** What is said of all else. */
  static String unexplained(ApiRequest request, ApiResponse reply) {
    return reply.endpoint()
        + " returned HTTP "
        + reply.status()
        + " "
        + reply.error()
        + "; docs/api/outcomes.md explains it, '"
        + request.target().listing()
        + "' shows the current state";
  }
}
