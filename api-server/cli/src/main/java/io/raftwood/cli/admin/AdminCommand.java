package io.raftwood.cli.admin;

import io.raftwood.admin.Alarm;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.CliContext;
import io.raftwood.server.response.CheckResponse;
import java.io.PrintWriter;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code raftwood admin}: the operator's commands for a running cluster. */
@Command(
    name = "admin",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Shows the state of a running cluster, and changes its membership and placement.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin status",
      "  raftwood admin check --endpoints 10.0.0.1:8082,10.0.0.2:8082 --progress",
      "  raftwood admin status -o json | jq '.replicas[].role'",
    })
public final class AdminCommand extends CommandGroup {
  private final StandardStreams streams;

  private AdminCommand(StandardStreams streams) {
    this.streams = streams;
  }

  /** The command with its subcommands. */
  public static CommandLine line(CliContext context) {
    StandardStreams streams = context.streams();
    return new CommandLine(new AdminCommand(streams))
        .addSubcommand(new NodesCommand(streams))
        .addSubcommand(new GroupsCommand(streams))
        .addSubcommand(new GrowCommand())
        .addSubcommand(new LeaderCommand(streams))
        .addSubcommand(new HealingCommand())
        .addSubcommand(new JsonSwitchCommand())
        .addSubcommand(new TableCommand(streams))
        .addSubcommand(new SnapshotCommand(streams))
        .addSubcommand(new LevelCommand())
        .addSubcommand(new TimeCommand(streams))
        .addSubcommand(new AdminCacheCommand(streams))
        .addSubcommand(new GuardCommand())
        .addSubcommand(new HashTagsCommand())
        .addSubcommand(
            new CommandLine(new DatabasesCommand())
                .addSubcommand(new DatabaseFlushCommand(streams)))
        .addSubcommand(new AdminConfigCommand())
        .addSubcommand(new LogLevelCommand())
        .addSubcommand(new SlowLogCommand())
        .addSubcommand(new TopCommand(streams))
        .addSubcommand(new UnsafeRecoverCommand(context))
        .addSubcommand(new WaitReadyCommand(context));
  }

  @Command(
      name = "status",
      mixinStandardHelpOptions = true,
      description =
          "Prints a line for each node and replica, and the active alarms. DISK FREE is for the"
              + " file system of the data directory; CERTIFICATE is the day on which the node's"
              + " certificate expires.")
  int status(@Mixin AdminOptions options) {
    PrintWriter out = spec.commandLine().getOut();
    ApiClient calls = options.client().ofAnyLevel();
    List<ApiResponse> responses = calls.statuses();
    if (responses.size() > 1) {
      warnOfStrangers(responses);
    }
    String body = responses.get(0).text();
    if (options.json()) {
      out.println(body.strip());
      return ExitCode.OK;
    }
    StatusReport report = StatusReport.parse(body);
    ClusterStatus status = report.status();
    String id = status.cluster().id().isEmpty() ? "not joined yet" : status.cluster().id();
    out.println("cluster " + id + ", epoch " + status.cluster().epoch());
    out.print(report.nodeTable(CertificateExpiries.of(status, options)));
    out.println();
    out.print(report.replicaTable());
    report.copies().forEach(out::println);
    report.standbys().forEach(out::println);
    status.response().zones().ifPresent(out::println);
    status.response().healing().ifPresent(out::println);
    GrowthReport.remarks(status, calls).forEach(out::println);
    LevelCommand.remarks(status, calls).forEach(out::println);
    for (Alarm alarm : status.response().alarms()) {
      out.println("ALARM " + alarm.name() + " " + alarm.detail());
    }
    out.flush();
    return ExitCode.OK;
  }

  @Command(
      name = "check",
      mixinStandardHelpOptions = true,
      description = {
        "Compares the state hashes of all replicas of each group at one log index.",
        "It runs as long as the replicas make progress; --timeout limits the wait for one"
            + " that makes none."
      },
      footer = {
        "",
        "Exit codes: 0 all equal, 1 two replicas differ, 3 a replica or the cluster did not"
            + " respond."
      })
  int check(@Mixin AdminOptions options, @Mixin JobOptions job) {
    String body = job.follow("/admin/check", options, streams, spec.commandLine().getErr());
    CheckReport report = new CheckReport(ResponseBody.list(body, CheckResponse.class));
    PrintWriter out = spec.commandLine().getOut();
    if (options.json()) {
      out.println(body.strip());
      return report.exitCode();
    }
    out.print(report.table());
    out.flush();
    return report.exitCode();
  }

  private void warnOfStrangers(List<ApiResponse> responses) {
    List<String> endpoints =
        responses.stream()
            .filter(response -> ClusterStatus.view(response) == ClusterStatus.View.NONE)
            .map(ApiResponse::endpoint)
            .toList();
    if (!endpoints.isEmpty() && endpoints.size() < responses.size()) {
      PrintWriter err = spec.commandLine().getErr();
      err.println(
          "raftwood: warning: nodes that belong to no cluster, for example after losing their"
              + " disk: "
              + String.join(", ", endpoints)
              + "; the status is from a node that does. If a majority has lost its disks, see"
              + " docs/operations/runbook.md, Lost majority");
      err.flush();
    }
  }
}
