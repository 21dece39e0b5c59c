import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisException;
import io.lettuce.core.ScanArgs;
import io.lettuce.core.ScanIterator;
import io.lettuce.core.ScoredValue;
import io.lettuce.core.ScriptOutputType;
import io.lettuce.core.SetArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.springframework.dao.DataAccessException;
import org.springframework.data.redis.cache.RedisCacheConfiguration;
import org.springframework.data.redis.cache.RedisCacheManager;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.RedisCallback;
import org.springframework.data.redis.core.RedisOperations;
import org.springframework.data.redis.core.ScanOptions;
import org.springframework.data.redis.core.SessionCallback;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.data.redis.core.script.RedisScript;

/**
 * Lettuce and Spring Data Redis, at a node that stays and by Sentinel. RedisClientPrograms says how
 * this is called.
 */
public final class LettuceAndSpring {
  private static final String HOST = "127.0.0.1";
  private static final Duration TTL = Duration.ofMinutes(10);
  private static final String RELEASE =
      "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";

  public static void main(String[] ports) throws Exception {
    var sentinels = new RedisSentinelConfiguration().master("mymaster");
    for (String port : ports) {
      sentinels.sentinel(HOST, Integer.parseInt(port));
    }
    String all = HOST + ":" + String.join("," + HOST + ":", ports);
    var lettuce =
        List.of(
            RedisClient.create("redis-sentinel://" + all + "#mymaster").connect(),
            RedisClient.create("redis://" + HOST + ":" + ports[1]).connect());
    var spring =
        List.of(
            template(new LettuceConnectionFactory(sentinels)),
            template(new LettuceConnectionFactory(HOST, Integer.parseInt(ports[1]))));
    RedisCallback<Object> port = connection -> connection.serverCommands().info().get("tcp_port");
    for (int i = 0; i < 2; i++) {
      use(lettuce.get(i), "lettuce:before:" + i);
      use(spring.get(i), "spring:before:" + i);
      same(lettuce.get(i).sync().info().contains("tcp_port:" + ports[i]), true);
      same(spring.get(i).execute(port), ports[i]);
    }
    System.out.println("ready");
    System.in.read();
    for (int i = 0; i < 2; i++) {
      var commands = lettuce.get(i).sync();
      var values = spring.get(i).opsForValue();
      await(() -> commands.set("lettuce:led", "yes") != null);
      await(() -> values.setIfAbsent("spring:led", "yes") != null);
      same(commands.get("lettuce:before:" + i + "cache"), "v");
      same(values.get("spring:before:" + i + "cache"), "v");
      use(lettuce.get(i), "lettuce:after:" + i);
      use(spring.get(i), "spring:after:" + i);
    }
    System.exit(0);
  }

  private static StringRedisTemplate template(LettuceConnectionFactory factory) {
    factory.start();
    return new StringRedisTemplate(factory);
  }

  private static void use(StatefulRedisConnection<String, String> connection, String p)
      throws Exception {
    var client = connection.sync();
    client.set(p + "cache", "v", SetArgs.Builder.ex(TTL));
    same(client.ttl(p + "cache") > 0, true);
    client.hset(p + "session", Map.of("user", "ann"));
    same(client.hgetall(p + "session"), Map.of("user", "ann"));
    client.watch(p + "rate");
    client.multi();
    client.incr(p + "rate");
    client.expire(p + "rate", TTL);
    same(client.exec().stream().toList(), List.of(1L, true));
    client.zadd(p + "board", 2, "bob");
    client.zincrby(p + "board", 2.5, "ann");
    same(client.zrevrangeWithScores(p + "board", 0, 0), List.of(ScoredValue.just(2.5, "ann")));
    same(client.set(p + "lock", "mine", SetArgs.Builder.nx().px(TTL)), "OK");
    same(client.set(p + "lock", "other", SetArgs.Builder.nx().px(TTL)), null);
    same(client.eval(RELEASE, ScriptOutputType.INTEGER, new String[] {p + "lock"}, "mine"), 1L);
    for (int i = 0; i < 20; i++) {
      connection.async().set(p + "item:" + i, "v" + i);
    }
    same(connection.async().get(p + "item:19").get(), "v19");
    same(ScanIterator.scan(client, ScanArgs.Builder.matches(p + "item:*")).stream().count(), 20L);
  }

  private static void use(StringRedisTemplate template, String p) {
    var values = template.opsForValue();
    values.set(p + "cache", "v", TTL);
    same(template.getExpire(p + "cache") > 0, true);
    template.opsForHash().putAll(p + "session", Map.of("user", "ann"));
    same(template.opsForHash().entries(p + "session"), Map.of("user", "ann"));
    same(
        template.execute(
            new SessionCallback<Object>() {
              @Override
              public <K, V> Object execute(RedisOperations<K, V> bound) {
                template.watch(p + "rate");
                template.multi();
                values.increment(p + "rate");
                template.expire(p + "rate", TTL);
                return template.exec();
              }
            }),
        List.of(1L, true));
    template.opsForZSet().add(p + "board", "bob", 2);
    same(template.opsForZSet().incrementScore(p + "board", "ann", 2.5), 2.5);
    same(template.opsForZSet().reverseRange(p + "board", 0, 0), Set.of("ann"));
    same(values.setIfAbsent(p + "lock", "mine", TTL), true);
    same(values.setIfAbsent(p + "lock", "other", TTL), false);
    same(template.execute(RedisScript.of(RELEASE, Long.class), List.of(p + "lock"), "mine"), 1L);
    RedisCallback<Object> pipeline =
        connection -> {
          byte[] key = template.getStringSerializer().serialize(p + "item:1");
          connection.stringCommands().incr(key);
          return connection.stringCommands().get(key);
        };
    same(template.executePipelined(pipeline), List.of(1L, "1"));
    try (var keys = template.scan(ScanOptions.scanOptions().match(p + "item:*").build())) {
      same(keys.stream().toList(), List.of(p + "item:1"));
    }
    useCache(template, p + "pages");
  }

  /** Spring does not wait for put, evict and clear. */
  private static void useCache(StringRedisTemplate template, String name) {
    var cache =
        RedisCacheManager.builder(template.getRequiredConnectionFactory())
            .cacheDefaults(RedisCacheConfiguration.defaultCacheConfig().entryTtl(TTL))
            .build()
            .getCache(name);
    same(cache.get("a", () -> "loaded"), "loaded");
    cache.put("b", "put");
    await(() -> cache.get("a") != null && cache.get("b") != null);
    same(cache.get("a", () -> "again"), "loaded");
    same(cache.putIfAbsent("b", "other").get(), "put");
    same(template.getExpire(name + "::b") > 0, true);
    cache.evict("a");
    await(() -> cache.get("a") == null);
    cache.clear();
    await(() -> cache.get("b") == null);
  }

  private static void await(BooleanSupplier condition) {
    while (true) {
      try {
        if (condition.getAsBoolean()) {
          return;
        }
      } catch (RedisException | DataAccessException e) {
        System.out.println(e);
      }
      LockSupport.parkNanos(100_000_000);
    }
  }

  private static void same(Object found, Object expected) {
    if (!Objects.equals(found, expected)) {
      throw new AssertionError(found + " instead of " + expected);
    }
  }
}
