package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.Optional;

/** The error messages for failed authentication and authorization. */
public final class AuthFailures {
  private static final String FORBIDDEN = "forbidden";

  private AuthFailures() {}

  /** The failure for {@code reply} if it denies access; otherwise empty. */
  static Optional<CommandFailedException> refusal(
      ApiRequest request, ApiResponse reply, boolean named) {
    return advice(reply.error(), named)
        .map(text ->
            new CommandFailedException(
                ExitCode.FAILED,
                reply.error(),
                request.target().text()
                    + ": "
                    + reply.endpoint()
                    + " returned HTTP "
                    + reply.status()
                    + " "
                    + reply.error()
                    + ": "
                    + text));
  }

  /**
   * Advice for an {@code Error} that denies access; otherwise empty.
   *
   * @param named whether the request had a user name
   */
  public static Optional<String> advice(String error, boolean named) {
    if (error.equals("unauthorized")) {
      return Optional.of(
          named
              ? "wrong user name or password; see --user, --password-file and the"
                  + " variable RAFTWOOD_PASSWORD"
              : "authentication is required: give --user NAME, and the password with"
                  + " --password-file FILE or the variable RAFTWOOD_PASSWORD; 'raftwood user"
                  + " add' creates a user. A client certificate (--cert) works if its user"
                  + " exists");
    }
    if (error.startsWith(FORBIDDEN)) {
      String missing = error.substring(Math.min(error.length(), FORBIDDEN.length() + 1));
      return Optional.of(
          "the user lacks "
              + (missing.startsWith("database") ? missing : "the role '" + missing + "'")
              + "; 'raftwood user list' shows who has it, --user selects another user");
    }
    if (error.equals("has-old-password")) {
      return Optional.of("finish the last rotation first, with 'raftwood user drop-old-password'");
    }
    if (error.equals("confined-admin")) {
      return Optional.of(
          "an admin must have all databases and channels: give an application a user of its own");
    }
    if (error.startsWith("password-delayed")) {
      return Optional.of(
          "too many failed logins for this user from this address; wait that long before"
              + " you retry");
    }
    return Optional.empty();
  }
}
