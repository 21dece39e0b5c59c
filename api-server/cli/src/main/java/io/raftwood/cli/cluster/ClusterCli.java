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
      "Generates certificates and configuration files for the nodes of a new cluster.",
      "It works on local files only and contacts no node."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  raftwood cluster new --nodes n1=db1.example,n2=db2.example,n3=db3.example --out prod",
      "  raftwood cluster show prod             the owner and expiry of each certificate",
      "  raftwood cluster renew prod            new certificates for all nodes",
      "  raftwood cluster add-node prod n4=db4.example",
      "",
      "Exit codes: 0 done, 1 failed, or a certificate expires within 30 days, 2 usage."
    })
public final class ClusterCli extends CommandGroup {
  private ClusterCli() {}

  /** The command with its subcommands. */
  public static CommandLine line() {
    return new CommandLine(new ClusterCli());
  }

  /** Options of all commands that issue certificates. */
  static final class IssueOptions {
    @Option(
        names = "--days",
        paramLabel = "N",
        defaultValue = "3650",
        description = "Validity of the certificates (default: ${DEFAULT-VALUE}).")
    private int days;
  }

  /** Settings for the nodes of a new cluster. */
  static final class NodeOptions {
    @Option(
        names = "--groups",
        paramLabel = "N",
        defaultValue = "1",
        description = "Number of data groups to begin with (default: ${DEFAULT-VALUE}).")
    private int dataGroups;

    @Option(
        names = "--redis-port",
        paramLabel = "PORT",
        defaultValue = "0",
        description =
            "TLS port for Redis clients; further nodes on the same host get the next ports"
                + " (default: none).")
    private int redisPort;
  }

  /** The location of an existing CA. */
  static final class AuthorityOptions {
    @Option(
        names = "--ca",
        paramLabel = "DIR",
        description = "Directory with ca.key and ca.crt (default: ca in the cluster's directory).")
    private Optional<Path> directory = Optional.empty();
  }

  @Command(
      name = "new",
      mixinStandardHelpOptions = true,
      description = {
        "Creates a certificate authority (CA) for one cluster, a directory for each node with"
            + " its configuration and certificate, and a directory for clients.",
        "Keep the directory ca off the nodes, and give each node only its own directory."
      })
  int create(
      @Option(
              names = "--nodes",
              paramLabel = "NAME=HOST",
              split = ",",
              required = true,
              description =
                  "All nodes, separated by commas. HOST is a name or an IPv4 address; for ports"
                      + " other than 8082 and 9082 write HOST:HTTPPORT/RAFTPORT.")
          List<String> nodes,
      @Option(
              names = "--out",
              paramLabel = "DIR",
              required = true,
              description = "Output directory; created if it does not exist.")
          Path directory,
      @Option(
              names = "--name",
              paramLabel = "NAME",
              defaultValue = "raftwood",
              description = "The cluster's display name (default: ${DEFAULT-VALUE}).")
          String name,
      @Mixin NodeOptions settings,
      @Option(
              names = "--client",
              paramLabel = "USER",
              defaultValue = "admin",
              description = "User name in the client certificate (default: ${DEFAULT-VALUE}).")
          String client,
      @Mixin IssueOptions options,
      @Option(names = "--force", description = "Overwrite an existing cluster's files.")
          boolean force) {
    return run(() -> {
      NewCluster cluster =
          NewCluster.plan(name, nodes, settings.dataGroups, settings.redisPort, client);
      return cluster.write(new ClusterFiles(directory), options.days, force);
    });
  }

  @Command(
      name = "renew",
      mixinStandardHelpOptions = true,
      description = {
        "Issues new keys and certificates for the named nodes, or for all. The old files are"
            + " kept as *.old; nothing else changes.",
        "Copy node.key and node.crt to each node: it uses them without a restart."
      })
  int renew(
      @Parameters(paramLabel = "DIR", description = "The output directory of 'cluster new'.")
          Path directory,
      @Parameters(index = "1..*", arity = "0..*", paramLabel = "NODE") List<String> nodes,
      @Option(
              names = "--client",
              description = "Renew the client certificate instead of the nodes' certificates.")
          boolean client,
      @Mixin IssueOptions options,
      @Mixin AuthorityOptions authority) {
    if (client && nodes != null) {
      throw new ParameterException(
          spec.commandLine(), "--client cannot be combined with node names");
    }
    return run(() -> {
      ClusterFiles files = new ClusterFiles(directory);
      Renewal renewal = new Renewal(files, authority.directory, options.days);
      return client ? renewal.client() : renewal.nodes(nodes == null ? files.nodes() : nodes);
    });
  }

  @Command(
      name = "add-node",
      mixinStandardHelpOptions = true,
      description = {
        "Creates the directory of an additional node. The other nodes' files do not change: they"
            + " learn of it from the cluster map."
      })
  int addNode(
      @Parameters(paramLabel = "DIR", description = "The output directory of 'cluster new'.")
          Path directory,
      @Parameters(paramLabel = "NAME=HOST", description = "As for 'cluster new'.") String node,
      @Mixin IssueOptions options,
      @Mixin AuthorityOptions authority,
      @Option(names = "--force", description = "Overwrite the files of a node with this name.")
          boolean force,
      @Option(names = "--standby", description = "Print the commands that add it as a standby.")
          boolean standby) {
    return run(() -> {
      ClusterFiles files = new ClusterFiles(directory);
      return new AddedNode(files, authority.directory).write(node, options.days, force, standby);
    });
  }

  @Command(
      name = "show",
      mixinStandardHelpOptions = true,
      description = "Prints the owner and expiry date of each certificate in a file or directory.",
      footer = {"", "Exit code 1 if one has expired or expires within 30 days."})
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
