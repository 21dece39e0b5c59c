package io.raftwood.cli.admin;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import com.alibaba.fastjson2.JSONWriter;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.node.TextTable;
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
    Map<String, JSONObject> responses =
        nodes.ask("GET", "/admin/config", node, spec.commandLine().getErr());
    if (options.json()) {
      out.println(JSON.toJSONString(responses.values(), JSONWriter.Feature.PrettyFormat));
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

  private static TextTable withOrigins(JSONObject response) {
    TextTable table = new TextTable("SETTING", "VALUE", "ORIGIN");
    for (JSONObject setting : settings(response)) {
      table.add(
          setting.getString("key"), shown(setting.getString("value")), setting.getString("origin"));
    }
    return table;
  }

  private static Map<String, String> values(JSONObject response) {
    Map<String, String> values = new LinkedHashMap<>();
    settings(response)
        .forEach(
            setting -> values.put(setting.getString("key"), shown(setting.getString("value"))));
    return values;
  }

  private static List<JSONObject> settings(JSONObject response) {
    return response.getList("settings", JSONObject.class);
  }

  private static String shown(String value) {
    return value.isEmpty() ? "-" : value;
  }
}
