package io.raftwood.server.redis;

import static io.raftwood.bench.client.RespClient.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryBlocking;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.session.Session;
import io.raftwood.tls.ClientContext;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that send a whole pipeline before they read, or that close without reading. */
class UnreadRepliesTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);
  private static final String WRITES = "INCR n\r\nGET n\r\nMULTI\r\nINCR n\r\nEXEC\r\n";
  private static final String KEY = "k".repeat(200);
  private static final String VALUE = "v".repeat(2_000);

  /** Requests and replies are both more than the sockets hold. */
  private static final int GETS = 50_000;

  private final InMemoryBlocking cluster = new InMemoryBlocking(true);
  private final CompletableFuture<Void> commit = new CompletableFuture<>();
  private final AtomicInteger started = new AtomicInteger();
  private TestRedis server;
  private Socket socket;

  private void start(TestBackend backend) throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server =
        new TestRedis(
            TestServer.settings().with(access),
            Optional.of(TestServer.https(false)),
            Optional.of(backend));
    server.http.user("root", "p", Role.values());
    server.http.user("anna", "p", Role.values());
  }

  /** The client is gone before the node reads the first of its {@code requests}. */
  private void sendAndClose(String protocol, boolean reset, String requests) throws IOException {
    CompletableFuture<Void> closed = new CompletableFuture<>();
    try (RespClient client = connect(protocol)) {
      server.occupyIoThread(client, closed);
      client.send(requests);
      if (reset) {
        socket.setSoLinger(true, 0);
        socket.close();
      } else {
        // Java would wait for the node's close_notify.
        socket.setSoTimeout(1);
      }
    } finally {
      closed.complete(null);
    }
  }

  private RespClient connect(String protocol) throws IOException {
    boolean plain = protocol.equals("plain");
    socket =
        new Socket(
            InetAddress.getLoopbackAddress(), plain ? server.port() : server.encryptedPort());
    RespClient client = new RespClient(plain ? socket : encrypted(protocol));
    assertThat(client.ask("AUTH", "anna", "p")).isEqualTo("+OK\r\n");
    return client;
  }

  private Socket encrypted(String protocol) throws IOException {
    SSLSocket tls =
        (SSLSocket)
            ClientContext.of(
                    Optional.of(TestCertificates.node("n1").ca()),
                    Optional.empty(),
                    Optional.empty())
                .getSocketFactory()
                .createSocket(socket, "localhost", socket.getPort(), true);
    tls.setEnabledProtocols(new String[] {protocol});
    return tls;
  }

  private ByteBudget memory() {
    return server.http.shared().budget().account();
  }

  private void awaitReleased() {
    Await.until(
        LIMIT,
        () -> "a connection is open, or memory is held: " + memory().used(),
        () -> server.context().metrics().connections() == 0 && memory().used() == 0);
  }

  @AfterEach
  void stop() {
    server.close();
    cluster.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "TLSv1.3"})
  void aLongPipelineIsReadBeforeItsRepliesAre(String protocol) throws IOException {
    start(new TestBackend(new FakeRedisStore()));
    try (RespClient client = connect(protocol)) {
      client.ask("SET", KEY, VALUE);

      client.send(request("GET", KEY).repeat(GETS));

      assertAllReplies(client);
    }
    awaitReleased();
  }

  @Test
  void readingAheadWaitsWhileHalfOfTheClientMemoryIsTaken() throws Exception {
    start(new TestBackend(new FakeRedisStore()));
    try (RespClient client = connect("plain")) {
      client.ask("SET", KEY, VALUE);
      socket.setSendBufferSize(64 << 10);
      long half = memory().limit() / 2;
      memory().acquire(half);
      FutureTask<RespClient> sent =
          new FutureTask<>(() -> client.send(request("GET", KEY).repeat(GETS)));
      new Thread(sent).start();
      ByteBudget replies = server.http.shared().replies();
      Await.until(LIMIT, () -> "replies pile up", () -> replies.used() > 8 << 20);
      assertThat(memory().used() - half).isLessThan(9 << 20);

      memory().release(half);

      assertAllReplies(sent.get());
    }
  }

  private static void assertAllReplies(RespClient client) throws IOException {
    String replies = ("$2000\r\n" + VALUE + "\r\n").repeat(100);
    for (int i = 0; i < GETS / 100; i++) {
      assertThat(client.bytes(replies.length())).isEqualTo(replies);
    }
  }

  /** With 1,000 rounds, most requests are still unparsed when the first reply fails. */
  @ParameterizedTest
  @CsvSource({
    "plain, false, 5",
    "plain, true, 1000",
    "TLSv1.3, false, 5",
    "TLSv1.3, false, 1000",
    "TLSv1.3, true, 1000",
    "TLSv1.2, false, 5",
    "TLSv1.2, true, 5"
  })
  void completeWritesBeforeACloseAreRun(String protocol, boolean reset, int rounds)
      throws IOException {
    start(TestBackend.of(cluster, "n2"));

    sendAndClose(protocol, reset, "PING\r\n" + WRITES.repeat(rounds) + "MULTI\r\nINCR n\r\nEXE");

    awaitReleased();
    assertThat(cluster.call("incrby n 0")).isEqualTo(new RedisReply.Number(2L * rounds));
  }

  @ParameterizedTest
  @ValueSource(strings = {"plain", "TLSv1.3"})
  void completeWritesEndAtTheFirstBlockingCall(String protocol) throws IOException {
    start(TestBackend.of(cluster, "n2"));

    sendAndClose(protocol, true, "PING\r\nRPUSH q a\r\nBLPOP q 0\r\nINCR n\r\n");

    awaitReleased();
    assertThat(cluster.call("llen q")).isEqualTo(new RedisReply.Number(1));
    assertThat(cluster.call("get n")).isEqualTo(RedisReply.NIL);
  }

  @ParameterizedTest
  @CsvSource({
    "plain, nothing, 3",
    "TLSv1.2, nothing, 3",
    "TLSv1.3, nothing, 3",
    "plain, kill, 1",
    "TLSv1.3, kill, 1",
    "plain, revocation, 1",
    "TLSv1.3, stop, 1",
    "plain, failure, 1"
  })
  void writesBehindACommitStartUnlessTheNodeHasEndedTheConnection(
      String protocol, String event, int writes) throws Exception {
    start(new TestBackend(heldStore()));
    sendAndClose(protocol, true, "PING\r\nINCR n\r\n".repeat(3));
    Await.until(LIMIT, () -> "the first write starts", () -> started.get() == 1);
    Session session = server.sessions().iterator().next();

    switch (event) {
      case "kill" -> {
        try (RespClient admin = connect("plain")) {
          assertThat(admin.ask("CLIENT", "KILL", "USER", "anna")).isEqualTo(":1\r\n");
        }
      }
      case "revocation" -> server.http.user("anna", "p", Role.READ);
      case "stop" -> server.stop(Duration.ZERO);
      case "failure" -> commit.completeExceptionally(new GroupUnavailableException("no leader"));
      default -> {}
    }
    CompletableFuture.runAsync(() -> commit.complete(null), session.executor()).join();

    awaitReleased();
    assertThat(started).hasValue(writes);
  }

  private RedisStore heldStore() {
    return (command, options) -> {
      started.incrementAndGet();
      return commit.thenApply(done -> new Replicated<>(RedisReply.OK, 1, false));
    };
  }
}
