package io.raftwood.cli.admin;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.PercentEncoder;
import io.raftwood.cli.client.ApiClient;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.ResponseBody;
import io.raftwood.cli.client.Target;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.text.ProgressLine;
import io.raftwood.client.transport.Retry;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.response.KeySizesResponse;
import io.raftwood.server.response.TopResponse;
import io.raftwood.top.RequestSampler;
import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood admin top [sizes]}. */
@Command(
    name = "top",
    mixinStandardHelpOptions = true,
    description = {
      "Shows the cluster's latest requests by node, API, database and user, and the hottest keys.",
      "The figures are estimates from samples. TIME/S is how long clients waited for replies in each second."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin top",
      "  raftwood admin top --seconds 60 --sort time",
      "  raftwood admin top sizes --db 1 --prefix cart:",
      "",
      "Exit codes: 0 done, 1 refused, 2 usage, 3 some nodes are not counted."
    })
final class TopCommand implements Callable<Integer> {
  private final StandardStreams streams;

  @Spec private CommandSpec spec;

  @Option(
      names = "--seconds",
      paramLabel = "N",
      defaultValue = "10",
      description = "How far back, 1 to 60 (default: ${DEFAULT-VALUE}).")
  private int seconds;

  @Option(
      names = "--sort",
      defaultValue = "requests",
      description = "One of: ${COMPLETION-CANDIDATES} (default: ${DEFAULT-VALUE}).")
  private Sort sort;

  @Mixin private AdminOptions options = new AdminOptions();

  enum Sort {
    requests,
    bytes,
    time
  }

  /** What {@code sizes} scans. */
  static final class Scope {
    @Option(names = "--db", paramLabel = "N", description = "Only this database (default: all).")
    private Optional<Integer> database = Optional.empty();

    @Option(names = "--prefix", paramLabel = "TEXT", description = "Only names that begin so.")
    private String prefix = "";

    @Option(
        names = "--separator",
        paramLabel = "TEXT",
        defaultValue = ":",
        description = "What ends a prefix (default: '${DEFAULT-VALUE}').")
    private String separator;

    String query() {
      if (database.filter(number -> number < 0 || number >= KvLimits.DATABASES).isPresent()) {
        throw CommandFailedException.usage("--db must be within 0 to 15");
      }
      return "prefix="
          + PercentEncoder.URL.encode(Bytes.utf8(prefix))
          + "&separator="
          + PercentEncoder.URL.encode(Bytes.utf8(separator))
          + database.map(number -> "&db=" + number).orElse("");
    }
  }

  TopCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Override
  public Integer call() {
    if (seconds < 1 || seconds > RequestSampler.KEPT_SECONDS) {
      throw CommandFailedException.usage("--seconds must be within 1 to 60");
    }
    String body = options.client().get("/admin/top?seconds=" + seconds + "&sort=" + sort);
    TopResponse top = ResponseBody.read(body, TopResponse.class);
    print(options.json() ? body : TopReport.requests(top));
    List<String> missing =
        top.missing().stream().map(node -> node.node() + " " + node.reason()).toList();
    if (!missing.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE, "not counted: " + String.join(", ", missing));
    }
    return ExitCode.OK;
  }

  @Command(
      name = "sizes",
      mixinStandardHelpOptions = true,
      description = {
        "Scans the data, and shows the largest prefixes, keys, tables and trees.",
        "The scan is throttled, and ends with this command."
      })
  int sizes(
      @Mixin Scope scope,
      @Option(names = "--progress", description = ProgressLine.OPTION_HELP) boolean logged,
      @Mixin AdminOptions asked) {
    String job = "/admin/sizes?job=" + UUID.randomUUID() + "&" + scope.query();
    ApiClient client = asked.client();
    ProgressLine line =
        new ProgressLine(spec.commandLine().getErr(), streams.errTerminal().getAsBoolean(), logged);
    String body;
    KeySizesResponse scan;
    try {
      do {
        // Not hedged: another node would answer sooner than one that pauses, and start over.
        body = client.send(ApiRequest.post(job, Target.CLUSTER, Retry.SEQUENTIAL)).text();
        scan = ResponseBody.read(body, KeySizesResponse.class);
        String total = TopReport.total(scan);
        line.show(() -> total);
      } while (!scan.done());
    } finally {
      line.end();
    }
    print(asked.json() ? body : TopReport.sizes(scan, Bytes.utf8(scope.prefix)));
    return ExitCode.OK;
  }

  private void print(String text) {
    PrintWriter out = spec.commandLine().getOut();
    out.println(text.strip());
    out.flush();
  }
}
