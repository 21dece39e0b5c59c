package io.raftwood.server.redis;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.client.RespClient;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.TakenCounts;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.server.http.TestServer;
import io.raftwood.slot.RoutingKey;
import java.io.IOException;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Pipelines that read and write in turn, on the real state machines. */
class MixedPipelineTest {
  private final InMemoryRedis data = new InMemoryRedis();

  @Test
  void writesAndTheReadsBetweenThemShareALogEntry() throws IOException {
    long before = entries();

    String replies = replies(data, "INCR n\r\nGET n\r\n".repeat(9));

    assertThat(replies)
        .isEqualTo(
            IntStream.rangeClosed(1, 9)
                .mapToObj(n -> ":" + n + "\r\n$1\r\n" + n + "\r\n")
                .collect(Collectors.joining()));
    assertThat(entries() - before).isEqualTo(1);
  }

  @Test
  void readsThatDoNotFitIntoAResultStillSeeNoLaterWrite() throws IOException {
    String value = "v".repeat(5 << 20);
    data.call("SET", "k", value);

    String replies = replies(data, "INCR n\r\nGET k\r\nGET k\r\nDEL k\r\nGET k\r\nINCR n\r\n");

    assertThat(replies.replace(value, "V"))
        .isEqualTo(":1\r\n" + "$5242880\r\nV\r\n".repeat(2) + ":1\r\n$-1\r\n:2\r\n");
  }

  @Test
  void theSplitGuardCountsEachRequestOnceHoweverItIsSent() throws IOException {
    TestBackend backend = new TestBackend(data);

    String requests =
        "SINTER a b;MSET x 1 y 1;GET x;MSET x 2 y 2;CLIENT TRACKING ON OPTIN;CLIENT CACHING YES;"
            + "SUNION a b;WATCH c;SDIFF a b;";

    assertThat(replies(backend, requests.replace(";", "\r\n"))).doesNotContain("-");

    TakenCounts taken = TakenCounts.from(backend.crossings());
    assertThat(taken.across('b', data.rule())).hasToString("{sdiff=1, sinter=1, sunion=1}");
    assertThat(taken.across('y', data.rule())).hasToString("{mset=2}");
  }

  @Test
  void aRefusedRunIsSentAgainCallByCall() throws IOException {
    assertThat(replies(failing(new DiskFullException("full")), "DEL k\r\nGET k\r\nINCR k\r\n"))
        .isEqualTo(":0\r\n$-1\r\n:1\r\n");
  }

  @Test
  void aRunOfUnknownOutcomeIsNotSentAgain() throws IOException {
    String replies =
        replies(
            failing(new OutcomeUnknownException("lost")), "INCR k\r\nGET k\r\nINCR k\r\nGET k\r\n");

    assertThat(replies)
        .matches(
            "-ERR outcome unknown.*\r\n-CLUSTERDOWN .*\r\n-ERR outcome unknown.*\r\n\\$-1\r\n");
  }

  @Test
  void randomPipelinesAreAnsweredAsTheirCallsAreOneByOne() throws IOException {
    List<String> forms =
        List.of(
            "SET # 1",
            "INCR #",
            "GET #",
            "MGET # k0",
            "DEL #",
            "HSET # f v",
            "HGET # f",
            "HGETALL #",
            "RPUSH # e",
            "LPOP #",
            "LLEN #",
            "GETDEL #",
            "TYPE #",
            "EXPIRE # 9",
            "TTL #",
            "MULTI\r\nINCR #\r\nGET #\r\nEXEC\r\nMULTI\r\nRPUSH # e\r\nEXEC",
            "MULTI\r\nDEL #\r\nBLPOP # 0\r\nEXEC",
            "MULTI\r\nSET # 2\r\nSELECT 1\r\nEXEC",
            "MULTI\r\nSET # 3\r\nGET\r\nEXEC",
            "MULTI\r\nSET # 4\r\nDISCARD",
            "MULTI\r\nGET #\r\nEXEC",
            "WATCH #",
            "SELECT 1",
            "SELECT 0",
            "GET",
            "ZADD # 1 m",
            "ZSCORE # m",
            "RENAME # k1");
    SplittableRandom random = new SplittableRandom(1);
    List<String> calls =
        Stream.generate(() ->
                forms.get(random.nextInt(forms.size())).replace("#", "k" + random.nextInt(4))
                    + "\r\n")
            .limit(3_000)
            .toList();
    StringBuilder oneByOne = new StringBuilder();
    try (TestRedis server = new TestRedis(TestServer.settings(), new InMemoryRedis());
        RespClient client = server.connect()) {
      for (String call : String.join("", calls).split("(?<=\n)", 0)) {
        oneByOne.append(client.send(call).reply());
      }
    }

    assertThat(replies(data, String.join("", calls))).isEqualTo(oneByOne.toString());
  }

  @Test
  void aTransactionThatItsBundleHasCrowdedOutIsSentAgainAndNoOther() throws IOException {
    AtomicInteger sent = new AtomicInteger();
    RedisStore crowding =
        (command, options) ->
            sent.incrementAndGet() == 2
                ? CompletableFuture.completedFuture(new Replicated<>(RedisErrors.CROWDED, 1, false))
                : data.execute(command, options);

    String replies =
        replies(crowding, transactions("INCR a", "INCR b", "INCR c", "INCR c") + "GET b\r\n");

    assertThat(replies.replace("+OK\r\n+QUEUED\r\n*1\r\n", ""))
        .isEqualTo(":1\r\n:1\r\n:1\r\n:2\r\n$1\r\n1\r\n");
    assertThat(sent).hasValue(4 + 1 + 1);
  }

  @Test
  void transactionsOfUnknownOutcomeAreNotSentAgain() throws IOException {
    RedisStore lost = failing(new OutcomeUnknownException("lost"));

    assertThat(replies(lost, transactions("INCR k", "INCR k") + "GET k\r\n"))
        .matches("(\\+OK\r\n\\+QUEUED\r\n-ERR outcome unknown.*\r\n){2}\\$-1\r\n");
  }

  private static String transactions(String... calls) {
    return Stream.of(calls).map("MULTI\r\n%s\r\nEXEC\r\n"::formatted).collect(Collectors.joining());
  }

  /** A store whose transactions fail. */
  private RedisStore failing(ReplicationException failure) {
    GroupClient client =
        new GroupClient() {
          @Override
          public CompletableFuture<Replicated<Bytes>> write(
              RoutingKey key, int family, Bytes command, RequestOptions options) {
            return family == Family.REDIS.id()
                ? data.write(key, family, command, options)
                : CompletableFuture.failedFuture(failure);
          }

          @Override
          public CompletableFuture<Replicated<Bytes>> read(
              RoutingKey key, Query query, RequestOptions options) {
            return data.read(key, query, options);
          }
        };
    return new ReplicatedRedisStore(client, data, database -> false);
  }

  private long entries() {
    return Position.read(data.tablet()).index();
  }

  private static String replies(RedisStore store, String sent) throws IOException {
    return replies(new TestBackend(store), sent);
  }

  private static String replies(TestBackend backend, String sent) throws IOException {
    try (TestRedis server = new TestRedis(TestServer.settings(), backend);
        RespClient client = server.connect()) {
      return client.send(sent).endInput().rest();
    }
  }
}
