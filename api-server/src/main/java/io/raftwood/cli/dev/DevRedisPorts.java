package io.raftwood.cli.dev;

import io.raftwood.server.config.ConfigLoader;
import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.LoadedConfig;
import io.raftwood.server.config.RedisConfig;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The assignment of Redis ports to the nodes of a development cluster. */
final class DevRedisPorts {
  /** The default port of Redis. */
  private static final int USUAL = 6379;

  private DevRedisPorts() {}

  /** The first node's port: the requested one, else that of the last start, else the default. */
  static int first(Optional<Integer> asked, Optional<DevCluster> old) {
    asked.ifPresent(RedisConfig.PORT::require);
    return asked.or(() -> old.flatMap(DevRedisPorts::last)).orElse(USUAL);
  }

  /** Reads the last start's base port. A file omits a port that was in use, and has 0 for none. */
  private static Optional<Integer> last(DevCluster cluster) {
    List<DevNode> nodes = cluster.nodes();
    for (int i = 0; i < nodes.size(); i++) {
      LoadedConfig file =
          ConfigLoader.load(Optional.of(nodes.get(i).configFile()), Map.of(), List.of());
      int port = file.config().redis().port();
      if (port > i) {
        return Optional.of(port - i);
      }
      if (file.settings().stream()
          .anyMatch(one -> one.setting().equals(RedisConfig.PORT) && !one.isDefault())) {
        return Optional.of(0);
      }
    }
    return Optional.empty();
  }

  /** Assigns ports from {@code first} on (0 = none); reports those in use to {@code err}. */
  static Map<String, Integer> choose(DevCluster cluster, int first, PrintWriter err) {
    Map<String, Integer> chosen = new LinkedHashMap<>();
    if (first == 0) {
      cluster.nodes().forEach(node -> chosen.put(node.name(), 0));
      return chosen;
    }
    int port = first;
    for (DevNode node : cluster.nodes()) {
      if (isUsable(cluster, node, port)) {
        chosen.put(node.name(), port);
      } else {
        err.println(
            node.name()
                + " has no port for Redis clients: "
                + port
                + " is taken; see --redis-port");
      }
      port++;
    }
    return chosen;
  }

  private static boolean isUsable(DevCluster cluster, DevNode node, int port) {
    boolean ofCluster =
        cluster.nodes().stream()
            .anyMatch(
                other -> other.node().http().port() == port || other.node().raft().port() == port);
    return !ofCluster
        && port <= 65_535
        && DevProcesses.isFree(new Endpoint(node.node().http().host(), port));
  }
}
