package io.raftwood.server;

import io.raftwood.admin.HealthCheck;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.FormationPlan;
import io.raftwood.membership.join.IdentityStore;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.NodeAddress;
import io.raftwood.peer.tls.PeerNames;
import io.raftwood.peer.tls.PeerTls;
import io.raftwood.peer.tls.TlsMigrationStage;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.tls.TlsIdentity;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * TLS between nodes. Peers are identified by the cluster map, or by the configuration while this
 * node has no map.
 */
public final class NodeTls implements PeerNames {
  private static final Logger LOG = LoggerFactory.getLogger(NodeTls.class);

  private static final String LEFTOVER = "insecure: true is set but no longer needed: remove it";

  private final FormationPlan plan;
  private final ClusterDirectory cluster;
  private final IdentityStore data;

  private NodeTls(FormationPlan plan, ClusterDirectory cluster, IdentityStore data) {
    this.data = data;
    this.plan = plan;
    this.cluster = cluster;
  }

  /** The TLS setup that {@code config} asks for; empty if this node uses plain connections only. */
  public static Optional<PeerTls> of(
      ServerConfig config,
      Optional<TlsIdentity> identity,
      ClusterDirectory cluster,
      IdentityStore data) {
    TlsMigrationStage pass = TlsMigrationStage.valueOf(config.tls().betweenNodes().name());
    if (pass == TlsMigrationStage.OFF) {
      return Optional.empty();
    }
    return identity.map(own ->
        new PeerTls(
            pass,
            own,
            config.node().name(),
            new NodeTls(ConfigTranslation.plan(config), cluster, data)));
  }

  /** The TLS line of {@code /readyz?verbose}; none on a node without certificates. */
  static List<HealthCheck> checks(ServerConfig config) {
    if (!config.tls().certified()) {
      return List.of();
    }
    String pass =
        switch (config.tls().betweenNodes()) {
          case ACCEPT -> "accept: accepts plain connections and TLS, opens plain ones";
          case DIAL -> "dial: accepts plain connections and TLS, opens TLS";
          case REQUIRE -> "require: TLS only";
          default -> "off: plain connections only";
        };
    String leftover = config.needlesslyInsecure() ? "; warning: " + LEFTOVER : "";
    return List.of(new HealthCheck("tls-between-nodes", true, pass + leftover));
  }

  /** Logs what should be changed in {@code config}. */
  static void warn(ServerConfig config) {
    if (config.tls().certified() && config.needlesslyInsecure()) {
      LOG.warn(LEFTOVER);
    }
  }

  @Override
  public Optional<NodeAddress> address(String name) {
    return cluster.map().isPresent()
        ? cluster.node(name).map(NodeRecord::raft)
        : plan.node(name).map(FormationPlan.Node::raft);
  }

  @Override
  public long certificatesFrom(String name) {
    return cluster.node(name).map(NodeRecord::certificatesFrom).orElse(0L);
  }

  @Override
  public Optional<String> name(NodeAddress address) {
    Optional<ClusterMap> map = cluster.map();
    return map.isPresent()
        ? map.get().nodes().stream()
            .filter(node -> node.raft().equals(address))
            .map(NodeRecord::name)
            .findFirst()
        : plan.nodes().stream()
            .filter(node -> node.raft().equals(address))
            .map(FormationPlan.Node::name)
            .findFirst();
  }

  @Override
  public long epoch() {
    return cluster.epoch();
  }

  @Override
  public List<String> predecessors() {
    return data.predecessors();
  }
}
