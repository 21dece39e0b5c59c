package io.raftwood.cli.cluster;

import io.raftwood.server.config.ClusterConfig;
import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.InitialNode;
import java.util.stream.Collectors;

/** Writes {@code raftwood.yaml} of one node. */
final class NodeFile {
  private NodeFile() {}

  /** The configuration of {@code own} in {@code cluster}. */
  static String text(PlannedNode own, ClusterConfig cluster) {
    InitialNode node = own.node();
    return """
    # One node of a cluster. Every setting: raftwood config docs
    # Relative paths start at this file. For a service, set data-dir to /var/lib/raftwood/data.
    node:
      name: "%s"
      data-dir: "data/%s"
    http:
      host: "%s"
      port: %d
      # Without TLS only this machine is served.
      plain: false
    https:
      port: %d
      # A certificate of "raftwood cluster" identifies its user.
      client-certificates: true
    redis:
      # For Redis clients, over TLS; 0 = none.
      tls-port: %d
    tls:
      ca: %s
      certificate: %s
      key: %s
    raft:
      host: "%s"
      port: %d
    cluster:
      name: "%s"
      data-groups: %d
      # Equal and in the same order on all nodes of a new cluster.
      initial-nodes:
    %s
    auth:
      # The first user, on this machine and as the node's user: raftwood user add NAME -e %s
      enabled: true
    """
        .formatted(
            node.name(),
            node.name(),
            node.http().host(),
            node.http().port(),
            own.httpsPort(),
            own.redisPort(),
            ClusterFiles.AUTHORITY,
            ClusterFiles.NODE,
            ClusterFiles.NODE_KEY,
            node.raft().host(),
            node.raft().port(),
            cluster.name().orElse(""),
            cluster.dataGroups(),
            cluster.initialNodes().stream().map(NodeFile::line).collect(Collectors.joining("\n")),
            onItsMachine(node));
  }

  /** The node's plain HTTP endpoint on its own machine. */
  static Endpoint onItsMachine(InitialNode node) {
    Endpoint http = node.http();
    return Endpoint.isLoopback(http.host()) ? http : new Endpoint("127.0.0.1", http.port());
  }

  private static String line(InitialNode node) {
    return "    - {name: \"%s\", http: \"%s\", raft: \"%s\"}"
        .formatted(node.name(), node.http(), node.raft());
  }
}
