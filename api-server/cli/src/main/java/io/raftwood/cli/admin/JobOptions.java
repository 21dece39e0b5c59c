package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import io.raftwood.admin.JobProgress.Replica;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.ProgressLine;
import io.raftwood.server.response.JobResponse;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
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
        // The result is an array.
        if (!JSON.isValidObject(body)) {
          return body;
        }
        List<Replica> pending = ResponseBody.read(body, JobResponse.class).pending();
        line.show(() -> text(pending, Duration.ofNanos(System.nanoTime() - begin)));
      }
    } finally {
      line.end();
    }
  }

  private static String text(List<Replica> pending, Duration elapsed) {
    List<String> named =
        new ArrayList<>(pending.stream().limit(NAMED_MAX).map(JobOptions::text).toList());
    if (pending.size() > NAMED_MAX) {
      named.add(pending.size() - NAMED_MAX + " more");
    }
    return elapsed.toSeconds() + " s: " + (named.isEmpty() ? "starting" : String.join(", ", named));
  }

  private static String text(Replica replica) {
    long mib = replica.bytes() >> 20;
    return replica.group() + " on " + replica.node() + (mib > 0 ? " " + mib + " MiB" : "");
  }
}
