package io.raftwood.cli.cluster;

import io.raftwood.server.config.ClusterConfig;
import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.InitialNode;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.tls.CertificateAuthority;
import io.raftwood.tls.PemFile;
import io.raftwood.tls.Validity;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The generator of one node's directory: its certificate and configuration. */
final class AddedNode {
  private final ClusterFiles files;
  private final Optional<Path> elsewhere;

  /** The CA is in {@code files}, unless {@code elsewhere} names its directory. */
  AddedNode(ClusterFiles files, Optional<Path> elsewhere) {
    this.files = files;
    this.elsewhere = elsewhere;
  }

  /** Writes the directory for {@code text} ({@code NAME=HOST}); returns how to add the node. */
  List<String> write(String text, int days, boolean force, boolean standby) {
    List<ServerConfig> configs = configs();
    ClusterConfig before = newest(configs);
    PlannedNode own =
        PlannedNode.parse(List.of(text), others(before, text), redisPort(configs)).get(0);
    if (!force) {
      NewFiles.requireAbsent(files.node(own.node().name()));
    }
    List<InitialNode> nodes = others(before, text);
    nodes.add(own.node());
    ClusterConfig after = new ClusterConfig(before.name(), nodes, before.dataGroups());
    CertificateAuthority authority = Authority.load(files, elsewhere);
    NewFiles written = new NewFiles();
    Validity validity = Authority.validity(authority, days);
    add(written, files, own, after, authority, afterOld(files.node(own.node().name()), validity));
    written.write();
    return said(own.node(), standby);
  }

  /** Starts after the name's old certificate, which is revoked if another machine gets the name. */
  private static Validity afterOld(Path directory, Validity validity) {
    Path old = directory.resolve(ClusterFiles.NODE);
    return Files.exists(old) ? validity.after(PemFile.leafFirst(old).get(0)) : validity;
  }

  /** Adds the files of the node {@code own} to {@code written}. */
  static void add(
      NewFiles written,
      ClusterFiles files,
      PlannedNode own,
      ClusterConfig cluster,
      CertificateAuthority authority,
      Validity validity) {
    InitialNode node = own.node();
    Path directory = files.node(node.name());
    written.add(
        directory.resolve(ClusterFiles.NODE_KEY),
        directory.resolve(ClusterFiles.NODE),
        authority.node(node.name(), List.of(node.http().host()), validity));
    written.add(
        directory.resolve(ClusterFiles.AUTHORITY), PemFile.text(authority.own().certificate()));
    written.add(directory.resolve(ClusterFiles.CONFIGURATION), NodeFile.text(own, cluster));
  }

  private List<ServerConfig> configs() {
    return files.nodes().stream()
        .map(name -> files.node(name).resolve(ClusterFiles.CONFIGURATION))
        .map(file -> ConfigLoader.load(Optional.of(file), Map.of(), List.of()).config())
        .toList();
  }

  /** The base port of the existing nodes' Redis TLS ports; 0 if they have none. */
  private static int redisPort(List<ServerConfig> configs) {
    return configs.stream()
        .mapToInt(config -> config.redis().tlsPort())
        .filter(port -> port > 0)
        .min()
        .orElse(0);
  }

  /** The cluster configuration of the node that was added last, which lists the most nodes. */
  private static ClusterConfig newest(List<ServerConfig> configs) {
    return configs.stream()
        .map(ServerConfig::cluster)
        .max(Comparator.comparingInt(cluster -> cluster.initialNodes().size()))
        .orElseThrow();
  }

  private static List<InitialNode> others(ClusterConfig cluster, String text) {
    List<InitialNode> others = new ArrayList<>(cluster.initialNodes());
    others.removeIf(node -> text.startsWith(node.name() + "="));
    return others;
  }

  private List<String> said(InitialNode node, boolean standby) {
    Path client = files.client().resolve(ClusterFiles.CLIENT_CONFIGURATION);
    return List.of(
        files.node(node.name())
            + ": copy it to "
            + node.http().host()
            + " only; it holds the node's private key",
        "The other nodes' files are unchanged: first copy its cluster.initial-nodes into them.",
        "Add the node to the cluster:",
        "  raftwood admin nodes add %s%s --http %s --raft %s --client-config %s"
            .formatted(node.name(), standby ? " --standby" : "", node.http(), node.raft(), client),
        "Then start "
            + node.name()
            + (standby ? ", and see its lag:" : ", and move replicas to it:"),
        "  raftwood admin %s --client-config %s"
            .formatted(standby ? "status" : "nodes spread --wait", client));
  }
}
