package io.raftwood.server.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The complete configuration of one node. */
public record ServerConfig(
    NodeConfig node,
    HttpConfig http,
    HttpsConfig https,
    RedisConfig redis,
    TlsConfig tls,
    RaftConfig raft,
    StorageConfig storage,
    DiskConfig disk,
    ClusterConfig cluster,
    CacheConfig cache,
    WatchConfig watch,
    HustdbConfig hustdb,
    AuthConfig auth,
    DtConfig dt,
    LogConfig log) {
  /** Checks the rules that span sections: listening addresses, ports and membership. */
  public ServerConfig {
    if (!node.insecure()) {
      if (!auth.enabled()) {
        requireLoopback(
            HttpConfig.HOST,
            http.host(),
            "without auth.enabled anyone who reaches the port may read and change everything");
      }
      if (tls.betweenNodes() != BetweenNodes.REQUIRE) {
        requireLoopback(
            RaftConfig.HOST,
            raft.host(),
            "without TLS between nodes anyone who reaches the port may change everything");
      }
    }
    if (https.port() > 0) {
      requirePortOfItsOwn(http, https, tls);
    }
    requirePortsOfRedis(redis, tls, http, https, raft);
    if (https.clientCertificates() && !auth.enabled()) {
      throw new ConfigException(
          "https.client-certificates: 'true' needs auth.enabled: otherwise no certificate is"
              + " requested");
    }
    if (!cluster.initialNodes().isEmpty()) {
      requireMember(node.name(), raft.endpoint(), cluster.initialNodes());
    }
  }

  static ServerConfig of(SettingValues values) {
    return new ServerConfig(
        new NodeConfig(values),
        new HttpConfig(values),
        new HttpsConfig(values),
        new RedisConfig(values),
        new TlsConfig(values),
        new RaftConfig(values),
        new StorageConfig(values),
        new DiskConfig(values),
        new ClusterConfig(values),
        new CacheConfig(values),
        new WatchConfig(values),
        new HustdbConfig(values),
        new AuthConfig(values),
        new DtConfig(values),
        new LogConfig(values));
  }

  /**
   * The cluster's initial nodes: the configured ones, or this node alone under its listening
   * addresses.
   */
  public List<InitialNode> initialNodes() {
    if (!cluster.initialNodes().isEmpty()) {
      return cluster.initialNodes();
    }
    Endpoint httpEndpoint = new Endpoint(http.host(), http.port());
    return List.of(new InitialNode(node.name(), httpEndpoint, raft.endpoint()));
  }

  public HistoryConfig history() {
    return new HistoryConfig(node.values());
  }

  /** Whether {@code insecure} is set although all ports are allowed without it. */
  public boolean needlesslyInsecure() {
    if (!node.insecure()) {
      return false;
    }
    try {
      ServerConfig unused = of(node.values().with(NodeConfig.INSECURE, false));
      return true;
    } catch (ConfigException e) {
      return false;
    }
  }

  private static void requireLoopback(Setting<String> setting, String host, String why) {
    if (!Endpoint.isLoopback(host)) {
      throw new ConfigException(
          setting.key()
              + ": '"
              + host
              + "' is beyond loopback, and "
              + why
              + "; allowed: 127.x.y.z or"
              + " localhost, or any with insecure: true (--insecure)");
    }
  }

  private static void requirePortOfItsOwn(HttpConfig http, HttpsConfig https, TlsConfig tls) {
    if (!tls.certified()) {
      throw new ConfigException(
          "https.port: '"
              + https.port()
              + "' needs certificates: tls.ca, tls.certificate and tls.key");
    }
    if (https.port() == http.port()) {
      throw new ConfigException("https.port: '" + https.port() + "' is already used by http.port");
    }
  }

  private static void requirePortsOfRedis(
      RedisConfig redis, TlsConfig tls, HttpConfig http, HttpsConfig https, RaftConfig raft) {
    for (Setting<Integer> port : List.of(RedisConfig.TLS_PORT, RedisConfig.CLUSTER_TLS_PORT)) {
      requireFor(redis, port, tls.certified(), "certificates: tls.ca, tls.certificate and tls.key");
    }
    Map<Integer, String> taken = new HashMap<>();
    taken.put(https.port(), HttpsConfig.PORT.key());
    taken.put(http.port(), HttpConfig.PORT.key());
    taken.put(raft.port(), RaftConfig.PORT.key());
    for (Setting<Integer> port : RedisConfig.PORTS) {
      requireFree(port, redis.bound(port), taken);
      taken.put(redis.bound(port), port.key());
    }
    requireFor(redis, RedisConfig.SENTINEL_PORT, redis.port() > 0, "redis.port, which it names");
    requireFor(
        redis,
        RedisConfig.SENTINEL_PORT,
        http.plainHost().equals(http.host()),
        "http.plain: true; or use redis.sentinel-tls-port");
    requireFor(
        redis,
        RedisConfig.SENTINEL_TLS_PORT,
        redis.tlsPort() > 0,
        "redis.tls-port, which it names");
    requireFor(
        redis,
        RedisConfig.CLUSTER_PORT,
        http.plainHost().equals(http.host()),
        "http.plain: true; or use redis.cluster-tls-port");
  }

  private static void requireFor(
      RedisConfig redis, Setting<Integer> port, boolean given, String what) {
    if (redis.bound(port) > 0 && !given) {
      throw new ConfigException(port.key() + ": '" + redis.bound(port) + "' needs " + what);
    }
  }

  private static void requireFree(Setting<Integer> setting, int port, Map<Integer, String> taken) {
    if (port > 0 && taken.containsKey(port)) {
      throw new ConfigException(
          setting.key() + ": '" + port + "' is already used by " + taken.get(port));
    }
  }

  private static void requireMember(String name, Endpoint raft, List<InitialNode> nodes) {
    InitialNode own =
        nodes.stream()
            .filter(node -> node.name().equals(name))
            .findFirst()
            .orElseThrow(() ->
                new ConfigException(
                    "node.name: '"
                        + name
                        + "' is not in cluster.initial-nodes; allowed: "
                        + String.join(", ", nodes.stream().map(InitialNode::name).toList())));
    if (!own.raft().equals(raft)) {
      throw new ConfigException(
          "raft.host and raft.port: '"
              + raft
              + "' is not this node's raft address in cluster.initial-nodes; allowed: "
              + own.raft());
    }
  }
}
