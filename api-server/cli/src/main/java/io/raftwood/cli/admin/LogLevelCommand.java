package io.raftwood.cli.admin;

import io.raftwood.cli.client.ResponseBody;
import io.raftwood.server.response.LogLevelsResponse;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code raftwood admin log-level}. */
@Command(
    name = "log-level",
    mixinStandardHelpOptions = true,
    description = {
      "Changes the log level of running nodes until they restart.",
      "To make it permanent, set log.level. Without LEVEL it lists the loggers that have their"
          + " own level."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin log-level",
      "  raftwood admin log-level debug --node n2",
      "  raftwood admin log-level io.raftwood.membership trace",
      "  raftwood admin log-level io.raftwood.membership default     as configured",
      "",
      "Exit codes: 0 changed on all nodes, 1 on none, 2 usage, 3 not on all."
    })
final class LogLevelCommand implements Callable<Integer> {
  private static final List<String> LEVELS =
      List.of("trace", "debug", "info", "warn", "error", "off", "default");

  @Spec private CommandSpec spec;

  @Parameters(
      arity = "0..2",
      paramLabel = "[LOGGER] LEVEL",
      hideParamSyntax = true,
      description = {
        "LOGGER: a package or a class. The default is the root logger.",
        "LEVEL: trace, debug, info, warn, error, off; default = as configured."
      })
  private List<String> arguments = List.of();

  @Option(names = "--node", paramLabel = "NODE", description = "Only this node.")
  private Optional<String> node = Optional.empty();

  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    NodeFanOut nodes = new NodeFanOut(options);
    PrintWriter err = spec.commandLine().getErr();
    Map<String, String> responses =
        arguments.isEmpty()
            ? nodes.ask("GET", "/admin/log-levels", node, err)
            : nodes.ask("POST", "/admin/log-level?" + change(), node, err);
    PrintWriter out = spec.commandLine().getOut();
    if (options.json()) {
      out.println(NodeFanOut.json(responses));
    } else {
      GroupedNodeValues same = new GroupedNodeValues(nodes.areAll());
      responses.forEach((name, response) -> same.add(name, levels(response)));
      out.print(same.table("LOGGER", "LEVEL"));
    }
    out.flush();
    return nodes.exitCode();
  }

  private String change() {
    String level = arguments.getLast().toLowerCase(Locale.ROOT);
    if (!LEVELS.contains(level)) {
      throw new ParameterException(
          spec.commandLine(), "'" + level + "' is not a log level: " + String.join(", ", LEVELS));
    }
    String query = PlacementClient.parameter("level", level);
    return arguments.size() == 1
        ? query
        : query + "&" + PlacementClient.parameter("logger", arguments.get(0));
  }

  private static Map<String, String> levels(String response) {
    return ResponseBody.read(response, LogLevelsResponse.class).levels();
  }
}
