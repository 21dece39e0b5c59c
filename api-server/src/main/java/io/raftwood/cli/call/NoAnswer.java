package io.raftwood.cli.call;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;

/** What is said when no node has given a definite answer. */
final class NoAnswer {
  private static final String CHECK = "'raftwood admin status' shows who leads what";

  private NoAnswer() {}

  /** Nobody carried it out. */
  static CommandFailedException unavailable(
      CallRequest request, String reasons, boolean somebodyThere) {
    String done = request.idempotencyKey().isPresent() ? ", nothing was changed" : "";
    String next =
        somebodyThere
            ? CHECK + "; repeat the command when there is a leader"
            : "start one by 'raftwood dev --detach', or name others by --endpoints";
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text() + ": no node could answer" + done + ":" + reasons,
        next);
  }

  /** There is no room for it. */
  static CommandFailedException diskFull(CallRequest request, CallReply reply) {
    return CommandFailedException.advised(
        ExitCode.UNAVAILABLE,
        request.target().text()
            + ": the cluster's disks have no room for more data, nothing was changed",
        "delete something or make room (docs/runbook.md, Disk full), then repeat the command;"
            + " 'raftwood admin status --endpoints "
            + reply.endpoint()
            + "' shows whose disk it is");
  }

  /** Somebody may have carried it out. */
  static CommandFailedException unknown(CallRequest request, String reasons) {
    return CommandFailedException.advised(
        ExitCode.UNKNOWN,
        request.target().text() + ": the write may have taken effect, or may still:" + reasons,
        "repeat the command within ten minutes with --idempotency-key "
            + request.idempotencyKey().orElse("")
            + " to have it carried out once, or look by '"
            + request.target().reading()
            + "'; "
            + CHECK);
  }
}
