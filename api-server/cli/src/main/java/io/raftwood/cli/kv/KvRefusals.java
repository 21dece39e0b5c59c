package io.raftwood.cli.kv;

import io.raftwood.cli.client.ApiRefusals;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import java.util.OptionalLong;

/** The error messages and exit codes for rejected requests on records. */
final class KvRefusals implements ApiRefusals {
  @Override
  public CommandFailedException of(ApiRequest request, ApiResponse reply) {
    Target target = request.target();
    String error = reply.error();
    int colon = error.indexOf(':');
    String token = reply.errorToken();
    String detail = colon < 0 ? "it" : error.substring(colon + 1);
    switch (token) {
      case "not-found":
        return new CommandFailedException(
            ExitCode.NOT_FOUND,
            error,
            target.text() + " does not exist; '" + target.listing() + "' shows what exists");
      case "gone":
        return gone(detail);
      case "precondition-failed":
        return new CommandFailedException(
            ExitCode.CONFLICT, error, unmet(target, reply.revision()));
      case "version-conflict":
        return new CommandFailedException(ExitCode.CONFLICT, error, conflict(target, reply));
      default:
        return new CommandFailedException(
            ExitCode.FAILED, error, target.text() + ": " + text(request, reply, token, detail));
    }
  }

  /** The failure of a watch that cannot resume, for {@code reason}. */
  static CommandFailedException gone(String reason) {
    String text =
        switch (reason) {
          case "too-old" -> "the nodes' change history no longer reaches back that far";
          case "other-cluster" -> "the cursor belongs to another cluster";
          case "other-epoch" -> "the cache has been reset since then";
          default -> reason;
        };
    return new CommandFailedException(
        ExitCode.FAILED,
        "gone:" + reason,
        "cannot resume, changes would be missing: "
            + text
            + "; '--from start' starts with the current state");
  }

  private static String unmet(Target target, OptionalLong revision) {
    String found =
        revision.isPresent() ? " has revision " + revision.getAsLong() : " has no revision";
    return target.text() + found + ": nothing was changed";
  }

  private static String conflict(Target target, ApiResponse reply) {
    OptionalLong version = reply.version();
    boolean told = version.isPresent() && version.getAsLong() != 0;
    return told
        ? target.text()
            + " has version "
            + version.getAsLong()
            + ": nothing was changed; check it with '"
            + target.reading()
            + "' and retry with --ver "
            + version.getAsLong()
        : target.text()
            + " does not have the expected version: nothing was changed; '"
            + target.reading()
            + " -o table' shows its version";
  }

  private static String text(ApiRequest request, ApiResponse reply, String token, String detail) {
    switch (token) {
      case "wrong-kind":
        return wrongKind(request.target());
      case "no-expiry":
        return "it has no time to live, nothing was changed";
      case "not-a-number":
        return "the value is not an integer, nothing was changed; check it with '"
            + request.target().reading()
            + "'";
      case "out-of-range":
        return "the sum would overflow -2^63..2^63-1, nothing was changed; use a smaller"
            + " increment";
      case "page-too-large":
        return "the page is too large; request fewer records at a time";
      case "too-long", "body-too-large":
        return "too long for the node: " + limit(detail) + "; docs/api/hustdb.md has the limits";
      case "missing-parameter", "malformed-parameter", "duplicate-parameter", "empty-range":
        return "the node does not accept " + detail + " (" + reply.error() + "); see --help";
      default:
        return ApiRefusals.ofData(request, reply);
    }
  }

  static String wrongKind(Target target) {
    return "the table holds records of another kind; '"
        + target.command("raftwood kv stat --tables")
        + "' shows kinds";
  }

  /** Adds the limit for a key; for the request line, the node's detail already states it. */
  private static String limit(String detail) {
    return detail.equals("key") ? "a key has 65536 bytes at most" : detail;
  }
}
