package io.raftwood.cli.client;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** What is said when no node has given a definite answer. */
final class UnavailableMessage {
  private static final String CHECK = "'raftwood admin status' shows the leaders and alarms";

  private UnavailableMessage() {}

  /** Nobody carried it out. */
  static CommandFailedException unavailable(
      ApiRequest request, String reasons, boolean somebodyThere) {
    String done = request.idempotencyKey().isPresent() ? ", nothing was changed" : "";
    String next =
        somebodyThere
            ? CHECK + "; retry when there is a leader"
            : "start a cluster with 'raftwood dev --detach', or give other nodes with"
                + " --endpoints";
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text() + ": no node could serve the request" + done + ":" + reasons,
        next);
  }

  /** There is no room for it. */
  static CommandFailedException diskFull(ApiRequest request, ApiResponse reply) {
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text() + ": the cluster's disks are full, nothing was changed",
        "delete data or free disk space (docs/operations/runbook.md, Disk full), then retry; 'raftwood"
            + " admin status --endpoints "
            + reply.endpoint()
            + "' shows which disk is full");
  }

  /** Somebody may have carried it out. */
  static CommandFailedException unknown(ApiRequest request, String reasons) {
    return CommandFailedException.advised(
        ExitCode.UNKNOWN,
        request.target().text() + ": the write may have taken effect, or may still:" + reasons,
        "retry within ten minutes with --idempotency-key "
            + request.idempotencyKey().orElse("")
            + " to apply it exactly once, or check with '"
            + request.target().reading()
            + "'; "
            + CHECK);
  }
}
