package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.OverloadedException;
import io.raftwood.server.http.TestServer;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Calls that are sent without waiting: their order, what travels together, what fails. */
class CallOrderTest {
  private static final String SET_GET =
      RespClient.request("SET", "k", "1")
          + RespClient.request("INCR", "k")
          + RespClient.request("GET", "k")
          + RespClient.request("GET", "k")
          + RespClient.request("INCR", "k");
  private static final String REPLIES = "+OK\r\n:2\r\n$1\r\n2\r\n$1\r\n2\r\n:3\r\n";

  private static final Duration LIMIT = Duration.ofMinutes(5);

  private TestRedis server;

  @BeforeEach
  void start() throws IOException {
    server = new TestRedis(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private String replies(String sent) throws IOException {
    try (RespClient client = server.connect()) {
      return client.send(sent).endInput().rest();
    }
  }

  @Test
  void neighbouringWritesTravelTogetherAndReadsSeeThem() throws IOException {
    assertThat(replies(SET_GET)).isEqualTo(REPLIES);
    assertThat(server.store.bundles()).containsExactly(2);
  }

  @Test
  void neighbouringReadsOfAnotherNodeTravelTogetherToo() throws IOException {
    server.store.follow();
    assertThat(replies("GET a\r\n" + SET_GET)).isEqualTo("$-1\r\n" + REPLIES);
    assertThat(server.store.bundles()).containsExactly(2, 2);
  }

  @Test
  void longPipelinesAreAnsweredInOrder() throws IOException {
    int calls = 20_000;
    String sent = String.join("", Collections.nCopies(calls, "INCR n\r\n"));
    String expected =
        IntStream.rangeClosed(1, calls)
            .mapToObj(n -> ":" + n + "\r\n")
            .collect(Collectors.joining());
    assertThat(replies(sent + "GET n\r\n")).isEqualTo(expected + "$5\r\n20000\r\n");
  }

  @Test
  void manyLongValuesReachAClientThatReadsLate() throws IOException {
    String value = "v".repeat(1 << 20);
    String sent = RespClient.request("SET", "k", value) + "GET k\r\n".repeat(20);
    assertThat(replies(sent)).hasSize(5 + 20 * (value.length() + 12));
  }

  @Test
  void whatOnlyFailedForItsNeighboursIsAskedAgain() throws IOException {
    server.store.fail(new DiskFullException("data-0"), options -> options.bundle().isPresent());
    assertThat(replies("SET k 1\r\nDEL k\r\n")).isEqualTo("+OK\r\n:1\r\n");
    server.store.follow();
    server.store.fail(new OverloadedException("long"), options -> options.bundle().isPresent());
    assertThat(replies("GET a\r\nGET b\r\nGET c\r\n")).isEqualTo("$-1\r\n$-1\r\n$-1\r\n");
  }

  @Test
  void writesThatHadNoRoomTogetherAreRepeatedInTheirOrder() throws IOException {
    server.store.crowd();
    assertThat(replies(SET_GET)).isEqualTo(REPLIES);
  }

  @Test
  void failuresSayWhetherAnythingWasDone() throws IOException {
    for (RuntimeException nothing :
        new RuntimeException[] {
          new OverloadedException("why"),
          new GroupUnavailableException("why"),
          new DiskFullException("why"),
          new LevelTooLowException("why")
        }) {
      server.store.fail(nothing, options -> true);
      assertThat(replies("SET k 1\r\n"))
          .startsWith("-")
          .contains("nothing was done")
          .contains("why");
    }
    server.store.fail(new OutcomeUnknownException("why"), options -> true);
    assertThat(replies("SET k 1\r\n"))
        .isEqualTo("-ERR outcome unknown, the command may or may not take effect: why\r\n");
    server.store.fail(new IllegalStateException("secret"), options -> true);
    assertThat(replies("SET k 1\r\n")).startsWith("-ERR internal error").doesNotContain("secret");
  }

  @Test
  void readsOfManyKeysWaitForTheirTurnWhenListingsAreRefused() throws IOException {
    for (int i = 0; i < 64; i++) {
      server.http.shared().longReads().start(Deadline.after(LIMIT), CompletableFuture::new);
    }
    assertThat(replies("DBSIZE\r\n")).startsWith("-TRYAGAIN ");
    assertThat(replies("MGET" + " k".repeat(100) + "\r\n"))
        .isEqualTo("*100\r\n" + "$-1\r\n".repeat(100));
  }

  @Test
  void execAfterAFailedWatchDoesNothing() throws IOException {
    server.store.fail(new GroupUnavailableException("no leader"), options -> true);
    String transaction = "MULTI\r\nPING\r\nEXEC\r\n";
    String executed = "+OK\r\n+QUEUED\r\n*1\r\n+PONG\r\n";
    assertThat(replies("WATCH k\r\n" + transaction + transaction))
        .startsWith("-CLUSTERDOWN")
        .contains("+QUEUED\r\n-EXECABORT")
        .endsWith(executed);
    assertThat(replies("WATCH k\r\nUNWATCH\r\n" + transaction)).endsWith(executed);
  }

  @Test
  void listingsKeepTheirPlace() throws IOException {
    assertThat(replies("SET k 1\r\nDBSIZE\r\nDEL k\r\nDBSIZE\r\n"))
        .isEqualTo("+OK\r\n:1\r\n:1\r\n:0\r\n");
  }
}
