package io.raftwood.cli.dev;

import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.Setting;
import java.io.PrintWriter;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** The assignment of Redis, Sentinel and cluster ports to the nodes of a development cluster. */
enum DevRedisPorts {
  REDIS(RedisConfig.PORT, 6379, "port for Redis clients", "--redis-port"),
  SENTINEL(RedisConfig.SENTINEL_PORT, 26_379, "Sentinel port", "--sentinel-port"),
  CLUSTER(RedisConfig.CLUSTER_PORT, 0, "cluster port", "--cluster-port");

  @SuppressWarnings("ImmutableEnumChecker") // A setting never changes.
  private final Setting<Integer> setting;

  private final int usual;
  private final String what;
  private final String option;

  DevRedisPorts(Setting<Integer> setting, int usual, String what, String option) {
    this.setting = setting;
    this.usual = usual;
    this.what = what;
    this.option = option;
  }

  /** The first node's port: the requested one, else that of the last start, else the default. */
  int first(Optional<Integer> asked, Optional<DevCluster> old) {
    asked.ifPresent(setting::require);
    return asked.or(() -> old.flatMap(this::last)).orElse(usual);
  }

  /** Reads the last start's base port. A file omits a port that was in use, and has 0 for none. */
  private Optional<Integer> last(DevCluster cluster) {
    List<DevNode> nodes = cluster.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      LoadedConfig file = nodes.get(i).settings();
      int port = file.config().redis().bound(setting);
      if (port > i) {
        return Optional.of(port - i);
      }
      if (file.settings().stream()
          .anyMatch(one -> one.setting().equals(setting) && !one.isDefault())) {
        return Optional.of(0);
      }
    }
    return Optional.empty();
  }

  /** Assigns ports from {@code first} on (0 = none); reports those that {@code claim} refuses. */
  Map<String, Integer> choose(
      DevCluster cluster, int first, Predicate<Endpoint> claim, PrintWriter err) {
    return choose(cluster, first, name -> true, List.of(), claim, err);
  }

  /** Assigns Sentinel ports, to the nodes that have one of the {@code redis} ports. */
  static Map<String, Integer> besides(
      Map<String, Integer> redis,
      DevCluster cluster,
      int first,
      Predicate<Endpoint> claim,
      PrintWriter err) {
    return SENTINEL.choose(
        cluster, first, name -> redis.getOrDefault(name, 0) > 0, redis.values(), claim, err);
  }

  /** Assigns ports that are not {@code taken}, to each node that {@code wants} one. */
  Map<String, Integer> choose(
      DevCluster cluster,
      int first,
      Predicate<String> wants,
      Collection<Integer> taken,
      Predicate<Endpoint> claim,
      PrintWriter err) {
    Map<String, Integer> chosen = new LinkedHashMap<>();
    if (first == 0) {
      cluster.nodes().forEach(node -> chosen.put(node.name(), 0));
      return chosen;
    }
    int port = first;
    for (DevNode node : cluster.nodes()) {
      if (wants.test(node.name())
          && !taken.contains(port)
          && isUsable(cluster, node, port, claim)) {
        chosen.put(node.name(), port);
      } else if (wants.test(node.name())) {
        err.println(node.name() + " has no " + what + ": " + port + " is taken; see " + option);
      }
      port++;
    }
    return chosen;
  }

  private static boolean isUsable(
      DevCluster cluster, DevNode node, int port, Predicate<Endpoint> claim) {
    boolean ofCluster =
        cluster.nodes().stream()
            .anyMatch(
                other -> other.node().http().port() == port || other.node().raft().port() == port);
    return !ofCluster
        && port <= 65_535
        && claim.test(new Endpoint(node.node().http().host(), port));
  }
}
