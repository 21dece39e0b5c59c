package io.raftwood.server.redis;

import static io.raftwood.bench.client.RespClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.redis.RedisReply;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a connection is like while its call is blocked. */
class BlockingPortTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String NOTHING = "*-1\r\n";

  private final InMemoryBlocking cluster = new InMemoryBlocking(true);
  private TestRedis server;
  private RespClient admin;

  @BeforeEach
  void start() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = new TestRedis(TestServer.settings().with(access), TestBackend.of(cluster, "n2"));
    server.http.user("root", "p", Role.READ, Role.WRITE, Role.ADMIN);
    server.http.user("anna", "p", Role.READ, Role.WRITE);
    server.http.user("bert", "p", Role.READ, Role.WRITE);
    admin = connect("root");
  }

  @AfterEach
  void stop() throws IOException {
    admin.close();
    server.close();
    cluster.close();
  }

  private RespClient connect(String user) throws IOException {
    RespClient client = server.connect();
    client.ask("AUTH", user, "p");
    return client;
  }

  private void await(String expected, String... command) {
    Await.until(
        LIMIT,
        () -> expected,
        () -> {
          try {
            return admin.ask(command).contains(expected);
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  private void awaitBlocked(int clients) {
    await("blocked_clients:" + clients + "\r\n", "INFO", "clients");
  }

  @Test
  void commandsBehindABlockedOneWaitAndThoseBeforeItDoNot() throws IOException {
    try (RespClient client = connect("anna")) {
      client.send(request("SET", "k", "1") + request("BLPOP", "q", "0") + request("INCR", "k"));
      assertThat(client.reply()).isEqualTo("+OK\r\n");
      awaitBlocked(1);
      assertThat(admin.ask("CLIENT", "LIST")).containsOnlyOnce(" flags=b ");
      assertThat(admin.ask("GET", "k")).isEqualTo("$1\r\n1\r\n");

      admin.ask("RPUSH", "q", "a");

      assertThat(client.reply()).isEqualTo(request("q", "a"));
      assertThat(client.reply()).isEqualTo(":2\r\n");
      Await.until(LIMIT, () -> "the receipt is gone", () -> cluster.receipts() == 0);
      assertThat(admin.ask("LLEN", "q")).isEqualTo(":0\r\n");
    }
  }

  @Test
  void aReadOfTheLastEntryWaitsOnlyForAnEmptyStream() throws IOException {
    String[] read = "XREAD BLOCK 0 STREAMS other s $ +".split(" ");
    try (RespClient client = connect("anna")) {
      client.send(request(read));
      awaitBlocked(1);
      admin.ask("XADD", "s", "1-1", "f", "first");
      assertThat(client.reply()).contains("first");
      admin.ask("XADD", "s", "2-0", "f", "second");
      assertThat(client.ask(read)).contains("second").doesNotContain("first");
    }
  }

  @Test
  void aPopWithoutAReplyLeavesNoReceipt() throws IOException {
    admin.ask("RPUSH", "q", "a");
    try (RespClient client = connect("anna")) {
      client.send(request("CLIENT", "REPLY", "OFF") + request("BLPOP", "q", "0"));
      await(":0", "LLEN", "q");
      Await.until(LIMIT, () -> "the receipt is gone", () -> cluster.receipts() == 0);
    }
  }

  @Test
  void aCloseIsNoticedAlsoBehindMoreCommandsThanAreRead() throws IOException {
    for (int pings : new int[] {0, 20_000}) {
      try (RespClient client = connect("anna")) {
        client.send(request("BLPOP", "q", "0") + request("PING").repeat(pings));
        awaitBlocked(1);
      }
      awaitBlocked(0);
    }
    assertThat(cluster.takes()).isZero();
  }

  @Test
  void whatWasReadAheadIsCarriedOutAfterTheWait() throws IOException {
    try (RespClient client = connect("anna")) {
      client.send(request("BLPOP", "q", "0.6") + request("PING").repeat(20_000));

      assertThat(client.reply()).isEqualTo(NOTHING);
      assertThat(client.bytes(7 * 20_000)).isEqualTo("+PONG\r\n".repeat(20_000));
    }
  }

  @Test
  void aReplyThatHasNotLeftGoesBack() throws IOException {
    for (int i = 0; i < 8; i++) {
      admin.ask("RPUSH", "q", "x".repeat(1_000_000));
    }
    Socket narrow = new Socket();
    narrow.setReceiveBufferSize(4096);
    narrow.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
    try (RespClient client = new RespClient(narrow)) {
      client.ask("AUTH", "anna", "p");
      client.send(request("BLMPOP", "0", "1", "q", "LEFT", "COUNT", "8"));
      assertThat(client.bytes(4)).isEqualTo("*2\r\n");
    }
    await(":8\r\n", "LLEN", "q");
  }

  /** The pop commits on the I/O thread, so the selector has no turn before the reply. */
  @ParameterizedTest
  @ValueSource(strings = {"", "QUIT\r\n"})
  void anElementGoesBackIfItsClientHasLeftUnnoticed(String lastRequest) throws IOException {
    admin.ask("RPUSH", "q", "a");
    try (RespClient client = connect("anna")) {
      cluster.nextTake(take ->
          () -> {
            try {
              client.send(lastRequest).endInput();
            } catch (IOException e) {
              throw new UncheckedIOException(e);
            }
            return take.get();
          });
      // A read of this size leaves the connection no fair turn.
      assertThat(client.send(request("BLPOP", "q", "x".repeat(20_000), "0")).rest()).isEmpty();
    }
    await(":1\r\n", "LLEN", "q");
  }

  @Test
  void unblockingAnotherUsersClientTakesAnAdministrator() throws IOException {
    try (RespClient client = connect("anna");
        RespClient same = connect("anna");
        RespClient other = connect("bert")) {
      String id = client.ask("CLIENT", "ID").substring(1).strip();
      assertThat(same.ask("CLIENT", "UNBLOCK", id)).isEqualTo(":0\r\n");
      client.send(request("BZPOPMIN", "z", "0") + request("BLMOVE", "a", "b", "LEFT", "LEFT", "0"));
      awaitBlocked(1);

      assertThat(other.ask("CLIENT", "UNBLOCK", id)).startsWith("-NOPERM ");
      assertThat(same.ask("CLIENT", "UNBLOCK", id)).isEqualTo(":1\r\n");
      assertThat(client.reply()).isEqualTo(NOTHING);
      awaitBlocked(1);
      assertThat(admin.ask("CLIENT", "UNBLOCK", id, "ERROR")).isEqualTo(":1\r\n");
      assertThat(client.reply()).isEqualTo("-UNBLOCKED client unblocked via CLIENT UNBLOCK\r\n");
    }
  }

  @Test
  void aWaitOutlastsNewRightsButNotItsPassword() throws IOException {
    try (RespClient client = connect("anna")) {
      client.send(request("BRPOP", "q", "0"));
      awaitBlocked(1);
      server.http.confine("anna", DatabaseSet.of(0, 1));
      server.reviewUsers();
      admin.ask("RPUSH", "q", "a");
      assertThat(client.reply()).isEqualTo(request("q", "a"));

      client.send(request("BRPOP", "q", "0"));
      awaitBlocked(1);
      server.http.user("anna", "other", Role.READ, Role.WRITE);
      admin.ask("RPUSH", "q", "b");
      assertThat(client.rest()).isEmpty();
      assertThat(admin.ask("LLEN", "q")).isEqualTo(":1\r\n");
    }
  }

  @Test
  void aUserWhoLosesARoleStopsWaiting() throws IOException {
    try (RespClient client = connect("anna")) {
      client.send(request("BRPOP", "q", "0"));
      awaitBlocked(1);

      server.http.user("anna", "p", Role.READ);

      assertThat(client.reply()).startsWith("-NOPERM ");
      assertThat(client.ask("BRPOP", "q", "0")).startsWith("-NOPERM ");
    }
  }

  @Test
  void aNodeThatStopsClosesTheConnectionWithoutAReply() throws Exception {
    try (RespClient client = connect("anna")) {
      client.send(request("BRPOP", "q", "0") + request("SET", "k", "1"));
      awaitBlocked(1);

      server.stop();

      assertThat(client.rest()).isEmpty();
      assertThat(cluster.call("get k")).isEqualTo(RedisReply.NIL);
    }
  }

  @Test
  void aNodeThatStopsLetsAWorkerAcknowledgeItsJobAndGivesItNoOther() throws Exception {
    Future<Void> stop;
    try (RespClient blocked = connect("bert");
        RespClient pops = connect("anna");
        RespClient acknowledges = connect("anna")) {
      blocked.send(request("BRPOP", "empty", "0"));
      awaitBlocked(1);
      admin.ask("LPUSH", "q", "a", "b");
      assertThat(pops.ask("BRPOP", "q", "0")).endsWith("\na\r\n");

      stop = server.beginStop();

      assertThat(blocked.rest()).isEmpty();
      assertThat(acknowledges.awaitInput(Duration.ofSeconds(1))).as("closed").isFalse();
      assertThat(acknowledges.ask("SADD", "done", "a")).isEqualTo(":1\r\n");
      assertThat(pops.send(request("BRPOP", "q", "0")).rest()).isEmpty();
      assertThat(acknowledges.rest()).isEmpty();
      assertThat(cluster.call("llen q")).isEqualTo(new RedisReply.Number(1));
    }
    admin.close();
    stop.get();
  }

  @Test
  void nothingBlocksInTransactionsAndScripts() throws IOException {
    admin.ask("MULTI");
    admin.ask("BLPOP", "q", "0");
    admin.ask("BRPOPLPUSH", "q", "r", "0");
    admin.ask("EVAL", "return redis.call('bzpopmin', 'z', 0)", "0");
    assertThat(admin.ask("EXEC")).isEqualTo("*3\r\n*-1\r\n$-1\r\n$-1\r\n");
  }

  @Test
  void aWaitForTooManyKeysIsRefused() throws IOException {
    String[] call = IntStream.range(0, 20_000).mapToObj(i -> "" + i).toArray(String[]::new);
    call[0] = "BLPOP";
    assertThat(admin.ask(call)).startsWith("-ERR the keys to wait for exceed 8388608 bytes");
  }
}
