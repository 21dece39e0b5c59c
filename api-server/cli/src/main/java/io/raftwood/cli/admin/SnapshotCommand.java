package io.raftwood.cli.admin;

import io.raftwood.admin.SnapshotReport;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin snapshot}. */
@Command(
    name = "snapshot",
    mixinStandardHelpOptions = true,
    description = "Takes a snapshot on every replica now, so that the Raft logs can be truncated.",
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin snapshot", "  raftwood admin snapshot --group data-0"})
final class SnapshotCommand implements Callable<Integer> {
  private final StandardStreams streams;

  @Spec private CommandSpec spec;

  @Option(
      names = "--group",
      defaultValue = "",
      paramLabel = "GROUP",
      description = "Only this group.")
  private String group;

  @Mixin private AdminOptions options = new AdminOptions();
  @Mixin private JobOptions job = new JobOptions();

  SnapshotCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    String query = group.isEmpty() ? "" : "?" + PlacementClient.parameter("group", group);
    String body =
        job.follow("/admin/snapshot" + query, options, streams, spec.commandLine().getErr());
    PrintWriter out = spec.commandLine().getOut();
    if (options.json()) {
      out.println(body.strip());
      out.flush();
      return ExitCode.OK;
    }
    List<SnapshotReport> reports = ResponseBody.list(body, SnapshotReport.class);
    TextTable table = new TextTable("GROUP", "NODE", "SNAPSHOT");
    for (SnapshotReport report : reports) {
      table.add(report.group(), report.node(), report.done() ? "taken" : report.detail());
    }
    out.print(table);
    out.flush();
    boolean all = reports.stream().allMatch(SnapshotReport::done);
    return all ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }
}
