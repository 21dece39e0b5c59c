package io.raftwood.cli;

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
import java.util.LinkedHashMap;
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
      "Rejected while another node is not ready, because this disk may hold the only copy of"
          + " what that node lacks. The list of nodes comes from the running cluster. With"
          + " authentication, --user must name an admin; otherwise cluster.initial-nodes is used.",
      "",
      "Exit codes: 0 emptied, 1 the node is running, this is not a data directory, or not"
          + " confirmed,",
      "3 another node is not ready."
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
    others.forEach((name, http) -> {
      String state = state(client, reachable(config, http));
      if (!state.isEmpty()) {
        throw new CommandFailedException(
            ExitCode.UNAVAILABLE,
            "node '"
                + name
                + "' ("
                + http
                + ") "
                + state
                + ": this disk may hold the only copy of what it lacks; bring it back first,"
                + " or use --force"
                + (present.isPresent() ? "" : UNLISTED));
      }
    });
  }

  /** A node's endpoint: its HTTPS port if plain HTTP is restricted to loopback. */
  private static String reachable(ServerConfig config, String http) {
    String host = Endpoint.parse(http).host();
    boolean closed = !config.http().plain() && !Endpoint.isLoopback(host);
    return closed && config.https().port() > 0
        ? "https://" + new Endpoint(host, config.https().port())
        : http;
  }

  /** Why the node at {@code http} is not ready; empty if it is. */
  private static String state(NodeClient client, String http) {
    try {
      ApiResponse response = client.get(http, "/readyz?voter", ASK_TIMEOUT);
      return response.status() == 200 ? "" : "is not ready";
    } catch (IOException e) {
      return "does not respond";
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
