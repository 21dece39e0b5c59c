package io.raftwood.cli.admin;

import io.raftwood.admin.LevelReport;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ClusterStatus;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.Pause;
import io.raftwood.cli.node.TextTable;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** {@code raftwood admin level [raise]}. */
@Command(
    name = "level",
    mixinStandardHelpOptions = true,
    description = {
      "Shows the cluster's feature level, and which nodes block the next one.",
      "New features write what older builds cannot read, so they work only after every node is"
          + " upgraded and the level is raised."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin level", "  raftwood admin level raise"})
final class LevelCommand implements Callable<Integer> {
  private static final String HOW_TO_RAISE =
      "'raftwood admin level raise' raises it; otherwise it is raised automatically after"
          + " cluster.level-raise-delay";

  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final Duration POLL = Duration.ofMillis(500);

  @Spec private CommandSpec spec;

  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    show(options.client().ofAnyLevel().get("/admin/level"), options);
    return ExitCode.OK;
  }

  @Command(
      name = "raise",
      mixinStandardHelpOptions = true,
      description = {
        "Raises the level, if every node's build supports the next one.",
        "After that no node can be downgraded. Without this command the level is raised"
            + " cluster.level-raise-delay (default: a day) after the last node was upgraded."
      },
      footer = {
        "",
        "Exit codes: 0 raised, 3 unavailable or not raised in time, 5 a node holds the level"
            + " back."
      })
  int raise(@Mixin AdminOptions asked) {
    ApiClient calls = asked.client().ofAnyLevel();
    String response = calls.poll("/admin/level/raise");
    long deadline = System.nanoTime() + PATIENCE.toNanos();
    while (!raised(response)) {
      if (System.nanoTime() - deadline > 0) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE, "not raised yet; the cluster keeps trying");
      }
      Pause.of(POLL);
      response = calls.get("/admin/level");
    }
    show(response, asked);
    return ExitCode.OK;
  }

  private static boolean raised(String response) {
    LevelReport report = ResponseBody.read(response, LevelReport.class);
    return report.level() >= report.newest();
  }

  private void show(String response, AdminOptions asked) {
    PrintWriter out = spec.commandLine().getOut();
    if (asked.json()) {
      out.println(response.strip());
    } else {
      print(ResponseBody.read(response, LevelReport.class), out);
    }
    out.flush();
  }

  private static void print(LevelReport report, PrintWriter out) {
    int level = report.level();
    int newest = report.newest();
    out.println("feature level " + level + (level < newest ? " of " + newest : ", the newest"));
    TextTable table = new TextTable("NODE", "KNOWS UP TO", "HOLDS THE LEVEL BACK");
    for (LevelReport.Node node : report.nodes()) {
      table.add(node.name(), node.newest() == 0 ? "-" : node.newest(), node.obstacle().orElse("-"));
    }
    out.print(table);
    if (level < newest && report.nodes().stream().allMatch(node -> node.obstacle().isEmpty())) {
      out.println(HOW_TO_RAISE);
    }
  }

  /** Lines for {@code admin status}: what blocks the next level, or the migration progress. */
  static List<String> remarks(ClusterStatus status, ApiClient calls) {
    int level = status.featureLevel();
    int newest = status.response().newestFeatureLevel();
    if (level >= newest) {
      return moves(status.response().moves());
    }
    List<String> remarks = new ArrayList<>();
    remarks.add("feature level " + level + " of " + newest);
    try {
      for (var node : ResponseBody.read(calls.get("/admin/level"), LevelReport.class).nodes()) {
        node.obstacle().ifPresent(why -> remarks.add("  held back by " + node.name() + ": " + why));
      }
    } catch (CommandFailedException e) {
      remarks.add("  'raftwood admin level' says what holds it back");
    }
    if (remarks.size() == 1) {
      remarks.add("  " + HOW_TO_RAISE);
    }
    return remarks;
  }

  /** The progress of the migration of existing records that follows a raise. */
  private static List<String> moves(Map<String, Double> moves) {
    return moves.keySet().stream()
        .map(group ->
            "%s: %.0f%% of the records have been migrated to key order"
                .formatted(group, 100 * moves.get(group)))
        .toList();
  }
}
