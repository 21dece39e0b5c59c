package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** The failures for a request that no node could serve. */
final class UnavailableMessage {
  private static final String CHECK = "'raftwood admin status' shows the leaders and alarms";
  private static final String DELAYED = "password-delayed";

  private UnavailableMessage() {}

  /** No node executed the request. */
  static CommandFailedException unavailable(ApiRequest request, String reasons, boolean reachable) {
    String done = request.idempotencyKey().isPresent() ? ", nothing was changed" : "";
    String next =
        reachable
            ? CHECK + "; retry when there is a leader"
            : "start a cluster with 'raftwood dev --detach', or give other nodes with"
                + " --endpoints";
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text() + ": no node could serve the request" + done + ":" + reasons,
        reasons.contains(DELAYED) ? AuthFailures.advice(DELAYED, true).orElseThrow() : next);
  }

  /** The write was rejected for lack of disk space. */
  static CommandFailedException diskFull(ApiRequest request, ApiResponse reply) {
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text() + ": the cluster's disks are full, nothing was changed",
        "delete data or free disk space (docs/operations/runbook.md, Disk full), then retry; 'raftwood"
            + " admin status --endpoints "
            + reply.endpoint()
            + "' shows which disk is full");
  }

  /** The write was rejected at the size limit of its database. */
  static CommandFailedException databaseFull(ApiRequest request, ApiResponse reply) {
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text() + ": the database is at its limit, nothing was changed",
        "delete data or raise the limit, then retry; 'raftwood admin databases --endpoints "
            + reply.endpoint()
            + "' shows its size");
  }

  /** The write may have been applied. */
  static CommandFailedException unknown(ApiRequest request, String reasons) {
    return CommandFailedException.advised(
        ExitCode.UNKNOWN,
        request.target().text() + ": the write may have taken effect, or may still:" + reasons,
        request
                .idempotencyKey()
                .map(key ->
                    "retry within ten minutes with --idempotency-key "
                        + key
                        + " to apply it exactly once, or ")
                .orElse("")
            + "check with '"
            + request.target().reading()
            + "'; "
            + CHECK);
  }
}
