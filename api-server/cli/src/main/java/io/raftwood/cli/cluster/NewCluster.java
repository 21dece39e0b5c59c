package io.raftwood.cli.cluster;

import io.raftwood.cli.command.CommandFailedException;
import io.raftwood.server.config.ClusterConfig;
import io.raftwood.server.config.ConfigException;
import io.raftwood.server.config.InitialNode;
import io.raftwood.tls.BadCertificateException;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.IssuedCertificate;
import io.raftwood.tls.PemFile;
import io.raftwood.tls.Validity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The plan of a new cluster.
 *
 * @param config equal on all nodes
 * @param nodes at least one
 * @param user the user name in the client certificate
 */
record NewCluster(ClusterConfig config, List<PlannedNode> nodes, String user) {
  /** Replacing the CA means replacing all certificates, so it outlasts them. */
  private static final int AUTHORITY_DAYS = 30 * 365;

  private static final String README =
      """
      ca.key can issue certificates for nodes and users of this cluster: whoever has it can read and
      change everything. Keep this directory off the nodes, for example on an encrypted drive, and keep
      a copy of it. It is needed again for 'raftwood cluster renew' and 'add-node' (--ca DIR).
      """;

  /**
   * Validates all arguments before anything is written.
   *
   * @throws CommandFailedException (usage) when a name or an address cannot be used
   */
  static NewCluster plan(
      String name, List<String> nodes, int dataGroups, int redisPort, String user) {
    List<PlannedNode> planned = PlannedNode.parse(nodes, List.of(), redisPort);
    List<InitialNode> initial = planned.stream().map(PlannedNode::node).toList();
    try {
      CertificateAuthority.requireUser(user);
      return new NewCluster(
          new ClusterConfig(Optional.of(name), initial, dataGroups), planned, user);
    } catch (BadCertificateException | ConfigException e) {
      throw CommandFailedException.usage(ofOptions(e.getMessage()));
    }
  }

  /** Replaces the setting names in an error message with the options that the user typed. */
  private static String ofOptions(String refusal) {
    return refusal
        .replace(ClusterConfig.NAME.key() + ":", "--name:")
        .replace(ClusterConfig.INITIAL_NODES.key() + ":", "--nodes:")
        .replace(ClusterConfig.DATA_GROUPS.key() + ":", "--groups:");
  }

  /** Writes all files, and returns the instructions for the operator. */
  List<String> write(ClusterFiles files, int days, boolean force) {
    if (days < 1 || days > AUTHORITY_DAYS) {
      throw CommandFailedException.usage(
          "--days: '" + days + "' is out of range; allowed: 1.." + AUTHORITY_DAYS);
    }
    if (!force) {
      NewFiles.requireAbsent(files.authority());
      nodes.forEach(own -> NewFiles.requireAbsent(files.node(own.node().name())));
      NewFiles.requireAbsent(files.client());
    }
    NewFiles.requireDirectory(files.directory());
    CertificateAuthority authority =
        CertificateAuthority.create(config.name().orElseThrow(), Validity.ofDays(AUTHORITY_DAYS));
    String trusted = PemFile.text(authority.own().certificate());
    NewFiles written = new NewFiles();
    written.add(
        files.authority().resolve(ClusterFiles.AUTHORITY_KEY),
        files.authority().resolve(ClusterFiles.AUTHORITY),
        authority.own());
    written.add(files.authority().resolve("README"), README);
    Validity validity = Validity.ofDays(days);
    nodes.forEach(own -> AddedNode.add(written, files, own, config, authority, validity));
    IssuedCertificate client = authority.client(user, validity);
    written.add(
        files.client().resolve(ClusterFiles.CLIENT_KEY),
        files.client().resolve(ClusterFiles.CLIENT),
        client);
    written.add(files.client().resolve(ClusterFiles.AUTHORITY), trusted);
    written.add(files.client().resolve(ClusterFiles.CLIENT_CONFIGURATION), clientFile());
    written.write();
    return said(files, client);
  }

  private String clientFile() {
    String endpoints =
        nodes.stream()
            .map(own -> "https://" + own.node().http().host() + ":" + own.httpsPort())
            .collect(Collectors.joining(","));
    return """
    # Defaults for the raftwood command. Relative paths start at this file.
    endpoints: %s
    ca: %s
    cert: %s
    key: %s
    """
        .formatted(endpoints, ClusterFiles.AUTHORITY, ClusterFiles.CLIENT, ClusterFiles.CLIENT_KEY);
  }

  private List<String> said(ClusterFiles files, IssuedCertificate client) {
    List<String> lines = new ArrayList<>();
    lines.add(files.authority() + ": the CA's private key. Keep it safe, and off the nodes.");
    for (PlannedNode own : nodes) {
      lines.add(
          files.node(own.node().name())
              + ": copy it to "
              + own.node().http().host()
              + " only; it holds the node's private key");
    }
    lines.add(files.client() + ": for clients that connect as user " + user);
    lines.add(
        "The certificates expire on "
            + CertificateTable.day(client.certificate().getNotAfter().toInstant())
            + ". Start each node in its directory: raftwood server --config raftwood.yaml");
    InitialNode first = nodes.get(0).node();
    lines.add("Then create the user, on the machine of " + first.name() + ":");
    lines.add("  raftwood user add " + user + " -e " + NodeFile.onItsMachine(first));
    return lines;
  }
}
