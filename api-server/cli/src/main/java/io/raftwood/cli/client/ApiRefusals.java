package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;

/** The translation of one API's rejections into command failures. */
public interface ApiRefusals {
  /**
   * The failure for a definite response that is not a success.
   *
   * @param reply with a status other than 200 or an {@code Error}
   */
  CommandFailedException of(ApiRequest request, ApiResponse reply);

  /** The message for a node that is too old to know the path. */
  static String unknownPath(ApiRequest request, ApiResponse reply) {
    return reply.endpoint()
        + " does not serve "
        + request.path()
        + ": it runs an older version; choose another node with --endpoints";
  }

  /** The message for any other error. */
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
