package io.raftwood.it.soak;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.exceptions.JedisException;

/** Keys of Jedis' client for Redis Cluster, which has to find the master anew after each fault. */
final class SoakClusterKeys extends SoakRegisters {
  static final String USER = "sharded";

  private static final int TIMEOUT_MILLIS = 15_000;

  private final RedisClusterClient client;

  private SoakClusterKeys(RedisClusterClient client, int keys, long seed) {
    super(keys, 1, seed);
    this.client = client;
  }

  @SuppressWarnings("deprecation") // SslOptions takes no SSLContext
  static SoakClusterKeys connect(SoakCluster cluster, int keys, long seed) throws IOException {
    Set<HostAndPort> nodes =
        cluster.clusterPorts.stream()
            .map(port -> new HostAndPort(SoakCluster.HOST, port))
            .collect(Collectors.toSet());
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .timeoutMillis(TIMEOUT_MILLIS)
            .user(USER)
            .password(SoakCluster.FIRST_PASSWORD)
            .ssl(true)
            .sslSocketFactory(cluster.tls.getSocketFactory())
            .build();
    RedisClusterClient client =
        call(() ->
            RedisClusterClient.builder()
                .nodes(nodes)
                .topologyRefreshPeriod(Duration.ofSeconds(5))
                .clientConfig(config)
                .build());
    return new SoakClusterKeys(client, keys, seed);
  }

  @Override
  List<String> read(int first, int count) throws IOException {
    return call(() ->
        IntStream.range(first, first + count)
            .mapToObj(key -> Objects.requireNonNullElse(client.get("cart:" + key), ""))
            .toList());
  }

  @Override
  void write(List<Write> batch, List<String> old) throws IOException {
    for (Write write : batch) {
      String key = "cart:" + write.key();
      call(() -> write.value().isEmpty() ? client.del(key) : client.set(key, write.value()));
    }
  }

  /** An error reply is a finding, unless a fault explains it. */
  private static <T> T call(Supplier<T> command) throws IOException {
    try {
      return command.get();
    } catch (JedisException e) {
      if (e instanceof JedisDataException && !SoakClient.isTransient("-" + e.getMessage())) {
        throw e;
      }
      throw new IOException(e.getMessage(), e);
    }
  }

  @Override
  public void close() {
    client.close();
  }
}
