package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.Pause;
import io.raftwood.server.response.RuleProgress;
import java.time.Duration;

/** Changes hash tags or pins, whose state is at {@code path}. */
record RuleClient(ApiClient calls, String path) {
  static final String EXIT_CODES =
      "Exit codes: 0 done, 3 unavailable or not done in time, 5 refused.";
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(200);

  /** Begins a change, and returns the body once the cluster has made it or given it up. */
  String change(String request) {
    String body = calls.post(path + "/" + request, Bytes.EMPTY);
    long begun = progress(body).version();
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // Another node may respond from a cluster map that predates the change.
    while (progress(body).changing() || progress(body).version() < begun) {
      if (System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE, "not all names are checked yet; the cluster goes on");
      }
      Pause.of(POLL);
      body = calls.get(path);
    }
    return body;
  }

  private static RuleProgress progress(String body) {
    return ResponseBody.read(body, RuleProgress.class);
  }
}
