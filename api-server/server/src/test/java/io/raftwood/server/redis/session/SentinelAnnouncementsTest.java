package io.raftwood.server.redis.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.TestRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** When a node announces itself as the master, and in which words. */
class SentinelAnnouncementsTest {
  private static final String SWITCH = "+switch-master";

  private final SentinelAnnouncements announcements = new SentinelAnnouncements();

  @Test
  void aSilentNodeIsAnnouncedOnceAndOnlyByOneThatIsReady() {
    assertThat(announces(true, "a", "b")).isFalse();
    assertThat(announces(true, "a", "b", "c")).isFalse();
    assertThat(announces(false, "a", "b")).isFalse();
    assertThat(announces(true, "a", "b")).isTrue();
    assertThat(announces(true, "a", "b")).isFalse();
  }

  @Test
  void whoAskedInVainIsToldLater() {
    announcements.asked("shop", true);
    assertThat(announces(false, "a")).isFalse();
    assertThat(announces(true, "a")).isTrue();
  }

  @Test
  void listenersGetThisNodeUnderTheNameThatTheyAskedFor() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {

      server.hears("a", "b");
      client.ask("SENTINEL", "get-master-addr-by-name", "shop");
      assertThat(client.ask("SENTINEL", "get-master-addr-by-name", "x".repeat(257)))
          .isEqualTo("-ERR a master's name has at most 256 bytes\r\n");
      client.ask("SUBSCRIBE", SWITCH);
      client.ask("PSUBSCRIBE", "[-+]sdown");
      client.ask("PSUBSCRIBE", "*");
      server.hears("a");
      String message = "shop" + (" 127.0.0.1 " + server.port()).repeat(2);
      assertThat(client.reply()).isEqualTo(RespClient.request("message", SWITCH, message));
      assertThat(client.reply()).isEqualTo(RespClient.request("pmessage", "*", SWITCH, message));
    }
  }

  @Test
  void stackExchangeRedisIsToldToChooseAgainAndKeepsItsConnections() throws IOException {
    String channel = "__Booksleeve_MasterChanged";
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient commands = server.connect();
        RespClient otherLibrary = server.connect();
        RespClient subscriber = server.connect();
        RespClient resp3 = server.connect()) {
      server.hears("a");
      commands.ask("CLIENT", "SETINFO", "lib-name", "SE.Redis");
      otherLibrary.ask("HELLO", "3");
      otherLibrary.ask("SUBSCRIBE", "news");
      subscriber.ask("SUBSCRIBE", channel);
      resp3.ask("HELLO", "3");
      resp3.ask("CLIENT", "SETINFO", "lib-name", "SE.Redis");

      // A connection learns at its first poll which nodes there are, so one after another fails.
      for (int i = 0; i < 1_000 && !resp3.awaitInput(Duration.ofMillis(50)); i++) {
        server.hears("n" + i);
      }
      String message = RespClient.request("message", channel, channel);
      assertThat(resp3.reply()).isEqualTo(">" + message.substring(1));
      server.hears();

      assertThat(subscriber.reply()).isEqualTo(message);
      assertThat(commands.ask("PING")).isEqualTo("+PONG\r\n");
      assertThat(otherLibrary.ask("PING")).isEqualTo("+PONG\r\n");
    }
  }

  @Test
  void withTheThirdProtocolAListenerMayCallAnything() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      client.ask("HELLO", "3");
      assertThat(client.send("SUBSCRIBE +sdown\r\nPING\r\nCLIENT INFO\r\n").endInput().rest())
          .startsWith(">3\r\n$9\r\nsubscribe\r\n$6\r\n+sdown\r\n:1\r\n+PONG\r\n")
          .contains(" flags=P ");
    }
  }

  @Test
  void allThatLettuceAndNodeRedisListenToIsThere() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      client.send("SUBSCRIBE +sentinel -odown +sdown -sdown +elected-leader +reset-master +slave");
      client.send(" +switch-master fix-slave-config +convert-to-slave +role-change failover-end");
      client.send(" failover-end-for-timeout\r\nPSUBSCRIBE switch-master [-+]sdown +slave");
      client.send(" +sentinel [-+]odown +slave-reconf-done\r\n");
      assertThat(client.endInput().rest()).endsWith(":19\r\n");
    }
  }

  @Test
  void aClientWithoutALoginNamesFewChannels() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestRedis server = new TestRedis(TestServer.settings().with(access));
        RespClient client = server.connect()) {
      server.http.user("anna", "p", Role.READ);
      assertThat(client.send("UNSUBSCRIBE" + " +sdown".repeat(65) + "\r\n").reply())
          .isEqualTo("-ERR a command has at most 64 channels\r\n");
    }
  }

  private boolean announces(boolean ready, String... heard) {
    NodeView view = new NodeView(() -> ready, () -> false, () -> Set.of(heard), new ExpiryCounts());
    return !announcements.announce(view, "host 1", SentinelAnnouncements.TOPICS).isEmpty();
  }
}
