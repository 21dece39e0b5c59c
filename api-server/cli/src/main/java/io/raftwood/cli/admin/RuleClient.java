package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.Pause;
import java.time.Duration;

/** Shows and changes hash tags or pins, whose state is at {@code path}. */
record RuleClient(ApiClient calls, String path) {
  static final String EXIT_CODES =
      "Exit codes: 0 done, 3 unavailable or not done in time, 5 refused.";
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final Duration POLL = Duration.ofMillis(200);

  JSONObject status() {
    return JSON.parseObject(calls.get(path));
  }

  /** Begins a change, and returns the status once the cluster has made it or given it up. */
  JSONObject change(String request) {
    JSONObject status = JSON.parseObject(calls.post(path + "/" + request, Bytes.EMPTY));
    long begun = status.getLongValue("version");
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    // Another node may respond from a cluster map that predates the change.
    while (status.getBooleanValue("changing") || status.getLongValue("version") < begun) {
      if (System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE, "not all names are checked yet; the cluster goes on");
      }
      Pause.of(POLL);
      status = status();
    }
    return status;
  }
}
