package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.cluster.user.Role;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.memory.ByteBudget;
import io.raftwood.memory.MemoryPlan;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Transactions between connections, and what they may have; {@code transactions.txt} has more. */
class TransactionsTest {
  /** Values of at most 64 KiB, 256 KiB in all. */
  private static final HttpLimits SMALL =
      new HttpLimits(16_384, 100, 100, 1_000, 1 << 16, 1 << 18, 10);

  private static final String OK = "+OK\r\n";
  private static final String QUEUED = "+QUEUED\r\n";
  private static final String ABORTED =
      "-EXECABORT Transaction discarded because of previous errors.\r\n";
  private static final String CHANGED = "*-1\r\n";

  private TestRedis server;
  private RespClient client;
  private RespClient other;

  @BeforeEach
  void start() throws IOException {
    server = new TestRedis(TestServer.settings(), new InMemoryRedis());
    client = server.connect();
    other = server.connect();
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    other.close();
    server.close();
  }

  /** The last reply to calls that are sent at once. */
  private static String last(RespClient client, String... calls) throws IOException {
    client.send(String.join("\r\n", calls) + "\r\n");
    String reply = "";
    for (int i = 0; i < calls.length; i++) {
      reply = client.reply();
    }
    return reply;
  }

  @Test
  void nobodySeesWhatIsPutOff() throws IOException {
    assertThat(last(client, "MULTI", "SET k 1", "INCR k")).isEqualTo(QUEUED);
    assertThat(last(other, "GET k")).isEqualTo("$-1\r\n");
    assertThat(last(client, "EXEC")).isEqualTo("*2\r\n+OK\r\n:2\r\n");
    assertThat(last(other, "GET k")).isEqualTo("$1\r\n2\r\n");
  }

  @Test
  void whatOthersChangeIsNoticed() throws IOException {
    last(client, "SET k 1", "WATCH k", "GET k", "MULTI", "INCR k");
    assertThat(last(client, "EXEC")).isEqualTo("*1\r\n:2\r\n");
    last(client, "WATCH k", "GET k", "MULTI", "INCR k");
    assertThat(last(other, "SET k 2")).isEqualTo(OK);
    assertThat(last(client, "EXEC")).isEqualTo(CHANGED);
    assertThat(last(client, "GET k")).isEqualTo("$1\r\n2\r\n");
  }

  @Test
  void aWatchThatFailedBesideAnotherCountsAsAChange() throws IOException {
    assertThat(client.ask("WATCH", "k".repeat(100_000))).startsWith("-ERR");
    assertThat(last(client, "WATCH k", "MULTI", "INCR k", "EXEC")).isEqualTo(CHANGED);
    assertThat(last(client, "WATCH k", "MULTI", "INCR k", "EXEC")).isEqualTo("*1\r\n:1\r\n");
  }

  @Test
  void lackOfMemoryForAWatchLeavesNoTransactionUnguarded() throws IOException {
    String key = "k".repeat(40_000);
    server.http.shared().replies().acquire(1L << 40);
    assertThat(client.ask("WATCH", key + 1, key + 2)).startsWith("-TRYAGAIN");
    assertThat(last(client, "MULTI", "INCR k", "EXEC")).isEqualTo(ABORTED);

    assertThat(client.ask("WATCH", "k".repeat(20_000))).isEqualTo(OK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SET job 1; DEL job",
        "SET job 1; GETDEL job",
        "SET job 1; PEXPIREAT job 1",
        "SET job 1; FLUSHDB",
        "SET job 1; RENAME job other",
        "SET job 1; MOVE job 1",
        "SET other 1; RENAME other job; RENAME job other",
        "HSET other f 1; COPY other job; HDEL job f",
        "SELECT 1; SADD job m; MOVE job 0; SELECT 0; SPOP job",
        "RPUSH job 1; BLPOP job 1",
        "XGROUP CREATE job g $ MKSTREAM; UNLINK job",
        "BF.RESERVE job 0.1 10; DEL job",
        "JSON.SET job $ 1; JSON.DEL job",
        "MULTI; SET job 1; DEL job; EXEC",
        "EVAL \"redis.call('incr','job') redis.call('del','job')\" 0"
      })
  void aKeyThatCameAndWentHasChanged(String calls) throws IOException {
    assertThat(last(client, "WATCH none job")).isEqualTo(OK);
    assertThat(last(other, calls.split("; "))).doesNotStartWith("-");
    assertThat(last(other, "EXISTS job")).isEqualTo(":0\r\n");
    assertThat(last(client, "WATCH job", "MULTI", "SET done 1", "EXEC")).isEqualTo(CHANGED);
    assertThat(last(client, "WATCH job", "MULTI", "INCR done", "EXEC")).isEqualTo("*1\r\n:1\r\n");
  }

  @Test
  void aMissingKeyIsNotChangedByOtherKeysOrByWhatPrecededItsWatch() throws IOException {
    last(client, "WATCH first");
    last(other, "SET job 1", "DEL job");
    last(client, "WATCH job");
    last(other, "RPUSH jobs 1", "LPOP jobs", "DEL job", "SET job 1 XX", "FLUSHALL");
    last(other, "SELECT 1", "SET job 1", "DEL job");
    assertThat(last(client, "MULTI", "INCR job", "EXEC")).isEqualTo("*1\r\n:1\r\n");
  }

  @Test
  void aLongPipelineIsOneTransaction() throws IOException {
    int calls = 10_000;
    client.send("MULTI\r\n" + "INCR n\r\n".repeat(calls) + "EXEC\r\nGET n\r\n").endInput();
    String replies = client.rest();
    assertThat(replies).startsWith(OK + QUEUED.repeat(calls) + "*" + calls + "\r\n:1\r\n:2\r\n");
    assertThat(replies).endsWith(":10000\r\n$5\r\n10000\r\n");
  }

  @Test
  void manyReadsAreOneTransaction() throws IOException {
    String value = "v".repeat(10_000);
    client.send(RespClient.request("SET", "k", value) + "MULTI\r\n" + "GET k\r\n".repeat(1_000));
    client.send("PING\r\nEXEC\r\n").endInput();
    String expected =
        OK
            + OK
            + QUEUED.repeat(1_001)
            + "*1001\r\n"
            + ("$10000\r\n" + value + "\r\n").repeat(1_000)
            + "+PONG\r\n";
    assertThat(client.rest().equals(expected)).isTrue();
  }

  @Test
  void longRepliesTakeTheMemoryForAnswers() throws IOException {
    int length = 20_000_000;
    ByteBudget replies = server.http.shared().replies();
    assertThat(client.ask("SET", "k", "v".repeat(length))).isEqualTo(OK);
    client.send("MULTI\r\nGET k\r\nEXEC\r\n");
    Await.until(Duration.ofSeconds(60), () -> "held", () -> replies.used() > length);
    replies.acquire(50_000_000);
    assertThat(last(other, "MULTI", "GET k", "EXEC")).startsWith("-TRYAGAIN ");
    assertThat(client.reply() + client.reply()).isEqualTo(OK + QUEUED);
    assertThat(client.reply()).hasSizeGreaterThan(length);
    Await.until(Duration.ofSeconds(60), () -> "taken", () -> replies.used() == 50_000_000);
  }

  @Test
  void itsMemoryIsThatOfAllRequests() throws IOException {
    try (TestRedis small = new TestRedis(TestServer.settings().with(SMALL), new InMemoryRedis());
        RespClient one = small.connect()) {
      String set = RespClient.request("SET", "k", "v".repeat(50_000));
      assertThat(one.send("MULTI\r\n" + set + set).reply()).isEqualTo(OK);
      assertThat(one.reply()).isEqualTo(QUEUED);
      assertThat(one.reply()).isEqualTo(QUEUED);
      assertThat(small.http.shared().budget().used()).isGreaterThan(100_000);
      assertThat(one.send(set).reply())
          .isEqualTo("-ERR the request is too long: its arguments may have 131072 bytes\r\n");
      assertThat(one.send(set).reply()).isEqualTo(QUEUED);
      assertMemoryIsFree(small);
      assertThat(one.ask("SET", "k", "1")).isEqualTo(QUEUED);
      assertThat(one.ask("EXEC")).isEqualTo(ABORTED);
      assertMemoryIsFree(small);
      assertThat(one.send("MULTI\r\n" + set + set + "EXEC\r\n").reply()).isEqualTo(OK);
      assertThat(one.reply() + one.reply() + one.reply())
          .isEqualTo(QUEUED + QUEUED + "*2\r\n+OK\r\n+OK\r\n");
      assertThat(one.send("MULTI\r\n" + set + "DISCARD\r\n").reply()).isEqualTo(OK);
      assertThat(one.reply() + one.reply()).isEqualTo(QUEUED + OK);
      assertMemoryIsFree(small);
      one.send("MULTI\r\n" + set + set).endInput().rest();
      assertMemoryIsFree(small);
    }
  }

  @Test
  void aTenthOfTheLargestFitsIntoATenthOfTheDefaultMemory() throws IOException {
    int calls = 10_000;
    ByteBudget account = server.http.shared().budget().account();
    account.acquire(account.limit() - MemoryPlan.CLIENT_MEMORY.bytes(512 << 20) / 10);
    String set = RespClient.request("SET", "k00000", "v".repeat(303));
    client.send("MULTI\r\n" + set.repeat(calls) + "EXEC\r\n");
    client.bytes(OK.length() + calls * QUEUED.length());
    assertThat(client.reply()).isEqualTo("*" + calls + "\r\n" + OK.repeat(calls));
  }

  @Test
  void theCopiesOfAReadOnlyTransactionDoNotCountAgainstItsReply() throws IOException {
    int calls = 10_000;
    assertThat(client.ask("SET", "k", "v".repeat(30_000_000))).isEqualTo(OK);
    ByteBudget account = server.http.shared().budget().account();
    account.acquire(account.limit() - MemoryPlan.CLIENT_MEMORY.bytes(512 << 20) / 10);
    String get = RespClient.request("GET", "k".repeat(303));
    client.send("MULTI\r\n" + get.repeat(calls - 1) + "GET k\r\nEXEC\r\n");
    client.bytes(OK.length() + calls * QUEUED.length());
    assertThat(client.bytes(6)).isEqualTo("*" + calls);
  }

  private static void assertMemoryIsFree(TestRedis server) {
    Await.until(
        Duration.ofSeconds(60),
        () -> "memory is held: " + server.http.shared().budget().used(),
        () -> server.http.shared().budget().used() == 0);
  }

  @Test
  void watchedKeysTakeMemoryToo() throws IOException {
    try (TestRedis small = new TestRedis(TestServer.settings().with(SMALL), new InMemoryRedis());
        RespClient one = small.connect()) {
      String key = "k".repeat(50_000);
      assertThat(one.ask("WATCH", key + 1)).isEqualTo(OK);
      assertThat(one.ask("WATCH", key + 2)).isEqualTo(OK);
      assertThat(one.ask("WATCH", key + 3)).startsWith("-ERR the request is too long");
      assertThat(one.ask("UNWATCH")).isEqualTo(OK);
      assertMemoryIsFree(small);
    }
  }

  @Test
  void whatWouldBeAnsweredAtLengthNeedsRoom() throws IOException {
    String value = "v".repeat(100_000);
    assertThat(client.ask("SET", "k", value)).isEqualTo(OK);
    server.http.shared().replies().acquire(1L << 40);
    assertThat(last(client, "MULTI", "GET k", "EXEC")).startsWith("-TRYAGAIN ");
    assertThat(client.ask("ECHO", value)).startsWith("-TRYAGAIN ");
    assertThat(last(client, "MULTI", "ECHO " + value.substring(1, 20_000), "EXEC"))
        .startsWith("-TRYAGAIN ");
    assertThat(last(client, "MULTI", "INCR n", "PING", "EXEC")).isEqualTo("*2\r\n:1\r\n+PONG\r\n");
  }

  @Test
  void repliesAboutTheNodeCountInTheLimitOfReplies() throws IOException {
    int fitting = (33 << 20) / client.ask("COMMAND").length();
    String begin = "MULTI\r\nINCR n\r\nCLIENT SETNAME other\r\n";
    client.send(begin + "COMMAND\r\n".repeat(fitting + 1) + "EXEC\r\n");
    client.bytes(OK.length() + (fitting + 3) * QUEUED.length());
    assertThat(client.bytes(21)).isEqualTo("-ERR nothing was done");
    client.reply();
    assertThat(last(client, "CLIENT GETNAME")).isEqualTo("$-1\r\n");
    assertThat(last(client, "MULTI", "INCR n", "CLIENT SETNAME a", "CLIENT GETNAME", "EXEC"))
        .isEqualTo("*3\r\n:1\r\n+OK\r\n$1\r\na\r\n");
    assertThat(server.http.shared().budget().account().used()).isZero();
  }

  /** Afterwards its reply could not be refused. */
  @Test
  void aWriteThatAnswersWithValuesNeedsRoomBeforeItIsDone() throws IOException {
    assertThat(client.ask("SET", "k", "v")).isEqualTo(OK);
    ByteBudget replies = server.http.shared().replies();
    replies.acquire(replies.limit());
    assertThat(last(client, "SET other 1", "GETDEL k")).startsWith("-TRYAGAIN ");
    assertThat(last(client, "MULTI", "GET k", "DEL k", "EXEC")).startsWith("-TRYAGAIN ");
    replies.release(replies.limit());
    assertThat(last(client, "GETDEL k")).isEqualTo("$1\r\nv\r\n");
  }

  /** Others need the memory. */
  @Test
  void whoLeavesALongTransactionOpenIsDisconnected() throws IOException {
    Duration brief = Duration.ofMillis(300);
    HttpTimeouts timeouts =
        new HttpTimeouts(
            HttpTimeouts.DEFAULT.head(),
            HttpTimeouts.DEFAULT.keepAlive(),
            HttpTimeouts.DEFAULT.request(),
            HttpTimeouts.DEFAULT.stall(),
            brief,
            HttpTimeouts.DEFAULT.linger());
    try (TestRedis hasty =
            new TestRedis(TestServer.settings().with(timeouts), new InMemoryRedis());
        RespClient one = hasty.connect()) {
      one.send("MULTI\r\n" + RespClient.request("SET", "k", "v".repeat(50_000)));
      assertThat(one.rest()).isEqualTo(OK + QUEUED);
      assertMemoryIsFree(hasty);
    }
  }

  @Test
  void whatAUserMayNotDoIsNotPutOff() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    try (TestRedis closed = new TestRedis(TestServer.settings().with(access), new InMemoryRedis());
        RespClient one = closed.connect()) {
      closed.http.user("default", "pd", Role.ADMIN);
      closed.http.user("anna", "pa", Role.READ);
      assertThat(one.ask("MULTI")).startsWith("-NOAUTH ");
      assertThat(one.ask("AUTH", "anna", "pa")).isEqualTo(OK);
      assertThat(last(one, "MULTI", "GET k")).isEqualTo(QUEUED);
      assertThat(one.ask("SET", "k", "1"))
          .isEqualTo("-NOPERM this user has no permissions to run the 'set' command\r\n");
      assertThat(one.ask("EXEC")).isEqualTo(ABORTED);
      assertThat(last(one, "MULTI", "GET k", "EXEC")).isEqualTo("*1\r\n$-1\r\n");
      assertThat(last(one, "MULTI", "GET k")).isEqualTo(QUEUED);
      closed.http.user("anna", "pa", Role.WRITE);
      assertThat(one.ask("EXEC")).startsWith("-NOPERM ");
    }
  }

  @Test
  void anUnknownOutcomeIsToldOnce() throws IOException {
    try (TestRedis failing = new TestRedis(TestServer.settings());
        RespClient one = failing.connect()) {
      failing.store.fail(new OutcomeUnknownException("why"), options -> true);
      one.send("MULTI\r\n" + String.join("", Collections.nCopies(3, "INCR k\r\n")) + "EXEC\r\n");
      assertThat(one.endInput().rest())
          .isEqualTo(
              OK
                  + QUEUED.repeat(3)
                  + "-ERR outcome unknown, the command may or may not take effect: why\r\n");
    }
  }
}
