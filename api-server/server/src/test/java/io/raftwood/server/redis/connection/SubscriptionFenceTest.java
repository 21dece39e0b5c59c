package io.raftwood.server.redis.connection;

import static io.raftwood.bench.client.RespClient.request;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.http.TestHttpSettings;
import io.raftwood.server.http.TestServer;
import io.raftwood.server.redis.TestRedis;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Clients that, like redis-py, go on without waiting for the confirmation of a subscription. */
class SubscriptionFenceTest {
  /** Longer than a client waits, so that a timeout cannot stand in for a release. */
  private static final Duration NEVER = Duration.ofHours(1);

  private static final String NIL = "$-1\r\n";

  private final InMemoryRedis data = new InMemoryRedis();
  private final List<RespClient> clients = new ArrayList<>();
  private TestRedis server;
  private RespClient subscriber;
  private RespClient commands;

  private void start(Duration requestTimeout) throws IOException {
    start(requestTimeout, TestServer.settings());
  }

  private void start(Duration requestTimeout, TestHttpSettings settings) throws IOException {
    HttpTimeouts timeouts = new HttpTimeouts(NEVER, NEVER, requestTimeout, NEVER, NEVER, NEVER);
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    server = new TestRedis(settings.with(timeouts).with(access), data);
    server.http.user("anna", "secret", Role.READ, Role.WRITE, Role.ADMIN);
    subscriber = connect("anna");
    commands = connect("anna");
  }

  private RespClient connect(String user) throws IOException {
    RespClient client = server.connect();
    clients.add(client);
    assertThat(client.ask("AUTH", user, "secret")).isEqualTo("+OK\r\n");
    return client;
  }

  @AfterEach
  void stop() throws IOException {
    for (RespClient client : clients) {
      client.close();
    }
    server.close();
  }

  @ParameterizedTest
  @CsvSource({
    "SUBSCRIBE news, PUBLISH news m, :1",
    "PSUBSCRIBE n*, PUBLISH news m, :1",
    "SSUBSCRIBE news, SPUBLISH news m, :1",
    "UNSUBSCRIBE old, PUBLISH old m, :0",
    "UNSUBSCRIBE old|UNSUBSCRIBE old|PING|SUBSCRIBE news, PUBLISH news m, :1",
    "SUBSCRIBE news, GET result, $-1",
    "SUBSCRIBE news, PUBSUB NUMSUB news, :1",
  })
  void aRequestDoesNotOvertakeASubscription(String subscriptions, String request, String replyEnd)
      throws IOException {
    start(NEVER);
    subscriber.ask("SUBSCRIBE", "old");
    CompletableFuture<Void> commit = sendAndHold(subscriptions.replace("|", "\r\n"));
    assertWaits(commands, request);
    commit.complete(null);
    assertThat(commands.reply()).endsWith(replyEnd + "\r\n");
  }

  @Test
  void norDoesATransaction() throws IOException {
    start(NEVER);
    commands.ask("MULTI");
    commands.ask("PUBLISH", "news", "m");
    CompletableFuture<Void> commit = sendAndHold("SUBSCRIBE news");
    assertWaits(commands, "EXEC");
    commit.complete(null);
    assertThat(commands.reply()).isEqualTo("*1\r\n:1\r\n");
  }

  /** The second request must not share the first one's log entry. */
  @Test
  void aRequestThatArrivesDuringTheWaitWaitsForLaterSubscriptions() throws IOException {
    start(NEVER);
    CompletableFuture<Void> commit = sendAndHold("SUBSCRIBE a");
    assertWaits(commands, "PUBLISH a m");
    subscriber.send("SUBSCRIBE b\r\n");
    assertWaits(commands, "PUBLISH b m");
    CompletableFuture<Void> next = new CompletableFuture<>();
    data.holdSubscriptions(next);
    commit.complete(null);
    commands.awaitInput(Duration.ofMillis(200));
    next.complete(null);
    assertThat(List.of(commands.reply(), commands.reply())).containsOnly(":1\r\n");
  }

  /** Some of the listeners have another I/O thread than their publisher. */
  @Test
  void aSubscriptionThatIsStillInItsSocketGoesFirst() throws IOException {
    start(NEVER);
    for (int i = 0; i < 12; i++) {
      RespClient listener = connect("anna");
      listener.ask("SUBSCRIBE", "old");
      listener.ask("UNSUBSCRIBE");
      assertIsCountedThoughUnread(listener, "c" + i, 0);
    }
  }

  /** No connection is known to subscribe, and the selector reports both sockets in any order. */
  @Test
  void aFirstSubscriptionGoesBeforeTheRequestsOfItsSelectorRound() throws IOException {
    start(NEVER, TestServer.oneIoThread());
    for (int i = 0; i < 12; i++) {
      RespClient listener = connect("anna");
      assertIsCountedThoughUnread(listener, "c" + i, 0);
      listener.endInput().rest();
    }
  }

  /** The listener comes from a pool, so it has sent other requests before. */
  @ParameterizedTest
  @CsvSource({"4, 0", "4, 1", "1, 1"})
  void aFirstSubscriptionGoesFirstOnAnyThreadAndBehindASelect(int threads, int database)
      throws IOException {
    start(NEVER, TestServer.settings().withIoThreads(threads));
    for (int i = 0; i < 12; i++) {
      RespClient listener = connect("anna");
      listener.ask("GET", "k");
      assertIsCountedThoughUnread(listener, "c" + i, database);
      listener.endInput().rest();
    }
  }

  @Test
  void soDoesOneOnAConnectionThatIsNotAcceptedYet() throws IOException {
    server = new TestRedis(TestServer.settings().withIoThreads(4), data);
    try (RespClient publisher = server.connect()) {
      publisher.ask("PING");
      for (int i = 0; i < 100; i++) {
        try (RespClient listener = server.connect()) {
          listener.send(request("SUBSCRIBE", "c" + i));
          assertThat(publisher.ask("PUBLISH", "c" + i, "m")).isEqualTo(":1\r\n");
        }
      }
    }
  }

  private void assertIsCountedThoughUnread(RespClient listener, String channel, int database)
      throws IOException {
    RespClient publisher = connect("anna");
    String select = request("SELECT", "" + database);
    publisher.send(select).reply();
    CompletableFuture<Void> sent = new CompletableFuture<>();
    server.occupyIoThread(listener, sent);
    try {
      listener.send((database == 0 ? "" : select) + request("SUBSCRIBE", channel));
      assertWaits(publisher, "PUBLISH " + channel + " m");
    } finally {
      sent.complete(null);
    }
    assertThat(publisher.reply()).isEqualTo(":1\r\n");
  }

  @Test
  void otherApplicationsAndHealthChecksDoNotWait() throws IOException {
    start(NEVER);
    server.http.user("carl", "secret", Role.READ);
    sendAndHold("SUBSCRIBE news");
    assertThat(connect("carl").ask("GET", "k")).isEqualTo(NIL);
    assertThat(commands.ask("PING")).isEqualTo("+PONG\r\n");
    commands.ask("MULTI");
    assertThat(commands.ask("GET", "k")).isEqualTo("+QUEUED\r\n");
    commands.ask("DISCARD");
    commands.ask("SELECT", "1");
    assertThat(commands.ask("GET", "k")).isEqualTo(NIL);
  }

  @Test
  void aClientThatHasNotLoggedInIsRefusedAtOnce() throws IOException {
    start(NEVER);
    server.http.user("default", "secret", Role.READ);
    subscriber = connect("default");
    sendAndHold("SUBSCRIBE news");
    assertThat(RespClient.askOnce(server.port(), "GET", "k")).startsWith("-NOAUTH ");
  }

  /** As the worker processes of one host do. */
  @Test
  void laterSubscribersDoNotDisplaceOneWhoseCommandsAreInFlight() throws IOException {
    start(NEVER);
    subscriber.ask("SUBSCRIBE", "old");
    CompletableFuture<Void> commit = sendAndHold("UNSUBSCRIBE old\r\nSUBSCRIBE news");
    for (int i = 0; i < 40; i++) {
      connect("anna").ask("UNSUBSCRIBE");
    }
    assertWaits(commands, "PUBLISH news m");
    commit.complete(null);
    assertThat(commands.reply()).isEqualTo(":1\r\n");
  }

  @Test
  void aSubscriptionBehindABlockedCallDelaysNobody() throws IOException {
    start(NEVER);
    subscriber.ask("HELLO", "3");
    subscriber.ask("SUBSCRIBE", "old");
    subscriber.send("BLPOP none 0\r\nSUBSCRIBE news\r\n");
    assertThat(commands.ask("GET", "k")).isEqualTo(NIL);
  }

  /** {@code UNSUBSCRIBE} is confirmed only after the client has read its messages. */
  @Test
  void aSubscriberThatDoesNotReadDelaysNobody() throws IOException {
    start(NEVER);
    subscriber.ask("SUBSCRIBE", "old");
    for (int i = 0; i < 24; i++) {
      assertThat(commands.ask("PUBLISH", "old", "m".repeat(1 << 20))).isEqualTo(":1\r\n");
    }
    subscriber.send("UNSUBSCRIBE old\r\nSUBSCRIBE news\r\n");
    assertThat(commands.ask("GET", "k")).isEqualTo(NIL);
  }

  @Test
  void theWaitEndsWhenTheSubscriberIsClosed() throws IOException {
    start(NEVER);
    String id = subscriber.ask("CLIENT", "ID").substring(1).strip();
    sendAndHold("SUBSCRIBE news");
    assertWaits(commands, "GET k");
    assertThat(connect("anna").ask("CLIENT", "KILL", "ID", id)).isEqualTo(":1\r\n");
    assertThat(commands.reply()).isEqualTo(NIL);
  }

  @Test
  void aRequestWaitsForABoundedNumberOfCommits() throws IOException {
    start(NEVER);
    CompletableFuture<Void> commit = sendAndHold("SUBSCRIBE a\r\nUNSUBSCRIBE a\r\n".repeat(500));
    assertWaits(commands, "GET k");
    while (!commands.awaitInput(Duration.ofMillis(20))) {
      assertThat(data.subscriptionUpdates()).isLessThan(200);
      CompletableFuture<Void> previous = commit;
      commit = hold(() -> previous.complete(null));
    }
    assertThat(commands.reply()).isEqualTo(NIL);
  }

  /** As when one of several groups has no majority. */
  @Test
  void requestsAreServedWhileSubscriptionsTimeOut() throws IOException {
    start(Duration.ofMillis(300));
    CompletableFuture<Void> commit = sendAndHold("SUBSCRIBE a\r\nSUBSCRIBE b");
    assertThat(commands.ask("GET", "k")).isEqualTo(NIL);
    assertThat(subscriber.reply()).startsWith("-CLUSTERDOWN ");
    assertThat(subscriber.reply()).startsWith("-CLUSTERDOWN ");

    // Each takes the request timeout to fail. If a GET waited as long, they would be used up.
    subscriber.send("SUBSCRIBE c\r\nPSUBSCRIBE c\r\n".repeat(100));
    for (int i = 0; i < 250; i++) {
      assertThat(commands.ask("GET", "k")).isEqualTo(NIL);
    }
    data.holdSubscriptions(CompletableFuture.completedFuture(null));
    commit.complete(null);
    for (int i = 1; i < 200; i++) {
      subscriber.reply();
    }
    assertThat(subscriber.reply()).startsWith("*3\r\n$10\r\npsubscribe\r\n");
  }

  @Test
  void consecutiveSubscriptionsShareACommit() throws IOException {
    start(NEVER);
    CompletableFuture<Void> commit = sendAndHold("PSUBSCRIBE first");
    StringBuilder requests = new StringBuilder();
    for (String command : List.of("SUBSCRIBE c", "UNSUBSCRIBE c")) {
      IntStream.range(0, 100).forEach(i -> requests.append(command).append(i).append("\r\n"));
    }
    subscriber.send(requests.toString());
    assertWaits(commands, "GET k");
    commit.complete(null);

    subscriber.reply();
    for (int i = 0; i < 100; i++) {
      assertThat(subscriber.reply()).endsWith("\nc" + i + "\r\n:" + (i + 2) + "\r\n");
    }
    for (int i = 0; i < 100; i++) {
      assertThat(subscriber.reply()).endsWith("\nc" + i + "\r\n:" + (100 - i) + "\r\n");
    }
    assertThat(data.subscriptionUpdates()).isEqualTo(3);
  }

  @Test
  void aRefusedSubscriptionDoesNotAffectItsNeighbours() throws IOException {
    start(NEVER);
    subscriber.send(
        "PSUBSCRIBE a\r\nPSUBSCRIBE " + "p".repeat(1025) + "\r\nPSUBSCRIBE\r\nPSUBSCRIBE b\r\n");
    subscriber.send("PUNSUBSCRIBE none\r\nPUNSUBSCRIBE\r\n");
    assertThat(subscriber.reply()).endsWith("\na\r\n:1\r\n");
    assertThat(subscriber.reply()).startsWith("-ERR a pattern has at most");
    assertThat(subscriber.reply()).startsWith("-ERR wrong number");
    assertThat(subscriber.reply()).endsWith("\nb\r\n:2\r\n");
    assertThat(subscriber.reply()).endsWith("\nnone\r\n:2\r\n");
    assertThat(subscriber.reply()).endsWith("\na\r\n:1\r\n");
    assertThat(subscriber.reply()).endsWith("\nb\r\n:0\r\n");
  }

  @Test
  void sentinelsChannelIsConfirmedThoughTheNextSubscriptionHasNoMajority() throws IOException {
    start(NEVER);
    sendAndHold("SUBSCRIBE +switch-master\r\nSUBSCRIBE news");
    assertThat(subscriber.reply()).endsWith("\n+switch-master\r\n:1\r\n");
  }

  private CompletableFuture<Void> sendAndHold(String requests) {
    return hold(() -> subscriber.send(requests + "\r\n"));
  }

  /** Returns the commit of the update that {@code cause} leads to, once that is proposed. */
  private CompletableFuture<Void> hold(ThrowingCallable cause) {
    CompletableFuture<Void> commit = new CompletableFuture<>();
    int before = data.subscriptionUpdates();
    data.holdSubscriptions(commit);
    assertThatCode(cause).doesNotThrowAnyException();
    Await.until(
        Duration.ofMinutes(1), () -> "no update", () -> data.subscriptionUpdates() > before);
    return commit;
  }

  private static void assertWaits(RespClient client, String request) throws IOException {
    assertThat(client.send(request + "\r\n").awaitInput(Duration.ofMillis(50)))
        .as("an early reply to %s", request)
        .isFalse();
  }
}
