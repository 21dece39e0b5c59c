import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import java.util.stream.Stream;
import org.redisson.Redisson;
import org.redisson.config.Config;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;

/** Lettuce, Spring Data Redis and Redisson. WritingClients says how this is called. */
public final class NettyWriters {
  private static final List<String> NODES = nodes("SENTINELS");
  private static final List<String> CLUSTER = nodes("CLUSTER");

  private static List<String> nodes(String variable) {
    return Stream.of(System.getenv(variable).split(",")).map(port -> "127.0.0.1:" + port).toList();
  }

  public static void main(String[] names) {
    for (String name : names) {
      LongConsumer write =
          switch (name) {
            case "Lettuce" -> lettuce(name);
            case "Spring" -> spring(name);
            case "Redisson" -> redisson(name);
            case "Lettuce-cluster" -> lettuceCluster(name);
            case "Redisson-cluster" -> redissonCluster(name);
            default -> throw new IllegalArgumentException(name);
          };
      new Thread(() -> write(name, write)).start();
    }
  }

  private static LongConsumer lettuce(String key) {
    var uri =
        RedisURI.create(
            "redis-sentinel://app:secret@" + String.join(",", NODES) + "?timeout=5s#mymaster");
    uri.getSentinels().forEach(node -> node.setTimeout(Duration.ofSeconds(1)));
    var connection = MasterReplica.connect(RedisClient.create(), StringCodec.UTF8, uri);
    return begun -> connection.sync().incr(key);
  }

  private static LongConsumer spring(String key) {
    var sentinels = new RedisSentinelConfiguration("mymaster", new LinkedHashSet<>(NODES));
    sentinels.setUsername("app");
    sentinels.setPassword("secret");
    var client =
        LettuceClientConfiguration.builder()
            .readFrom(ReadFrom.UPSTREAM)
            .commandTimeout(Duration.ofSeconds(5));
    var factory = new LettuceConnectionFactory(sentinels, client.build());
    factory.start();
    var values = new StringRedisTemplate(factory).opsForValue();
    return begun -> values.increment(key);
  }

  private static LongConsumer redisson(String key) {
    var config = new Config().setUsername("app").setPassword("secret");
    config
        .useSentinelServers()
        .setMasterName("mymaster")
        .addSentinelAddress(NODES.stream().map(node -> "redis://" + node).toArray(String[]::new))
        .setConnectTimeout(2000)
        .setTimeout(5000);
    var counter = Redisson.create(config).getAtomicLong(key);
    // By default it reads from the replicas.
    return begun -> {
      if (counter.incrementAndGet() > counter.get()) {
        throw new AssertionError("a stale read");
      }
    };
  }

  private static LongConsumer lettuceCluster(String key) {
    var uris =
        CLUSTER.stream()
            .map(node -> RedisURI.create("redis://app:secret@" + node + "?timeout=5s"))
            .toList();
    var client = RedisClusterClient.create(uris);
    var refresh =
        ClusterTopologyRefreshOptions.builder().enablePeriodicRefresh(Duration.ofSeconds(5));
    client.setOptions(
        ClusterClientOptions.builder().topologyRefreshOptions(refresh.build()).build());
    var connection = client.connect();
    return begun -> connection.sync().sadd(key, "" + begun);
  }

  private static LongConsumer redissonCluster(String key) {
    var config = new Config().setUsername("app").setPassword("secret");
    config
        .useClusterServers()
        .addNodeAddress(CLUSTER.stream().map(node -> "redis://" + node).toArray(String[]::new))
        .setConnectTimeout(2000)
        .setTimeout(5000);
    var set = Redisson.create(config).getSet(key, org.redisson.client.codec.StringCodec.INSTANCE);
    return begun -> set.add("" + begun);
  }

  private static void write(String name, LongConsumer write) {
    while (true) {
      long begun = System.currentTimeMillis();
      String outcome = "ok";
      try {
        write.accept(begun);
      } catch (RuntimeException e) {
        outcome = e.toString();
      }
      System.out.println(name + " " + begun + " " + System.currentTimeMillis() + " " + outcome);
      LockSupport.parkNanos(100_000_000);
    }
  }
}
