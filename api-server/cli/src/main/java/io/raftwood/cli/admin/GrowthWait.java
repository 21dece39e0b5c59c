package io.raftwood.cli.admin;

import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.Pause;
import java.time.Duration;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;

/** The wait for growth to finish. It prints each new state to standard error. */
record GrowthWait(CommandSpec spec, AdminOptions options, ApiClient calls) {
  private static final Duration POLL = Duration.ofMillis(500);
  private static final int POLLS_PER_DETAIL_LINE = 20;

  /** Ignores nodes whose cluster map is older than {@code epoch}. */
  void follow(long epoch, WaitOptions wait) {
    long since = System.nanoTime();
    String shown = "";
    int polls = 0;
    for (var report = poll(epoch);
        report.filter(seen -> seen.response().done()).isEmpty();
        report = poll(epoch)) {
      String progress = report.map(GrowthReport::progress).orElse("no response");
      String details = report.map(GrowthReport::details).orElse("");
      polls++;
      if (!progress.equals(shown) || (!details.isEmpty() && polls % POLLS_PER_DETAIL_LINE == 0)) {
        spec.commandLine().getErr().println(progress + details);
        spec.commandLine().getErr().flush();
        shown = progress;
      }
      if (wait.extendsWithProgress()
          && report.filter(seen -> !seen.response().blocked()).isPresent()) {
        since = System.nanoTime();
      }
      if (System.nanoTime() - since > wait.limit().toNanos()) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE,
            "not done after "
                + wait.limit().toSeconds()
                + " s; growth continues in the background: "
                + progress);
      }
      Pause.of(POLL);
    }
    if (!options.json()) {
      spec.commandLine().getOut().println("done");
      spec.commandLine().getOut().flush();
    }
  }

  private Optional<GrowthReport> poll(long epoch) {
    try {
      return Optional.of(GrowthReport.fetch(calls))
          .filter(report -> report.response().epoch() >= epoch);
    } catch (CommandFailedException e) {
      return Optional.empty(); // growth outlasts any node, and so does the wait
    }
  }
}
