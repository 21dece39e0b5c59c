import java.util.LinkedHashSet;
import java.util.concurrent.locks.LockSupport;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/** Jedis. WritingClients says how this is called. */
public final class JedisWriter {
  public static void main(String[] names) {
    var nodes = new LinkedHashSet<HostAndPort>();
    for (String port : System.getenv("SENTINELS").split(",")) {
      nodes.add(new HostAndPort("127.0.0.1", Integer.parseInt(port)));
    }
    var config =
        DefaultJedisClientConfig.builder().socketTimeoutMillis(5000).user("app").password("secret");
    var client =
        RedisSentinelClient.builder()
            .masterName("mymaster")
            .sentinels(nodes)
            .clientConfig(config.build())
            .build();
    write(names[0], () -> client.incr(names[0]));
  }

  private static void write(String name, Runnable increment) {
    while (true) {
      long begun = System.currentTimeMillis();
      String outcome = "ok";
      try {
        increment.run();
      } catch (RuntimeException e) {
        outcome = e.toString();
      }
      System.out.println(name + " " + begun + " " + System.currentTimeMillis() + " " + outcome);
      LockSupport.parkNanos(100_000_000);
    }
  }
}
