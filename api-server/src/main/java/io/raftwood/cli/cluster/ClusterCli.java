package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.cli.command.CommandGroup;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.server.config.ConfigException;
import io.raftwood.tls.BadCertificateException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code raftwood cluster new|renew|add-node|show}. */
@Command(
    name = "cluster",
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND",
    description = {
      "Certificates and configurations for the nodes of a new cluster, as files in a directory.",
      "Works on these files alone: no node is asked or changed."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood cluster new --nodes n1=10.0.0.1,n2=10.0.0.2,n3=db3.example --out prod",
      "  raftwood cluster show prod             whose each certificate is, until when",
      "  raftwood cluster renew prod            new certificates for all nodes",
      "  raftwood cluster add-node prod n4=10.0.0.4",
      "",
      "Exit codes: 0 done, 1 refused, or a certificate ends within 30 days, 2 usage."
    })
public final class ClusterCli extends CommandGroup {
  private ClusterCli() {}

  /** The command with all below it, to be added to a program. */
  public static CommandLine line() {
    return new CommandLine(new ClusterCli());
  }

  /** What all commands have that issue certificates. */
  static final class IssueOptions {
    @Option(
        names = "--days",
        paramLabel = "N",
        defaultValue = "3650",
        description = "How long the certificates last (default: ${DEFAULT-VALUE}).")
    private int days;
  }

  /** What the configurations of a new cluster's nodes get. */
  static final class NodeOptions {
    @Option(
        names = "--groups",
        paramLabel = "N",
        defaultValue = "1",
        description = "Raft groups for the data; fixed for ever (default: ${DEFAULT-VALUE}).")
    private int dataGroups;

    @Option(
        names = "--redis-port",
        paramLabel = "PORT",
        defaultValue = "0",
        description =
            "Port for clients of Redis, over TLS; further nodes on one host get the following"
                + " ones (default: none).")
    private int redisPort;
  }

  /** Where the key of an authority is that exists. */
  static final class AuthorityOptions {
    @Option(
        names = "--ca",
        paramLabel = "DIR",
        description = "Where ca.key and ca.crt are (default: ca in the cluster's directory).")
    private Optional<Path> directory = Optional.empty();
  }

  @Command(
      name = "new",
      mixinStandardHelpOptions = true,
      description = {
        "Makes a certificate authority for one cluster, a directory for each node with its"
            + " configuration and certificate, and one for clients.",
        "Keep the directory ca where no node is, and give each node its own directory alone."
      })
  int create(
      @Option(
              names = "--nodes",
              paramLabel = "NAME=HOST",
              split = ",",
              required = true,
              description =
                  "All nodes, separated by commas. HOST is a name or an IPv4 address; other ports"
                      + " than 8082 and 9082 as HOST:HTTPPORT/RAFTPORT.")
          List<String> nodes,
      @Option(
              names = "--out",
              paramLabel = "DIR",
              required = true,
              description = "Where to; made if it does not exist.")
          Path directory,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              defaultValue = "raftwood",
              description = "The cluster's name, for people (default: ${DEFAULT-VALUE}).")
          String name,
      @Mixin NodeOptions settings,
      @Option(
              names = "--client",
              paramLabel = "USER",
              defaultValue = "admin",
              description = "Whom the client's certificate names (default: ${DEFAULT-VALUE}).")
          String client,
      @Mixin IssueOptions options,
      @Option(names = "--force", description = "Writes over a cluster that is there.")
          boolean force) {
    return run(
        () -> {
          NewCluster cluster =
              NewCluster.plan(name, nodes, settings.dataGroups, settings.redisPort, client);
          return cluster.write(new ClusterFiles(directory), options.days, force);
        });
  }

  @Command(
      name = "renew",
      mixinStandardHelpOptions = true,
      description = {
        "Gives nodes a new key and certificate: all, or those that are named. The old ones stay"
            + " beside them as *.old; nothing else is touched.",
        "Copy node.key and node.crt to each node: it uses them without a restart."
      })
  int renew(
      @Parameters(paramLabel = "DIR", description = "What 'cluster new' has written.")
          Path directory,
      @Parameters(index = "1..*", arity = "0..*", paramLabel = "NODE") List<String> nodes,
      @Option(names = "--client", description = "The client's, in place of the nodes'.")
          boolean client,
      @Mixin IssueOptions options,
      @Mixin AuthorityOptions authority) {
    if (client && nodes != null) {
      throw new ParameterException(spec.commandLine(), "--client: no nodes can be named with it");
    }
    return run(
        () -> {
          ClusterFiles files = new ClusterFiles(directory);
          Renewal renewal = new Renewal(files, authority.directory, options.days);
          return client ? renewal.client() : renewal.nodes(nodes == null ? files.nodes() : nodes);
        });
  }

  @Command(
      name = "add-node",
      mixinStandardHelpOptions = true,
      description = {
        "Makes the directory of one more node. The other nodes' files stay as they are: the"
            + " cluster itself tells them."
      })
  int addNode(
      @Parameters(paramLabel = "DIR", description = "What 'cluster new' has written.")
          Path directory,
      @Parameters(paramLabel = "NAME=HOST", description = "As for 'cluster new'.") String node,
      @Mixin IssueOptions options,
      @Mixin AuthorityOptions authority,
      @Option(names = "--force", description = "Writes over a node of this name.") boolean force) {
    return run(
        () -> {
          ClusterFiles files = new ClusterFiles(directory);
          return new AddedNode(files, authority.directory).write(node, options.days, force);
        });
  }

  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description = "Says for whom each certificate in a file or directory is, and until when.",
      footer = {"", "Exit code 1 if one has ended or ends within 30 days."})
  int show(@Parameters(paramLabel = "DIR|FILE") Path place) {
    CertificateTable table = new CertificateTable(Instant.now()).add(place);
    print(table.lines());
    return table.allLast() ? ExitCode.OK : ExitCode.FAILED;
  }

  private int run(Supplier<List<String>> command) {
    try {
      print(command.get());
      return ExitCode.OK;
    } catch (BadCertificateException | ConfigException e) {
      throw new CommandFailedException(ExitCode.FAILED, e.getMessage());
    }
  }

  private void print(List<String> lines) {
    PrintWriter out = spec.commandLine().getOut();
    lines.forEach(out::println);
  }
}
