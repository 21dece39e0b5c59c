package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.it.Await;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import redis.clients.jedis.AbstractPipeline;
import redis.clients.jedis.AbstractTransaction;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisSentinelClient;
import redis.clients.jedis.Response;
import redis.clients.jedis.UnifiedJedis;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.params.ZRangeParams;
import redis.clients.jedis.resps.Tuple;

/** Jedis at a node that stays, and by Sentinel at the leader. */
final class JedisClients implements AutoCloseable {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String RELEASE =
      "if redis.call('get', KEYS[1]) == ARGV[1] then return redis.call('del', KEYS[1]) end return 0";

  private final List<HostAndPort> nodes;
  private final UnifiedJedis direct;
  private final UnifiedJedis bySentinel;
  private int rounds;

  /** Connects; the first of the three {@code ports} is the leader's. */
  JedisClients(List<Integer> ports) {
    nodes = ports.stream().map(port -> new HostAndPort("127.0.0.1", port)).toList();
    direct = RedisClient.create(nodes.get(1));
    bySentinel =
        RedisSentinelClient.builder()
            .masterName("mymaster")
            .sentinels(new LinkedHashSet<>(List.of(nodes.get(1), nodes.get(2), nodes.get(0))))
            .sentinelClientConfig(
                DefaultJedisClientConfig.builder()
                    .serverDefaultProtocol()
                    .hostAndPortMapper(this::leaderLast)
                    .build())
            .build();
  }

  /** Jedis asks all Sentinels at once and believes the last answer: that has to be the leader's. */
  private HostAndPort leaderLast(HostAndPort node) {
    if (node.equals(nodes.get(0))) {
      nodes.stream().skip(1).forEach(JedisClients::awaitListener);
    }
    return node;
  }

  private static void awaitListener(HostAndPort node) {
    Await.until(
        "Jedis listens at " + node,
        LIMIT,
        () -> RespClient.askOnce(node.getPort(), "CLIENT", "LIST").contains(" flags=P "));
  }

  /** Does with both what applications do. */
  void use() {
    awaitListener(nodes.get(0));
    assertThat(bySentinel.info()).contains("tcp_port:" + nodes.get(0).getPort());
    awaitRounds();
  }

  /** Checks the clients when the leader is dead. */
  void assertSurvived() {
    String written = "jedis:" + rounds + ":cache";
    awaitRounds();
    assertThat(direct.get(written)).isEqualTo("v");
  }

  /** Jedis gives a call 2 s, so an exception begins a new round. A wrong reply fails at once. */
  private void awaitRounds() {
    for (UnifiedJedis client : List.of(direct, bySentinel)) {
      Await.until(
          "Jedis is served",
          LIMIT,
          () -> {
            round(client, "jedis:" + ++rounds + ":");
            return true;
          });
    }
  }

  private static void round(UnifiedJedis client, String p) {
    client.set(p + "cache", "v", SetParams.setParams().ex(600));
    assertThat(client.ttl(p + "cache")).isBetween(1L, 600L);

    client.hset(p + "session", Map.of("user", "ann"));
    assertThat(client.hgetAll(p + "session")).isEqualTo(Map.of("user", "ann"));

    try (AbstractTransaction counting = client.transaction(false)) {
      counting.watch(p + "rate");
      counting.multi();
      counting.incr(p + "rate");
      counting.expire(p + "rate", 600);
      assertThat(counting.exec()).containsExactly(1L, 1L);
    }

    client.zadd(p + "board", Map.of("ann", 2.5, "bob", 2.0));
    assertThat(client.zrangeWithScores(p + "board", new ZRangeParams(0, 0).rev()))
        .containsExactly(new Tuple("ann", 2.5));

    SetParams ifFree = SetParams.setParams().nx().px(600_000);
    assertThat(client.set(p + "lock", "mine", ifFree)).isEqualTo("OK");
    assertThat(client.set(p + "lock", "other", ifFree)).isNull();
    assertThat(client.eval(RELEASE, 1, p + "lock", "mine")).isEqualTo(1L);

    try (AbstractPipeline pipeline = client.pipelined()) {
      for (int i = 0; i < 20; i++) {
        pipeline.set(p + "item:" + i, "v" + i);
      }
      Response<String> last = pipeline.get(p + "item:19");
      pipeline.sync();
      assertThat(last.get()).isEqualTo("v19");
    }
    assertThat(client.scanIteration(100, p + "item:*").collect(new ArrayList<>())).hasSize(20);
  }

  @Override
  public void close() {
    direct.close();
    bySentinel.close();
  }
}
