package io.raftwood.cli.admin;

import io.raftwood.admin.EffectiveSetting;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.response.ConfigResponse;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code raftwood admin config show}. */
@Command(
    name = "config",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Shows the settings of running nodes.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin config show             a line for each value where nodes differ",
      "  raftwood admin config show n2          with the origin of each value",
      "  raftwood admin config show -o json | jq '.[].settings[] | select(.key == \"log.level\")'"
    })
final class AdminConfigCommand extends CommandGroup {
  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description = "Prints the effective settings of all nodes, or of one. Secrets are masked.",
      footer = {
        "",
        "Exit codes: 0 all nodes responded, 1 none did or no such node, 3 some did not."
      })
  int show(
      @Parameters(arity = "0..1", paramLabel = "NODE", description = "Only this node.")
          Optional<String> node,
      @Mixin AdminOptions options) {
    PrintWriter out = spec.commandLine().getOut();
    NodeFanOut nodes = new NodeFanOut(options);
    Map<String, String> responses =
        nodes.ask("GET", "/admin/config", node, spec.commandLine().getErr());
    if (options.json()) {
      out.println(NodeFanOut.json(responses));
    } else if (node.isPresent()) {
      out.print(withOrigins(responses.values().iterator().next()));
    } else {
      GroupedNodeValues same = new GroupedNodeValues(nodes.areAll());
      responses.forEach((name, response) -> same.add(name, values(response)));
      out.print(same.table("SETTING", "VALUE"));
    }
    out.flush();
    return nodes.exitCode();
  }

  private static TextTable withOrigins(String response) {
    TextTable table = new TextTable("SETTING", "VALUE", "ORIGIN");
    for (EffectiveSetting setting : settings(response)) {
      table.add(setting.key(), shown(setting.value()), setting.origin());
    }
    return table;
  }

  private static Map<String, String> values(String response) {
    Map<String, String> values = new LinkedHashMap<>();
    settings(response).forEach(setting -> values.put(setting.key(), shown(setting.value())));
    return values;
  }

  private static List<EffectiveSetting> settings(String response) {
    return ResponseBody.read(response, ConfigResponse.class).settings();
  }

  private static String shown(String value) {
    return value.isEmpty() ? "-" : value;
  }
}
