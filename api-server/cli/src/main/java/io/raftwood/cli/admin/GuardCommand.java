package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.TextTable;
import io.raftwood.cluster.growth.SeenRequest;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.response.GuardResponse;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin guard [clear]}. */
@Command(
    name = "guard",
    mixinStandardHelpOptions = true,
    description = {
      "Shows the requests that a split or a pin could break.",
      "The split guard remembers them for 35 days."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  raftwood admin guard", "  raftwood admin guard clear --database 3"})
final class GuardCommand implements Callable<Integer> {
  static final String PATH = "/admin/guard";

  @Spec private CommandSpec spec;

  @Mixin private AdminOptions options = new AdminOptions();

  @Override
  public Integer call() {
    return show(options.client().get(PATH), options);
  }

  @Command(
      name = "clear",
      mixinStandardHelpOptions = true,
      description = {
        "Forgets the requests seen so far, after an application was fixed.",
        "Requests that come again, and calls that still wait, are counted again."
      },
      footer = {"", "Exit codes: 0 done, 3 unavailable, 5 refused."})
  int clear(
      @Option(
              names = "--database",
              paramLabel = "N",
              description = "Only those that used this database.")
          Optional<Integer> database,
      @Mixin AdminOptions asked) {
    if (database.filter(number -> number < 0 || number >= KvLimits.DATABASES).isPresent()) {
      throw CommandFailedException.usage(
          "--database must be from 0 to " + (KvLimits.DATABASES - 1));
    }
    String query = database.map(number -> "?database=" + number).orElse("");
    return show(asked.client().post(PATH + "/clear" + query, Bytes.EMPTY), asked);
  }

  private int show(String body, AdminOptions asked) {
    GuardResponse guard = ResponseBody.read(body, GuardResponse.class);
    PrintWriter out = spec.commandLine().getOut();
    out.println(asked.json() ? body.strip() : text(guard));
    out.flush();
    return guard.complete() ? ExitCode.OK : ExitCode.UNAVAILABLE;
  }

  private static String text(GuardResponse guard) {
    List<SeenRequest> requests = guard.requests();
    TextTable table = new TextTable("COMMAND", "DATABASES", "REQUESTS");
    for (SeenRequest seen : requests) {
      table.add(seen.command(), PlacementClient.names(seen.databases()), seen.count());
    }
    return (requests.isEmpty()
            ? "no requests are known that a split could break"
            : table.toString().stripTrailing())
        + guard.warning().map(warning -> "\nwarning: " + warning).orElse("");
  }
}
