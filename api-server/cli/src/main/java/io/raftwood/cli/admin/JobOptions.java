package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.ProgressLine;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import picocli.CommandLine.Option;

/** The options and polling loop of a job: a check or snapshot that runs in the background. */
final class JobOptions {
  private static final long TIMEOUT_SECONDS_MAX = 86_400;
  private static final int NAMED_MAX = 3;

  @Option(names = "--progress", description = ProgressLine.OPTION_HELP)
  private boolean logged;

  /**
   * Starts the job of {@code path} and polls it. A node holds each poll for up to half a second.
   *
   * @param path with or without a query
   * @return the body of the last response
   */
  String follow(String path, AdminOptions options, StandardStreams streams, PrintWriter err) {
    long timeout = Math.min(TIMEOUT_SECONDS_MAX, options.timeout().toSeconds());
    String job =
        path
            + (path.contains("?") ? "&" : "?")
            + "job="
            + UUID.randomUUID()
            + "&timeout="
            + timeout;
    ApiClient calls = options.client();
    ProgressLine line = new ProgressLine(err, streams.errTerminal().getAsBoolean(), logged);
    long begin = System.nanoTime();
    try {
      while (true) {
        String body = calls.poll(job);
        Optional<List<JSONObject>> pending = pending(body);
        if (pending.isEmpty()) {
          return body;
        }
        line.show(() -> text(pending.get(), Duration.ofNanos(System.nanoTime() - begin)));
      }
    } finally {
      line.end();
    }
  }

  /** The replicas that the job still waits for; empty if {@code body} is the final result. */
  private static Optional<List<JSONObject>> pending(String body) {
    return Optional.of(body)
        .filter(JSON::isValidObject)
        .map(text -> JSON.parseObject(text).getJSONArray("pending"))
        .map(replicas -> replicas.toList(JSONObject.class));
  }

  private static String text(List<JSONObject> pending, Duration elapsed) {
    List<String> named =
        new ArrayList<>(pending.stream().limit(NAMED_MAX).map(JobOptions::text).toList());
    if (pending.size() > NAMED_MAX) {
      named.add(pending.size() - NAMED_MAX + " more");
    }
    return elapsed.toSeconds() + " s: " + (named.isEmpty() ? "starting" : String.join(", ", named));
  }

  private static String text(JSONObject replica) {
    long mib = replica.getLongValue("bytes") >> 20;
    return replica.getString("group")
        + " on "
        + replica.getString("node")
        + (mib > 0 ? " " + mib + " MiB" : "");
  }
}
