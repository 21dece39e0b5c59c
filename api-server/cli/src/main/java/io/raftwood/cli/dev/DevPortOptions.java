package io.raftwood.cli.dev;

import io.raftwood.server.config.Endpoint;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.Setting;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code dev} that choose the ports for Redis clients. */
final class DevPortOptions {
  @Option(
      names = "--redis-port",
      paramLabel = "P",
      description =
          "Redis port of the first node; the others follow (default: 6379; 0 = none). A node"
              + " whose port is in use runs without one.")
  private Optional<Integer> redisPort = Optional.empty();

  @Option(
      names = "--sentinel-port",
      paramLabel = "P",
      description =
          "Sentinel port of the first node; the others follow (default: 26379; 0 = none). A node"
              + " whose port is in use runs without one.")
  private Optional<Integer> sentinelPort = Optional.empty();

  @Option(
      names = "--cluster-port",
      paramLabel = "P",
      description =
          "Port of the first node for clients of Redis Cluster; the others follow (default: 0 ="
              + " none). A node whose port is in use runs without one.")
  private Optional<Integer> clusterPort = Optional.empty();

  /** The ports of the first node. */
  record First(int redis, int sentinel, int ofCluster) {
    /** Each kind of port, by node name. */
    Map<Setting<Integer>, Map<String, Integer>> choose(
        DevCluster cluster, Predicate<Endpoint> claim, PrintWriter err) {
      Map<String, Integer> plain = DevRedisPorts.REDIS.choose(cluster, redis, claim, err);
      Map<String, Integer> sentinels = DevRedisPorts.besides(plain, cluster, sentinel, claim, err);
      List<Integer> taken =
          Stream.of(plain, sentinels).flatMap(ports -> ports.values().stream()).toList();
      return Map.of(
          RedisConfig.PORT,
          plain,
          RedisConfig.SENTINEL_PORT,
          sentinels,
          RedisConfig.CLUSTER_PORT,
          DevRedisPorts.CLUSTER.choose(cluster, ofCluster, name -> true, taken, claim, err));
    }
  }

  /** Checks the options, and fills their gaps from the {@code old} cluster. */
  First first(Optional<DevCluster> old) {
    return new First(
        DevRedisPorts.REDIS.first(redisPort, old),
        DevRedisPorts.SENTINEL.first(sentinelPort, old),
        DevRedisPorts.CLUSTER.first(clusterPort, old));
  }
}
