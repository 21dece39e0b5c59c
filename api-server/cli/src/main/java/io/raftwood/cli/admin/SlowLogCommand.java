package io.raftwood.cli.admin;

import io.raftwood.bytes.PrintableBytes;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.response.SlowLogResponse;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin slowlog}. */
@Command(
    name = "slowlog",
    mixinStandardHelpOptions = true,
    description = {
      "Shows the latest requests that took log.slow-requests or longer, from all nodes, newest"
          + " first.",
      "ANSWER is the time until the response was ready, TOTAL until the client had received it."
          + " ID is the request's X-Request-Id, or a generated one; it is also in the node's log."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin slowlog",
      "  raftwood admin slowlog --node n2 --limit 100",
      "  raftwood admin slowlog -o json | jq '.[].total'",
      "",
      "Exit codes: 0 all nodes responded, 1 none did, 2 usage, 3 some did not."
    })
final class SlowLogCommand implements Callable<Integer> {
  @Spec private CommandSpec spec;

  @Option(names = "--node", paramLabel = "NODE", description = "Only this node.")
  private Optional<String> node = Optional.empty();

  @Option(
      names = "--limit",
      paramLabel = "N",
      defaultValue = "20",
      description =
          "Maximum number of lines (default: ${DEFAULT-VALUE}). JSON output has all entries.")
  private int limit;

  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    NodeFanOut nodes = new NodeFanOut(options);
    Map<String, String> responses =
        nodes.ask("GET", "/admin/slowlog", node, spec.commandLine().getErr());
    PrintWriter out = spec.commandLine().getOut();
    if (options.json()) {
      out.println(NodeFanOut.json(responses));
    } else {
      out.print(table(responses));
    }
    out.flush();
    return nodes.exitCode();
  }

  private TextTable table(Map<String, String> responses) {
    TextTable table =
        new TextTable(
            "BEGAN",
            "NODE",
            "OPERATION",
            "OUTCOME",
            "ANSWER",
            "TOTAL",
            "CLIENT",
            "USER",
            "DB",
            "ID",
            "TARGET");
    responses.entrySet().stream()
        .flatMap(response -> lines(response.getKey(), response.getValue()).stream())
        .sorted(Comparator.comparing((Line line) -> line.request().began()).reversed())
        .limit(limit)
        .forEach(line -> add(table, line));
    return table;
  }

  private static List<Line> lines(String node, String response) {
    return ResponseBody.read(response, SlowLogResponse.class).requests().stream()
        .map(request -> new Line(node, request))
        .toList();
  }

  private static void add(TextTable table, Line line) {
    SlowLogResponse.Request request = line.request();
    table.add(
        request.began(),
        line.node(),
        request.operation(),
        request.outcome(),
        request.answerMillis() + " ms",
        request.totalMillis() + " ms",
        request.client(),
        request.user().orElse("-"),
        request.database().map(String::valueOf).orElse("-"),
        request.id(),
        PrintableBytes.escaped(request.target()));
  }

  private record Line(String node, SlowLogResponse.Request request) {}
}
