package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.connection.ConnectionQuota;
import java.io.IOException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;

/** Limits, figures, the end of a port. */
class RedisPortTest {
  /** Values of at most 64 KiB, 256 KiB in all, two connections. */
  private static final HttpLimits SMALL =
      new HttpLimits(16_384, 100, 100, 1_000, 1 << 16, 1 << 18, 2);

  @Test
  void tooLongARequestIsRefusedAndTheConnectionStays() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings().with(SMALL));
        RespClient client = server.connect()) {
      assertThat(client.ask("SET", "k", "v".repeat(200_000)))
          .isEqualTo("-ERR the request is too long: its arguments may have 131072 bytes\r\n");
      assertThat(client.ask("SET", "k", "v".repeat(50_000))).isEqualTo("+OK\r\n");
      client.send("GET k\r\n".repeat(100));
      for (int i = 0; i < 100; i++) {
        assertThat(client.reply()).hasSize(50_010);
      }
      Await.until(
          Duration.ofSeconds(60),
          () -> "memory is held: " + server.http.shared().budget().used(),
          () -> server.http.shared().budget().used() == 0);
    }
  }

  @Test
  void aClientThatTakesNoRepliesLeavesTheOthersTheirMemory() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient lazy = server.connect();
        RespClient other = server.connect()) {
      String value = "v".repeat(1 << 20);
      assertThat(lazy.ask("SET", "k", value)).isEqualTo("+OK\r\n");
      lazy.send("GET k\r\n".repeat(500));
      assertThat(lazy.bytes(1)).isEqualTo("$");
      assertThat(other.ask("SET", "other", value)).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void longRepliesThatNobodyTakesLeaveMemoryForOthers() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient lazy = server.connect();
        RespClient other = server.connect()) {
      int held = 30_000_000;
      ByteBudget replies = server.http.shared().replies();
      assertThat(lazy.ask("SET", "k", "v".repeat(held))).isEqualTo("+OK\r\n");
      lazy.send("GET k\r\n");
      Await.until(Duration.ofSeconds(60), () -> "held", () -> replies.used() > held);
      replies.acquire(50_000_000);
      assertThat(other.ask("GET", "k")).startsWith("-TRYAGAIN ");
      assertThat(other.ask("SET", "k", "1")).isEqualTo("+OK\r\n");
      assertThat(other.ask("GET", "k")).isEqualTo("$1\r\n1\r\n");
      assertThat(lazy.reply()).hasSizeGreaterThan(held);
      Await.until(Duration.ofSeconds(60), () -> "taken", () -> replies.used() == 50_000_000);
    }
  }

  @Test
  void whoLeavesRepliesWhileTheMemoryIsOverdrawnIsDisconnected() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient lazy = server.connect();
        RespClient other = server.connect()) {
      int held = 30_000_000;
      assertThat(lazy.ask("SET", "k", "v".repeat(held))).isEqualTo("+OK\r\n");
      lazy.send("GET k\r\n");
      ByteBudget replies = server.http.shared().replies();
      Await.until(Duration.ofSeconds(60), () -> "held", () -> replies.used() > held / 2);
      ByteBudget account = replies.account();
      account.acquire(2 * account.limit());
      assertThat(other.ask("SET", "long", "v".repeat(100_000))).startsWith("-TRYAGAIN ");
      assertThat(other.ask("SET", "short", "v")).isEqualTo("+OK\r\n");
      assertThat(lazy.endInput().rest().length()).isLessThan(held);
    }
  }

  @Test
  void aReadWhoseReplyWouldOverdrawTheMemoryIsRefusedInsteadOfCutOff() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(client.ask("SET", "modest", "v".repeat(100_000))).isEqualTo("+OK\r\n");
      assertThat(client.ask("SET", "k", "v".repeat(30_000_000))).isEqualTo("+OK\r\n");
      ByteBudget account = server.http.shared().budget().account();
      account.acquire(account.limit());
      assertThat(client.ask("GET", "modest")).startsWith("$100000");
      account.acquire(account.limit() / 8 - 1_000_000);
      assertThat(client.ask("GET", "k")).startsWith("-TRYAGAIN ");
      assertThat(client.ask("GET", "absent")).isEqualTo("$-1\r\n");
    }
  }

  @Test
  void aRefusedRequestKeepsNoMemoryWhileItsRestArrives() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings().with(SMALL));
        RespClient client = server.connect()) {
      ByteBudget budget = server.http.shared().budget();
      client.send("*3\r\n$3\r\nSET\r\n$50000\r\n" + "k".repeat(50_000) + "\r\n");
      Await.until(Duration.ofSeconds(60), () -> "held", () -> budget.used() > 50_000);
      client.send("$200000\r\n");
      Await.until(Duration.ofSeconds(60), () -> "given back", () -> budget.used() == 0);
      assertThat(client.send("v".repeat(200_000) + "\r\n").reply()).contains("too long");
    }
  }

  @Test
  void namesOfConnectionsAreShort() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      String name = "n".repeat(1025);
      assertThat(client.ask("CLIENT", "SETNAME", name.substring(1))).isEqualTo("+OK\r\n");
      assertThat(client.ask("CLIENT", "SETNAME", name)).contains("longer than 1024 bytes");
      assertThat(client.ask("CLIENT", "SETINFO", "lib-ver", name)).contains("longer than 1024");
      assertThat(client.ask("HELLO", "2", "SETNAME", name)).contains("longer than 1024 bytes");
    }
  }

  @Test
  void manyConnectionsHaveNoMoreWaitingThanAFew() {
    assertThat(new ConnectionQuota(0).callBytes()).isEqualTo(16 << 20);
    assertThat(new ConnectionQuota(1024).callBytes()).isEqualTo(16 << 10);
    assertThat(new ConnectionQuota(1024).replyBytes()).isEqualTo(64 << 10);
    assertThat(new ConnectionQuota(100_000).inputBytes()).isEqualTo(1 << 10);
  }

  @Test
  void whoIsNotKnownLeavesMemoryForUsers() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestRedis server = new TestRedis(TestServer.settings().with(access));
        RespClient client = server.connect()) {
      ByteBudget budget = server.http.shared().budget();
      budget.acquire(20_000_000);
      server.http.user("default", "pd", Role.values());
      String set = RespClient.request("SET", "k", "v".repeat(40_000));
      assertThat(client.send(set).reply()).startsWith("-NOAUTH ");
      assertThat(client.ask("AUTH", "pd")).isEqualTo("+OK\r\n");
      assertThat(client.send(set).reply()).isEqualTo("+OK\r\n");
    }
  }

  @Test
  void whoLooksUpSettingsNamesAFew() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      String[] arguments = new String[400];
      Arrays.fill(arguments, "?".repeat(60_000));
      arguments[0] = "CONFIG";
      arguments[1] = "GET";
      assertThat(client.ask(arguments)).startsWith("-ERR CONFIG GET takes patterns of");
      assertThat(client.ask("CONFIG", "GET", "save", "maxmem*")).startsWith("*6\r\n");
    }
  }

  @Test
  void furtherConnectionsAreClosedAtOnce() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings().with(SMALL));
        RespClient first = server.connect();
        RespClient second = server.connect()) {
      assertThat(first.ask("PING")).isEqualTo("+PONG\r\n");
      assertThat(second.ask("PING")).isEqualTo("+PONG\r\n");
      try (RespClient third = server.connect()) {
        assertThat(third.rest()).isEqualTo("-ERR max number of clients reached\r\n");
      }
      assertThat(server.http.ask("GET", "/livez").status()).isEqualTo(200);
    }
  }

  @Test
  void aNodeThatIsNotReadyNamesNoMaster() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(client.ask("SENTINEL", "masters"))
          .startsWith("*1\r\n*16\r\n$4\r\nname\r\n$8\r\nmymaster");
      server.isNotReady();
      assertThat(client.ask("SENTINEL", "get-master-addr-by-name", "mymaster"))
          .isEqualTo("*-1\r\n");
      assertThat(client.ask("SENTINEL", "masters")).isEqualTo("*0\r\n");
    }
  }

  @Test
  void infoHasWhatClientsLookFor() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(client.ask("INFO"))
          .contains("redis_version:7.", "loading:0", "maxmemory_policy:noeviction", "role:master");
      assertThat(client.ask("INFO", "server"))
          .contains("raftwood_version:1.2.3")
          .doesNotContain("loading");
    }
  }

  @Test
  void commandsAreCounted() throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      client.ask("GET", "k");
      client.ask("GET");
      client.ask("NOSUCH", "k");
      assertThat(server.registry.scrape(name -> name.equals("raftwood_redis_commands")).toString())
          .isNotEmpty();
    }
  }

  @Test
  void aStoppingNodeLetsATransactionAndAPipelineFinish() throws Exception {
    try (TestRedis server = TestRedis.inMemory(TestServer.settings());
        RespClient busy = server.connect();
        RespClient sending = server.connect();
        RespClient idle = server.connect()) {
      idle.ask("PING");
      sending.send("PING\r\nECHO ").reply();
      busy.ask("MULTI");
      busy.ask("INCR", "n");
      Future<Void> stop = server.beginStop();
      assertThat(idle.rest()).isEmpty();
      assertThat(busy.send("EXEC\r\n").rest()).isEqualTo("*1\r\n:1\r\n");
      assertThat(sending.send("a\r\n").rest()).isEqualTo("$1\r\na\r\n");
      stop.get();
    }
  }

  @Test
  void idleConnectionsEndWithThePort() throws Exception {
    try (TestRedis server = new TestRedis(TestServer.settings());
        RespClient client = server.connect()) {
      assertThat(client.ask("PING")).isEqualTo("+PONG\r\n");
      server.stop();
      assertThat(client.rest()).isEmpty();
    }
  }
}
