package io.raftwood.cli.admin;

import static io.raftwood.cli.admin.PlacementClient.parameter;

import io.raftwood.bytes.Bytes;
import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.command.StandardStreams;
import io.raftwood.cli.node.TextTable;
import io.raftwood.server.config.InitialNode;
import io.raftwood.server.response.NodeResponse;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateNames;
import io.raftwood.tls.PemFile;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code raftwood admin nodes}. */
@Command(
    name = "nodes",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = "Lists, adds and removes nodes, and moves their replicas.",
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood admin nodes list",
      "  raftwood admin nodes add n4 --http db4.example:8082 --raft db4.example:9082",
      "  raftwood admin nodes replace n2 n4 --wait      moves all replicas of n2 to n4",
      "  raftwood admin nodes switch s1 s2 s3 --wait    the standbys become the voters",
      "  raftwood admin nodes drain n2 --wait && raftwood admin nodes remove n2 --wait",
      "",
      "Exit codes: 0 accepted (with --wait: done), 3 unavailable or not done in time,",
      "5 the change is not possible, or conflicts with one in progress."
    })
final class NodesCommand extends CommandGroup {
  private final StandardStreams streams;

  NodesCommand(StandardStreams streams) {
    this.streams = streams;
  }

  @Command(
      name = "list",
      mixinStandardHelpOptions = true,
      description = "Lists the nodes with their addresses, state and replicas.")
  int list(@Mixin AdminOptions options) {
    PlacementClient calls = calls(options);
    if (calls.printedAsIs("/admin/nodes")) {
      return ExitCode.OK;
    }
    TextTable table = new TextTable("NODE", "HTTP", "RAFT", "STANDING", "STATE", "VOTES", "LEADS");
    for (NodeResponse node : calls.nodes()) {
      table.add(
          node.identity().name(),
          node.identity().http(),
          node.raft(),
          node.standing(),
          node.state(),
          PlacementClient.names(node.votes()),
          PlacementClient.names(node.leads()));
    }
    calls.print(table);
    return ExitCode.OK;
  }

  @Command(
      name = "add",
      mixinStandardHelpOptions = true,
      description = {
        "Adds a node to the cluster map. Start the node afterwards.",
        "Its data directory must be empty, and its initial-nodes must name itself and a running"
            + " node. It hosts data only after replace, spread, or a drain of another node.",
        "A cluster of one refuses until its node's initial-nodes name the new node too."
      })
  int add(
      @Parameters(paramLabel = "NODE", description = "the new node's name") String node,
      @Option(names = "--http", required = true, paramLabel = "HOST:PORT") String http,
      @Option(names = "--raft", required = true, paramLabel = "HOST:PORT") String raft,
      @Option(names = "--standby", description = "It holds a copy of all data, and never votes.")
          boolean standby,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    int exitCode = calls(options).change(addition(node, http, raft, standby), Bytes.EMPTY, wait);
    if (!options.json()) {
      PrintWriter err = spec.commandLine().getErr();
      err.printf(
          "Add %s=%s/%s to cluster.initial-nodes on all nodes; they need no restart. After a disk"
              + " loss, a node finds its cluster only by that list.%n",
          node, http, raft);
      err.flush();
    }
    return exitCode;
  }

  private static String addition(String node, String http, String raft, boolean standby) {
    return (standby ? "/admin/nodes/add-standby?" : "/admin/nodes/add?")
        + String.join(
            "&", parameter("node", node), parameter("http", http), parameter("raft", raft));
  }

  @Command(
      name = "drain",
      mixinStandardHelpOptions = true,
      description = "Moves a node's replicas to other nodes, and places no new ones on it.")
  int drain(
      @Parameters(paramLabel = "NODE") String node,
      @Mixin ForceOption force,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    String query = parameter("node", node) + force.parameter();
    return calls(options).change(history.addTo("/admin/nodes/drain?" + query), Bytes.EMPTY, wait);
  }

  @Command(
      name = "undrain",
      mixinStandardHelpOptions = true,
      description = "Allows replicas on a node again. Run spread to move some to it.")
  int undrain(
      @Parameters(paramLabel = "NODE") String node,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    return calls(options)
        .change("/admin/nodes/undrain?" + parameter("node", node), Bytes.EMPTY, wait);
  }

  @Command(
      name = "switch",
      mixinStandardHelpOptions = true,
      description = {
        "Moves all votes to the given nodes, and makes the other active nodes standbys.",
        "This is the planned switch to another site, or back. Nothing is lost, and it can be repeated."
      })
  int switchSite(
      @Parameters(paramLabel = "NODE", arity = "1..*", split = ",") List<String> nodes,
      @Mixin ForceOption force,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    String query = parameter("to", String.join(",", nodes)) + force.parameter();
    return calls(options).change(history.addTo("/admin/nodes/switch?" + query), Bytes.EMPTY, wait);
  }

  @Command(
      name = "demote",
      mixinStandardHelpOptions = true,
      description = "Makes a node a standby, and moves its votes to other nodes.")
  int demote(
      @Parameters(paramLabel = "NODE") String node,
      @Mixin ForceOption force,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    String query = parameter("node", node) + force.parameter();
    return calls(options).change(history.addTo("/admin/nodes/demote?" + query), Bytes.EMPTY, wait);
  }

  @Command(
      name = "promote",
      mixinStandardHelpOptions = true,
      description =
          "Makes a standby an active node. Like a new one, it has no data until spread or replace.")
  int promote(
      @Parameters(paramLabel = "NODE") String node,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    return calls(options)
        .change("/admin/nodes/promote?" + parameter("node", node), Bytes.EMPTY, wait);
  }

  @Command(
      name = "replace",
      mixinStandardHelpOptions = true,
      description = "Moves all replicas of a node, which may be down, to another node.")
  int replace(
      @Parameters(index = "0", paramLabel = "OLD") String old,
      @Parameters(index = "1", paramLabel = "NEW") String next,
      @Mixin ForceOption force,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    String query = parameter("node", old) + "&" + parameter("by", next) + force.parameter();
    return calls(options).change(history.addTo("/admin/nodes/replace?" + query), Bytes.EMPTY, wait);
  }

  @Command(
      name = "remove",
      mixinStandardHelpOptions = true,
      description = {
        "Removes a standby, or a node that has been drained or replaced.",
        "It leaves the meta group, its process ends with exit code 4, and it is rejected if it"
            + " starts again."
      })
  int remove(
      @Parameters(paramLabel = "NODE") String node,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    PlacementClient calls = calls(options);
    String path = "/admin/nodes/remove?" + parameter("node", node);
    return calls.change(path, Bytes.EMPTY, wait, () -> calls.listed(node));
  }

  @Command(
      name = "reconcile",
      mixinStandardHelpOptions = true,
      description = {
        "Adds and removes nodes so that the cluster has exactly the given ones.",
        "Changes nothing if a node that would be removed has not been drained. Standbys stay.",
        "For tools that then give all nodes this list as cluster.initial-nodes, such as the Helm chart."
      })
  int reconcile(
      @Parameters(
              paramLabel = "NODE",
              arity = "1..*",
              split = ",",
              description = "NAME=HTTP-HOST:PORT/RAFT-HOST:PORT")
          List<String> nodes,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    NodeDifference difference = NodeDifference.of(nodes, calls(options).nodes());
    for (String node : difference.surplus()) {
      remove(node, wait, options);
    }
    for (InitialNode node : difference.missing()) {
      // The tool writes the seed lists and starts the node only after this command.
      String path = addition(node.name(), node.http().toString(), node.raft().toString(), false);
      calls(options).change(path + "&force=true", Bytes.EMPTY, new WaitOptions());
    }
    return ExitCode.OK;
  }

  @Command(
      name = "spread",
      mixinStandardHelpOptions = true,
      description = "Spreads replicas and leadership evenly over all active nodes.")
  int spread(
      @Mixin ForceOption force,
      @Mixin EndHistoryOption history,
      @Mixin WaitOptions wait,
      @Mixin AdminOptions options) {
    String query = force.parameter().replace('&', '?');
    return calls(options).change(history.addTo("/admin/groups/spread" + query), Bytes.EMPTY, wait);
  }

  @Command(
      name = "revoke-certificates",
      mixinStandardHelpOptions = true,
      description = {
        "Revokes the older certificates of a node, for example after its key was stolen or its"
            + " name was reused.",
        "Install the node's new certificate first. Connections that use an old one are closed."
      },
      footer = {
        "",
        "Example: raftwood admin nodes revoke-certificates n2 --older-than prod/nodes/n2/node.crt"
      })
  int revokeCertificates(
      @Parameters(paramLabel = "NODE") String node,
      @Option(
              names = "--older-than",
              required = true,
              paramLabel = "FILE",
              description = "the node's new certificate, which stays valid")
          Path file,
      @Mixin AdminOptions options) {
    X509Certificate newest = certificate(file);
    String owner = CertificateNames.node(newest).orElse("no node");
    if (!owner.equals(node)) {
      throw new CommandFailedException(
          ExitCode.FAILED, file + ": a certificate of " + owner + ", not of " + node);
    }
    String before = newest.getNotBefore().toInstant().toString();
    String query = parameter("node", node) + "&" + parameter("before", before);
    options.client().post("/admin/nodes/revoke-certificates?" + query, Bytes.EMPTY);
    spec.commandLine()
        .getOut()
        .println("certificates of " + node + " issued before " + before + " are revoked");
    return ExitCode.OK;
  }

  private static X509Certificate certificate(Path file) {
    try {
      return PemFile.leafFirst(file).get(0);
    } catch (BadCertificateException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage());
    }
  }

  private PlacementClient calls(AdminOptions options) {
    return new PlacementClient(streams, spec, options);
  }
}
