package io.raftwood.server.redis.command;

import static io.raftwood.bench.client.RespClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.TestRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Subscribers at the port: rights, limits, and what the node tells of them. */
class SubscribeCommandsTest {
  private final InMemoryRedis data = new InMemoryRedis();
  private TestRedis server;
  private RespClient admin;
  private RespClient reader;

  @BeforeEach
  void start() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = new TestRedis(TestServer.settings().with(access), data);
    server.http.user("default", "pd", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("anna", "pa", Role.READ);
    admin = server.connect();
    admin.ask("AUTH", "pd");
    reader = server.connect();
    reader.ask("AUTH", "anna", "pa");
  }

  @AfterEach
  void stop() throws IOException {
    admin.close();
    reader.close();
    server.close();
  }

  @Test
  void subscribingNeedsReadAndPublishingWrite() throws IOException {
    server.http.user("carl", "pc", Role.WRITE);
    try (RespClient other = server.connect()) {
      assertThat(other.ask("SUBSCRIBE", "news")).startsWith("-NOAUTH ");
      other.ask("AUTH", "carl", "pc");
      assertThat(other.ask("SSUBSCRIBE", "+sdown")).startsWith("-NOPERM ");
      assertThat(other.ask("PSUBSCRIBE", "*", "n*")).startsWith("-NOPERM ");
      assertThat(other.ask("PUBSUB", "CHANNELS")).startsWith("-NOPERM ");
      assertThat(other.ask("PUBLISH", "news", "a")).isEqualTo(":0\r\n");
      assertThat(reader.ask("PUBLISH", "news", "a")).startsWith("-NOPERM ");
    }
  }

  @Test
  void aStrangerGetsOnlyWhatSentinelSends() throws IOException {
    try (RespClient stranger = server.connect()) {
      assertThat(stranger.ask("PSUBSCRIBE", "*")).endsWith(":1\r\n");
      assertThat(stranger.ask("SUBSCRIBE", "+switch-master")).endsWith(":2\r\n");
      assertThat(admin.ask("PUBLISH", "+switch-master", "a")).isEqualTo(":0\r\n");
      assertThat(stranger.ask("RESET")).isEqualTo("+RESET\r\n");
    }
  }

  @Test
  void whoMayReadNoLongerIsClosedBeforeTheNextMessage() throws IOException {
    reader.ask("SUBSCRIBE", "news");
    server.http.user("anna", "pa", Role.WRITE);
    admin.ask("PUBLISH", "news", "secret");
    assertThat(reader.rest()).isEmpty();
    awaitNoSubscriber();
  }

  @Test
  void aClosedConnectionLeavesNothing() throws IOException {
    reader.ask("SUBSCRIBE", "news");
    assertThat(server.http.shared().replies().account().used()).isPositive();
    reader.close();
    awaitNoSubscriber();
  }

  @Test
  void whoDoesNotReadIsClosedAndSeesNoGap() throws IOException {
    reader.ask("SUBSCRIBE", "news");
    String padding = "x".repeat(1 << 20);
    int sent = 0;
    while (admin.ask("PUBLISH", "news", sent + padding).equals(":1\r\n")) {
      assertThat(++sent).isLessThan(200);
    }
    String rest = reader.rest();
    int got = 0;
    for (int at = 0; at < rest.length(); got++) {
      String message = request("message", "news", got + padding);
      assertThat(rest.startsWith(message, at)).as("message %d", got).isTrue();
      at += message.length();
    }
    assertThat(got).isBetween(1, sent - 1);
    awaitNoSubscriber();
  }

  @Test
  void confirmationsAndMessagesOfAPipelineKeepTheirOrder() throws IOException {
    admin.ask("HELLO", "3");
    admin.send(
        "SUBSCRIBE a\r\n" + "PUBLISH a 1\r\n".repeat(3000) + "UNSUBSCRIBE\r\nPUBLISH a 2\r\n");
    String pushes = admin.endInput().rest().replaceAll("(?<=\r\n):1\r\n", "");
    assertThat(pushes)
        .isEqualTo(
            ">3\r\n$9\r\nsubscribe\r\n$1\r\na\r\n"
                + ">3\r\n$7\r\nmessage\r\n$1\r\na\r\n$1\r\n1\r\n".repeat(3000)
                + ">3\r\n$11\r\nunsubscribe\r\n$1\r\na\r\n:0\r\n:0\r\n");
  }

  @Test
  void theLongestMessageArrivesAndLongerNamesAreRefused() throws IOException {
    String channel = "c".repeat(65_600);
    String message = "m".repeat(8 << 20);
    assertThat(reader.ask("SUBSCRIBE", "a", channel + "c"))
        .isEqualTo("-ERR a channel has at most 65600 bytes, not 65601\r\n");
    assertThat(reader.ask("PSUBSCRIBE", "p".repeat(1025)))
        .isEqualTo("-ERR a pattern has at most 1024 bytes, not 1025\r\n");
    assertThat(reader.ask("SUBSCRIBE", channel)).endsWith(":1\r\n");
    assertThat(admin.ask("PUBLISH", channel, message + "m"))
        .isEqualTo("-ERR a message has at most 8388608 bytes, not 8388609\r\n");
    assertThat(admin.ask("PUBLISH", channel, message)).isEqualTo(":1\r\n");
    assertThat(reader.reply().equals(request("message", channel, message))).isTrue();
  }

  /** More would overrun the ring of events, and close the subscribers of all channels. */
  @Test
  void aTransactionOrScriptThatPublishesTooMuchDoesNothing() throws IOException {
    reader.ask("SUBSCRIBE", "news");
    String large = "m".repeat(6 << 20);
    admin.ask("MULTI");
    admin.ask("PUBLISH", "news", large);
    admin.ask("PUBLISH", "news", large);
    assertThat(admin.ask("EXEC")).startsWith("-ERR nothing was done");
    String twice = "for i = 1, 2 do redis.pcall('publish', 'news', ARGV[1]) end";
    assertThat(admin.ask("EVAL", twice, "0", large)).startsWith("-ERR ");
    admin.ask("PUBLISH", "news", "first");
    assertThat(reader.reply()).isEqualTo(request("message", "news", "first"));
  }

  @Test
  void onlyPatternsThatAskForThemGetNotifications() throws IOException {
    reader.ask("PSUBSCRIBE", "*");
    reader.ask("PSUBSCRIBE", "__keyevent@*__:*");
    admin.send("SELECT 3\r\nSET k v\r\nPUBLISH news a\r\n");
    assertThat(reader.reply())
        .isEqualTo(request("pmessage", "__keyevent@*__:*", "__keyevent@3__:set", "k"));
    assertThat(reader.reply()).isEqualTo(request("pmessage", "*", "news", "a"));
  }

  @Test
  void notificationsThatAreOnMayBeAskedFor() throws IOException {
    String name = "notify-keyspace-events";
    for (String letters : new String[] {"", "Egx", "KEA", "g$lshzxetd"}) {
      assertThat(reader.ask("CONFIG", "SET", name, letters)).isEqualTo("+OK\r\n");
    }
    for (String letters : new String[] {"Em", "KEAn", "?"}) {
      assertThat(reader.ask("CONFIG", "SET", name, letters)).startsWith("-ERR CONFIG SET failed");
    }
    assertThat(reader.ask("CONFIG", "SET", name, "E", "save", "")).startsWith("-ERR ");
    assertThat(reader.ask("CONFIG", "GET", name)).isEqualTo(request(name, "AKE"));
  }

  @Test
  void toolsSeeTheSubscriptions() throws IOException {
    reader.send("SUBSCRIBE a b c\r\nPSUBSCRIBE p q\r\nSSUBSCRIBE s\r\n");
    for (int i = 0; i < 6; i++) {
      reader.reply();
    }
    assertThat(admin.ask("CLIENT", "LIST"))
        .containsPattern("flags=P db=0 sub=3 psub=2 ssub=1 .* user=anna");
    assertThat(admin.ask("INFO", "stats"))
        .contains("pubsub_channels:3\r\npubsub_patterns:2\r\npubsubshard_channels:1\r\n");
    assertThat(server.registry.scrape("raftwood_redis_subscribers"::equals).get(0).getDataPoints())
        .singleElement()
        .hasFieldOrPropertyWithValue("value", 1.0);
  }

  private void awaitNoSubscriber() throws IOException {
    Await.until(
        Duration.ofMinutes(1),
        () -> "memory is still held",
        () -> server.http.shared().replies().account().used() == 0);
    assertThat(admin.ask("PUBSUB", "CHANNELS")).isEqualTo("*0\r\n");
  }
}
