package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.response.BackupHistoryResponse;
import java.io.PrintWriter;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin grow}. */
@Command(
    name = "grow",
    mixinStandardHelpOptions = true,
    description = {
      "Splits data groups and spreads them over all nodes by size, while the cluster serves.",
      "First it pins the databases whose requests a split would break, so that each stays whole in one group.",
      "Before a cluster's first split it pins the unused databases too.",
      "The cluster carries out the plan by itself; repeat the command to see what is left. A split cannot be undone."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin grow --dry-run",
      "  raftwood admin grow --groups 4 --wait",
      "  raftwood admin grow --cancel"
    })
final class GrowCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(
      names = "--groups",
      paramLabel = "N",
      description = "The number of data groups (default: as many as suit the nodes).")
  private Integer groups;

  @Option(names = "--dry-run", description = "Print the plan, and change nothing.")
  private boolean dryRun;

  @Option(
      names = "--force",
      description = "Split even if that breaks requests that no pin can keep working.")
  private boolean force;

  @Option(names = "--cancel", description = "Stop growing. Finished splits and moves stay.")
  private boolean cancel;

  @Mixin private EndHistoryOption history;
  @Mixin private WaitOptions wait;
  @Mixin private AdminOptions options;

  @Override
  public Integer call() {
    checkOptions();
    ApiClient calls = options.client();
    String query = history.addTo("?force=" + force + (groups == null ? "" : "&groups=" + groups));
    String path =
        cancel ? "/admin/grow/cancel" : (dryRun ? "/admin/plan/grow" : "/admin/grow") + query;
    String body = dryRun ? calls.get(path) : calls.post(path, Bytes.EMPTY);
    GrowthReport report = GrowthReport.parse(body);
    PrintWriter out = spec.commandLine().getOut();
    out.println(options.json() ? body.strip() : report.plan());
    out.flush();
    PrintWriter err = spec.commandLine().getErr();
    report.response().warnings().forEach(warning -> err.println("warning: " + warning));
    err.flush();
    if (!cancel && !history.isGiven() && !report.response().steps().isEmpty()) {
      warnOfHistory(calls);
    }
    if (wait.wanted()) {
      new GrowthWait(spec, options, calls).follow(report.response().epoch(), wait);
    }
    return ExitCode.OK;
  }

  /** Nodes of release 1.3.0 do not refuse such a plan. */
  private void warnOfHistory(ApiClient calls) {
    boolean kept =
        calls
            .sendToEach(options.endpoints(), ApiRequest.of("GET", "/admin/backup/history"))
            .stream()
            .anyMatch(response ->
                ResponseBody.read(response.text(), BackupHistoryResponse.class).retentionMillis()
                    > 0);
    if (kept) {
      PrintWriter err = spec.commandLine().getErr();
      err.println(
          "warning: a split, or moving all replicas of a group, ends the history: 'backup save"
              + " --at' then cannot go back before it");
      err.flush();
    }
  }

  private void checkOptions() {
    if (cancel && (dryRun || force || history.isGiven() || groups != null)) {
      throw CommandFailedException.usage(
          "--cancel cannot be combined with --groups, --dry-run, --force or --end-history");
    }
    if (dryRun && wait.wanted()) {
      throw CommandFailedException.usage("--dry-run cannot be combined with --wait");
    }
    if (groups != null && groups < 1) {
      throw CommandFailedException.usage("--groups must be at least 1");
    }
  }
}
