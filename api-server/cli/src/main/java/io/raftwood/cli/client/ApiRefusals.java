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

  /** The message for an error that records and trees have in common. */
  static String ofData(ApiRequest request, ApiResponse reply) {
    String detail = reply.error().substring(reply.error().indexOf(':') + 1);
    return switch (reply.errorToken()) {
      case "level-too-low" ->
          "not available until the whole cluster is upgraded: "
              + detail
              + "; 'raftwood admin level' says what is missing";
      case "wrong-database" ->
          "the node refuses this database: " + detail + "; see --db and --user";
      case "unknown-path" -> unknownPath(request, reply);
      default -> unexplained(request, reply);
    };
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
