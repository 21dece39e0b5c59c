import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongConsumer;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.RedisSentinelClient;

/** Jedis. WritingClients says how this is called. */
public final class JedisWriter {
  public static void main(String[] names) {
    var config =
        DefaultJedisClientConfig.builder().socketTimeoutMillis(5000).user("app").password("secret");
    if (names[0].endsWith("-cluster")) {
      var client =
          RedisClusterClient.builder()
              .nodes(nodes("CLUSTER"))
              .topologyRefreshPeriod(Duration.ofSeconds(5))
              .clientConfig(config.build())
              .build();
      write(names[0], begun -> client.sadd(names[0], "" + begun));
    } else {
      var client =
          RedisSentinelClient.builder()
              .masterName("mymaster")
              .sentinels(nodes("SENTINELS"))
              .clientConfig(config.build())
              .build();
      write(names[0], begun -> client.incr(names[0]));
    }
  }

  private static Set<HostAndPort> nodes(String variable) {
    var nodes = new LinkedHashSet<HostAndPort>();
    for (String port : System.getenv(variable).split(",")) {
      nodes.add(new HostAndPort("127.0.0.1", Integer.parseInt(port)));
    }
    return nodes;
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
