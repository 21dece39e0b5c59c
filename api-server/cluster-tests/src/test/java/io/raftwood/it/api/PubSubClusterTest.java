package io.raftwood.it.api;

import static io.raftwood.bench.client.RespClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Messages and invalidations across three nodes and two data groups, while the leader stops and
 * starts again.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
@Tag("cluster")
@Tag("long")
class PubSubClusterTest {
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final String EXPIRED = "__keyevent@0__:expired";

  private static final List<String> KEY_OF_EACH_GROUP = List.of("a", "qa");

  private final List<Integer> ports = FreePorts.take(3);
  private final List<Integer> clusterPorts = FreePorts.take(3);

  @TempDir Path directory;

  @Test
  void subscribersOutliveTheLeader() throws Exception {
    ClusterSpec spec = ClusterSpec.threeNodes().withDataGroups(2);
    for (int i = 0; i < ports.size(); i++) {
      spec =
          spec.withEnvironment(
              i,
              Map.of(
                  "RAFTWOOD_REDIS_PORT", ports.get(i).toString(),
                  "RAFTWOOD_REDIS_CLUSTER_PORT", clusterPorts.get(i).toString()));
    }
    try (EmbeddedCluster cluster = EmbeddedCluster.start(spec, directory)) {
      int leader = cluster.awaitLeader("data-0");
      try (RespClient doomed = connect(leader);
          RespClient listener = connect(leader + 1);
          RespClient publisher = connect(leader + 2)) {
        Await.until(
            "it subscribes", LIMIT, () -> doomed.ask("SUBSCRIBE", "news").endsWith(":1\r\n"));
        assertThat(listener.ask("SUBSCRIBE", "news")).endsWith(":1\r\n");
        assertEveryGroupPublishes(publisher, List.of(doomed, listener));
        assertTheClusterPortAddsUp();
        assertWaitConfirms(2, leader + 1);

        assertCachesAreInvalidated(publisher, leader + 1);
        cluster.stop(leader);
        assertThat(doomed.rest()).isEmpty();
        assertNoGap(publisher, listener);
        assertWaitConfirms(1, leader + 1);

        cluster.start(leader);
        Await.until(
            "the old subscriber is forgotten",
            LIMIT,
            () -> publisher.ask("PUBSUB", "NUMSUB", "news").endsWith(":1\r\n"));
        assertExpiryIsTold(publisher, leader);
        assertABlockedSubscriberIsClosed(publisher, leader);
      }
      cluster.awaitEqualReplicas();
    }
  }

  private void assertTheClusterPortAddsUp() {
    Await.until(
        "one node counts the subscribers",
        LIMIT,
        () -> {
          int sum = 0;
          for (int port : clusterPorts) {
            try (RespClient client = new RespClient(port)) {
              String reply = client.ask("PUBSUB", "NUMSUB", "news");
              sum += Integer.parseInt(reply.substring(reply.indexOf(':') + 1).strip());
            }
          }
          return sum == 2;
        });
  }

  private void assertWaitConfirms(int replicas, int node) throws IOException {
    try (RespClient client = new RespClient(clusterPorts.get(node % clusterPorts.size()))) {
      String count = ":" + replicas + "\r\n";
      client.ask("SET", "order", "7");
      Await.until(
          "WAIT and WAITAOF count the copies",
          LIMIT,
          () ->
              client.ask("WAIT", "2", "0").equals(count)
                  && client.ask("WAITAOF", "1", "2", "0").equals("*2\r\n:1\r\n" + count));
    }
  }

  private static void assertEveryGroupPublishes(RespClient publisher, List<RespClient> listeners)
      throws IOException {
    for (String key : KEY_OF_EACH_GROUP) {
      String script = "return redis.call('publish', 'news', KEYS[1])";
      assertThat(publisher.ask("EVAL", script, "1", key)).isEqualTo(":2\r\n");
      for (RespClient listener : listeners) {
        assertThat(listener.reply()).isEqualTo(request("message", "news", key));
      }
    }
    assertThat(publisher.ask("SINTER", KEY_OF_EACH_GROUP.get(0), KEY_OF_EACH_GROUP.get(1)))
        .startsWith("-CROSSSLOT");
  }

  /** The last write of each group shows that the client's own ones before it were not reported. */
  private void assertCachesAreInvalidated(RespClient writer, int node) throws IOException {
    try (RespClient cache = connect(node)) {
      cache.ask("HELLO", "3");
      assertThat(cache.ask("CLIENT", "TRACKING", "ON", "BCAST", "NOLOOP")).isEqualTo("+OK\r\n");
      assertThat(cache.ask("SET", "b", "1")).isEqualTo("+OK\r\n");
      cache.send("INCR b\r\nINCR qb\r\nEVAL \"return redis.call('incr', KEYS[1])\" 1 b\r\n");
      assertThat(cache.reply() + cache.reply() + cache.reply()).isEqualTo(":2\r\n:1\r\n:3\r\n");
      cache.send("BLPOP none 0\r\n");
      for (String key : KEY_OF_EACH_GROUP) {
        writer.ask("SET", key, "1");
        assertThat(cache.reply()).isEqualTo(">2\r\n$10\r\ninvalidate\r\n" + request(key));
      }
    }
  }

  /** Each acknowledged message arrives, in order; one whose outcome is unknown may come between. */
  private static void assertNoGap(RespClient publisher, RespClient listener) throws IOException {
    int acknowledged = 0;
    int unknown = 0;
    for (int number = 0; acknowledged < 50; number++) {
      if (publisher.ask("PUBLISH", "news", "m" + number).startsWith(":")) {
        acknowledged++;
        while (!listener.reply().equals(request("message", "news", "m" + number))) {
          assertThat(unknown--).isPositive();
        }
      } else {
        unknown++;
      }
    }
  }

  private void assertExpiryIsTold(RespClient writer, int node) throws IOException {
    try (RespClient listener = connect(node)) {
      Await.until(
          "it subscribes", LIMIT, () -> listener.ask("SUBSCRIBE", EXPIRED).endsWith(":1\r\n"));
      Await.until(
          "it writes", LIMIT, () -> writer.ask("SET", "k", "v", "PX", "1").equals("+OK\r\n"));
      assertThat(listener.reply()).isEqualTo(request("message", EXPIRED, "k"));
    }
  }

  /** In RESP3 a subscriber can block; it must not go on waiting without its subscriptions. */
  private void assertABlockedSubscriberIsClosed(RespClient publisher, int node) throws IOException {
    try (RespClient both = connect(node);
        RespClient other = connect(node)) {
      both.ask("HELLO", "3");
      String costly = "*" + "a".repeat(500) + "b";
      Await.until("it subscribes", LIMIT, () -> both.ask("PSUBSCRIBE", costly).endsWith(":1\r\n"));
      both.send(request("BLPOP", "none", "0"));
      Await.until("it blocks", LIMIT, () -> other.ask("INFO").contains("blocked_clients:1"));
      Await.until(
          "it publishes",
          LIMIT,
          () -> publisher.ask("PUBLISH", "a".repeat(2000), "m").startsWith(":"));
      assertThat(both.rest()).doesNotContain("pmessage");
    }
  }

  private RespClient connect(int node) throws IOException {
    return new RespClient(ports.get(node % ports.size()));
  }
}
