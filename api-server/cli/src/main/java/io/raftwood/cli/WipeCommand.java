package io.raftwood.cli;

import io.raftwood.admin.VoterChecks;
import io.raftwood.cli.client.ApiResponse;
import io.raftwood.cli.client.CredentialOptions;
import io.raftwood.cli.client.Encryption;
import io.raftwood.cli.client.Identity;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.CliContext;
import io.raftwood.cli.node.ConfigOptions;
import io.raftwood.server.NodeWipe;
import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.ServerConfig;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code raftwood wipe}: empties the disk of a stopped node. */
@Command(
    name = "wipe",
    mixinStandardHelpOptions = true,
    description = {
      "Empties the data directory of a stopped node. At its next start the node rejoins as a new"
          + " incarnation and copies all data from the others.",
      "Use it when the data is damaged, is rejected as an old copy, or has diverged."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood wipe --config /etc/raftwood/n1.yaml && systemctl start raftwood",
      "  raftwood wipe --config data/n1.yaml --yes    without confirmation",
      "",
      "Rejected unless a majority of each group's voters is ready on other nodes."
          + " The list of nodes comes from the running cluster. With"
          + " authentication, --user must name an admin; otherwise cluster.initial-nodes is used.",
      "",
      "Exit codes: 0 emptied, 1 the node is running, this is not a data directory, or not"
          + " confirmed,",
      "3 a group cannot do without this node."
    })
final class WipeCommand implements Callable<Integer> {
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(3);

  private static final String UNLISTED =
      ". No other node reported the current members, so cluster.initial-nodes was used: if that"
          + " node was removed, correct the list, or give an admin with --user";

  private final CliContext context;
  @Spec private CommandSpec spec;
  @Mixin private ConfigOptions options;
  @Mixin private CredentialOptions credentials = new CredentialOptions();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean yes;

  @Option(
      names = "--force",
      description = "Wipe whatever the state of the other nodes. May lose records.")
  private boolean force;

  WipeCommand(CliContext context) {
    this.context = context;
  }

  @Override
  public Integer call() {
    ServerConfig config = options.load(context.environment()).config();
    if (!force) {
      requireOthers(config);
    }
    if (!yes && !confirmed(config)) {
      throw new CommandFailedException(ExitCode.FAILED, "nothing was deleted");
    }
    if (!yes && !force) {
      // The prompt may have waited for long.
      requireOthers(config);
    }
    try {
      NodeWipe.run(config);
    } catch (NodeWipe.NotWipedException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage());
    }
    spec.commandLine()
        .getOut()
        .println(
            config.node().dataDir()
                + " is empty; start node '"
                + config.node().name()
                + "', then run 'raftwood admin check'");
    return ExitCode.OK;
  }

  private void requireOthers(ServerConfig config) {
    String self = config.node().name();
    Encryption encryption = new Encryption(config.tls().ca(), Optional.empty(), Optional.empty());
    NodeClient client = new NodeClient(new Identity(Optional.empty(), encryption));
    Map<String, String> initial = new LinkedHashMap<>();
    config.initialNodes().forEach(node -> initial.put(node.name(), node.http().toString()));
    initial.remove(self);
    Optional<Map<String, String>> present =
        ClusterNodes.of(
            client,
            initial.values().stream().map(http -> reachable(config, http)).toList(),
            () -> credentials.identity().authorization());
    Map<String, String> others = new LinkedHashMap<>(present.orElse(initial));
    others.remove(self);
    if (others.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.FAILED,
          "node '"
              + self
              + "' is the only one: all records would be lost; --force wipes it anyway");
    }
    others.replaceAll((name, http) -> reachable(config, http));
    List<String> obstacles = obstacles(client, self, others);
    if (!obstacles.isEmpty()) {
      throw new CommandFailedException(
          ExitCode.UNAVAILABLE,
          String.join("; ", obstacles)
              + ". This disk may hold the only copy of some records: wait until the others have"
              + " them, or use --force"
              + (present.isPresent() ? "" : UNLISTED));
    }
  }

  /** Why the cluster cannot do without the disk of {@code self}; none if it can. */
  private static List<String> obstacles(
      NodeClient client, String self, Map<String, String> others) {
    List<String> absent = new ArrayList<>(List.of(self));
    List<String> obstacles = new ArrayList<>();
    List<String> ready = new ArrayList<>();
    others.forEach((name, http) -> {
      Optional<ApiResponse> response = ask(client, http, "");
      if (response.filter(ApiResponse::ok).isPresent()) {
        ready.add(http);
      } else {
        absent.add(name);
        obstacles.add(
            "node '%s' (%s) %s"
                .formatted(name, http, response.isEmpty() ? "does not respond" : "is not ready"));
      }
    });
    for (String http : ready) {
      Optional<ApiResponse> verdict =
          ask(client, http, "&verbose&without=" + String.join(",", absent));
      String checks = verdict.map(ApiResponse::text).orElse("");
      if (verdict.filter(ApiResponse::ok).isEmpty()) {
        obstacles.add(http + " does not agree");
        checks.lines().filter(line -> line.startsWith("[-]")).forEach(obstacles::add);
        return obstacles;
      }
      // A node of the release before does not count votes: then all nodes must be ready.
      if (checks.contains(VoterChecks.WITHOUT)) {
        return List.of();
      }
    }
    return obstacles;
  }

  /** A node's endpoint: its HTTPS port if plain HTTP is restricted to loopback. */
  private static String reachable(ServerConfig config, String http) {
    String host = Endpoint.parse(http).host();
    boolean closed = !config.http().plain() && !Endpoint.isLoopback(host);
    return closed && config.https().port() > 0
        ? "https://" + new Endpoint(host, config.https().port())
        : http;
  }

  /** Empty if the node at {@code http} does not respond. */
  private static Optional<ApiResponse> ask(NodeClient client, String http, String parameters) {
    try {
      return Optional.of(client.get(http, "/readyz?voter" + parameters, ASK_TIMEOUT));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private boolean confirmed(ServerConfig config) {
    PrintWriter out = spec.commandLine().getOut();
    String name = config.node().name();
    out.print("Type " + name + " to delete everything in " + config.node().dataDir() + ": ");
    out.flush();
    try {
      BufferedReader in =
          new BufferedReader(new InputStreamReader(context.streams().in(), StandardCharsets.UTF_8));
      return name.equals(in.readLine());
    } catch (IOException e) {
      return false;
    }
  }
}
