package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Checkout;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.RawClient.Response;
import io.raftwood.server.http.call.Route;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Revisions over HTTP: {@code ETag}, {@code If-Match}, {@code If-None-Match} and {@code rev}. */
class PreconditionsTest {
  private final OneReplica replica = new OneReplica();
  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    replica.raise(FeatureLevel.NEWEST);
    server = new TestServer(TestServer.settings(), replica::in);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aLateUnlockDoesNotFreeTheLockOfAnother() throws IOException {
    Response first = ask("/put?key=lock&val=a", "If-None-Match: *");
    Response refused = ask("/put?key=lock&val=b", "If-None-Match: *");
    assertThat(summary(first)).isEqualTo("200 \"1\"");
    assertThat(summary(refused)).isEqualTo("412 precondition-failed\"1\"");
    ask("/del?key=lock");

    Response second = ask("/put?key=lock&val=b", "If-None-Match: *");

    assertThat(second.header("Version")).isEqualTo(first.header("Version"));
    assertThat(summary(ask("/del?key=lock", "If-Match: \"1\"")))
        .isEqualTo("412 precondition-failed\"3\"");
    assertThat(ask("/get?key=lock").text()).isEqualTo("b");
    assertThat(summary(ask("/del?key=lock", "If-Match: \"3\""))).isEqualTo("200 ");
    assertThat(summary(ask("/del?key=lock", "If-Match: *"))).isEqualTo("412 precondition-failed");
  }

  @Test
  void everyKindOfRecordHasItsRevisionInEveryDatabase() throws IOException {
    for (String base : List.of("/", "/db/3/")) {
      for (String[] calls :
          new String[][] {
            {"put?key=k&val=1", "get?key=k", "exist?key=k", "del?key=k"},
            {"hset?tb=h&key=f&val=1", "hget?tb=h&key=f", "hexist?tb=h&key=f", "hdel?tb=h&key=f"},
            {"hincrby?tb=h&key=n&val=1", "hget?tb=h&key=n", "hexist?tb=h&key=n", "hdel?tb=h&key=n"},
            {"sadd?tb=s", "sismember?tb=s", "sismember?tb=s", "srem?tb=s"},
            {"zadd?tb=z&score=1&opt=1", "zscore?tb=z", "zismember?tb=z", "zrem?tb=z"}
          }) {
        String body = calls[0].matches("[sz]add.*") ? "member" : "";
        String tag = post(base + calls[0], body, "If-None-Match: *").header("ETag");
        assertThat(tag).as(calls[0]).matches("\"\\d+\"");
        assertThat(post(base + calls[1], body).header("ETag")).isEqualTo(tag);
        String next = post(base + calls[0], body, "If-Match: " + tag).header("ETag");
        assertThat(post(base + calls[2], body).header("ETag")).isEqualTo(next).isNotEqualTo(tag);
        assertThat(post(base + calls[0], body, "If-Match: " + tag).status()).isEqualTo(412);
        assertThat(post(base + calls[3], body, "If-Match: " + tag).status()).isEqualTo(412);
        assertThat(post(base + calls[3], body, "If-Match: " + next).status()).isEqualTo(200);
      }
    }
  }

  @Test
  void aChangeOfTheExpiryIsAConditionalWriteLikeAnyOther() throws IOException {
    ask("/put?key=k&val=v");

    assertThat(summary(post("/expire?key=k&expires-in=60", "", "If-Match: \"1\"")))
        .isEqualTo("200 \"2\"");
    assertThat(summary(post("/persist?key=k", "", "If-Match: \"1\"")))
        .isEqualTo("412 precondition-failed\"2\"");
    assertThat(summary(post("/persist?key=k", "", "If-Match: \"2\""))).isEqualTo("200 \"3\"");
    assertThat(post("/persist?key=k", "", "If-Match: \"3\"").header("Error"))
        .isEqualTo("no-expiry");
  }

  @Test
  void belowLevel10AWriteCannotCompareARevision() {
    Query record =
        new Query(
            Family.KV.id(), KvQueryCodec.encode(new KvQuery.Exist(RecordId.key(Bytes.of(1)))));
    Transaction compares =
        new Transaction(
            List.of(new Transaction.Condition(true, record, Expectation.ofRevision(7))),
            List.of(),
            List.of());
    Command command = Command.of(Family.TRANSACTION.id(), TransactionCodec.encode(compares));
    LevelGate gate = new LevelGate("data-0", List.of(new KvMachine()));

    assertThat(gate.refusal(command, 9)).isPresent();
    assertThat(gate.refusal(command, 10)).isEmpty();
    assertThat(TransactionCodec.decode(command.payload())).isEqualTo(compares);
  }

  @Test
  void readsAndWritesCompareTagsAsHttpSays() throws IOException {
    // The headers, with # for the record's revision, and the status of a GET.
    for (String[] sample :
        new String[][] {
          {"If-Match: \"#\"", "200"},
          {"if-match: \"a,b\", ,W/\"7\",\"#\" ,", "200"},
          {"If-Match: \"x\"|If-Match: \"#\"", "200"},
          {"If-Match: *", "200"},
          {"If-Match: W/\"#\"", "412"},
          {"If-Match: \"0#\", \"\", \"0\", \"99999999999999999999\"", "412"},
          {"If-None-Match: \"999\", \"0\"", "200"},
          {"If-None-Match: \"999\", W/\"#\"", "304"},
          {"If-None-Match: *", "304"},
          {"If-Match: *|If-None-Match: \"999\"", "200"},
          {"If-Match: *|If-None-Match: \"#\"", "304"},
          {"If-Match: \"#\"|If-None-Match: *", "304"},
          {"If-Match: \"999\"|If-None-Match: \"#\"", "412"}
        }) {
      ask("/put?key=k&val=old");
      String tag = ask("/get?key=k").header("ETag");
      String[] headers = sample[0].replace("#", tag.replace("\"", "")).split("\\|");
      boolean met = sample[1].equals("200");

      Response read = server.ask("HEAD", "/get?key=k", headers);
      assertThat(read.status() + " " + read.header("ETag"))
          .as(sample[0])
          .isEqualTo(sample[1] + " " + tag);
      assertThat(post("/get?key=k", "", headers).status()).as(sample[0]).isEqualTo(met ? 200 : 412);
      assertThat(ask("/put?key=k&val=new", headers).status())
          .as(sample[0])
          .isEqualTo(met ? 200 : 412);
      assertThat(ask("/get?key=k").text()).isEqualTo(met ? "new" : "old");
    }
    assertThat(summary(ask("/get?key=none", "If-Match: *"))).isEqualTo("404 not-found");
  }

  @Test
  void aResponseOf304HasNoBodyAndKeepsTheConnection() throws IOException {
    ask("/put?key=k&val=value");
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("GET", "/get?key=k", "If-None-Match: \"1\""));
      Response unchanged = client.read(true).orElseThrow();

      assertThat(summary(unchanged)).isEqualTo("304 not-modified\"1\"");
      assertThat(unchanged.header("Content-Length")).isEmpty();
      assertThat(client.ask("GET", "/get?key=k").text()).isEqualTo("value");
    }
  }

  @Test
  void aMalformedHeaderChangesNothing() throws IOException {
    for (String value :
        List.of("", "1", "\"1", "\"1\" \"2\"", "*, \"1\"", "w/\"1\"", "\"1\"x", ",", "\"1 2\"")) {
      for (String name : List.of("If-Match", "If-None-Match")) {
        assertThat(ask("/put?key=k&val=v", name + ": " + value).header("Error"))
            .as(value)
            .isEqualTo("malformed-parameter:" + name);
        assertThat(ask("/get?key=k", name + ": " + value).header("Error"))
            .isEqualTo("malformed-parameter:" + name);
      }
    }
    assertThat(ask("/put?key=k&val=v", "If-None-Match: " + "\"1\",".repeat(65)).header("Error"))
        .isEqualTo("too-long:If-None-Match");
    assertThat(ask("/get?key=k").status()).isEqualTo(404);
  }

  @Test
  void aRetryGetsTheFirstResultAndAWriteKeepsItsOwnRefusals() throws IOException {
    String[] once = {"If-None-Match: *", "Idempotency-Key: a"};
    ask("/put?key=k&val=1", once);
    ask("/put?key=k&val=2");

    assertThat(summary(ask("/put?key=k&val=1", once))).isEqualTo("200 \"1\"");
    assertThat(ask("/put?key=k&val=3&ver=9", "If-Match: \"2\"").header("Error"))
        .isEqualTo("version-conflict");
    assertThat(ask("/put?key=k&val=1", "If-Match: *", once[1]).status()).isNotEqualTo(200);
    assertThat(ask("/get?key=k").text()).isEqualTo("2");
  }

  @Test
  void everyOtherWriteRefusesTheHeaders() throws IOException {
    List<Route> writes = server.routes().stream().filter(Route::changes).toList();
    assertThat(writes)
        .extracting(Route::operation)
        .contains("cache/put", "dt/insert", "batch", "txn", "flush", "redis", "set_table");
    for (Route route : writes) {
      String method = route.method().isEmpty() ? "POST" : route.method();
      String error = server.ask(method, route.path(), "If-None-Match: *").header("Error");
      boolean ofOneRecord =
          route.operation().matches("put|hset|hincrby|h?del|[sz](add|rem)|[hsz]?(expire|persist)");
      assertThat("unsupported-precondition:If-None-Match".equals(error))
          .as(route.path())
          .isNotEqualTo(ofOneRecord);
    }
  }

  @Test
  void strictModeIgnoresTheHeadersOnlyWhereTheOriginalDoes() throws IOException {
    server.close();
    server = new TestServer(TestServer.settings().with(HustdbDialect.STRICT), replica::in);

    assertThat(summary(ask("/put?key=k&val=1&rev=9", "If-Match: 9"))).isEqualTo("200 ");
    assertThat(summary(ask("/get?key=k", "If-None-Match: *"))).isEqualTo("200 ");
    assertThat(ask("/db/0/del?key=k", "If-Match: *").header("Error"))
        .isEqualTo("unsupported-precondition:If-Match");
    assertThat(post("/txn", "{}", "If-Match: *").header("Error"))
        .isEqualTo("unsupported-precondition:If-Match");
  }

  @Test
  void aTransactionReadsAndExpectsRevisions() throws IOException {
    String take =
        """
        {"if":"exist","key":"k","rev":0}
        {"then":"put","key":"k","val":"v"}
        {"then":"get","key":"k"}\
        """;
    assertThat(post("/txn", take).text())
        .contains("{\"status\":200,\"version\":1,\"rev\":1,\"body\":\"v\"}");
    assertThat(post("/txn", take).text()).contains("else");
    ask("/del?key=k");
    post("/txn", take);

    assertThat(post("/txn", "{\"if\":\"get\",\"key\":\"k\",\"ver\":1,\"rev\":1}").text())
        .contains("else");
    assertThat(post("/txn", "{\"if\":\"get\",\"key\":\"k\",\"ver\":1,\"rev\":3}").text())
        .contains("then");
    assertThat(post("/txn", "{\"if\":\"get\",\"key\":\"k\",\"ver\":0,\"rev\":3}").text())
        .contains("else");
    assertThat(post("/txn", "{\"if\":\"get\",\"key\":\"k\",\"rev\":-1}").header("Error"))
        .endsWith("rev is no revision");
  }

  @Test
  void aWriteRefusesAGuardThatItWouldIgnore() throws IOException {
    String misplaced = "misspelled-guard:rev, use the header If-Match, or a condition of /txn";
    assertThat(ask("/put?key=k&val=v&ver=1&rev=1").header("Error")).isEqualTo(misplaced);
    assertThat(ask("/cache/put?key=k&val=v&rev=0").header("Error"))
        .isEqualTo("malformed-parameter:rev");
    assertThat(
            post(
                    "/dt/delete",
                    "tree_id=t&key=k&rev=1",
                    "Content-Type: application/x-www-form-urlencoded")
                .header("Error"))
        .isEqualTo(misplaced);
    assertThat(post("/txn", "{\"then\":\"del\",\"key\":\"k\",\"rev\":1}").header("Error"))
        .endsWith(misplaced);
    assertThat(post("/txn", "{\"then\":\"put\",\"key\":\"k\",\"val\":1,\"ver\":0}").header("Error"))
        .isEqualTo("malformed-line:line 1: ver 0 on a write, use a condition");
    assertThat(ask("/get?key=k").status()).isEqualTo(404);
  }

  @Test
  void theExamplesOfTheManualAreAnsweredAsItSays() throws IOException {
    Pattern example =
        Pattern.compile("curl -i -H '(.*)' 'http://[^/]*(.*)' +# (\\d+); (\\w+): (.*)");
    List<String> lines = Files.readAllLines(Checkout.path("docs/api/revisions.md"));
    assertThat(lines)
        .filteredOn(line -> line.startsWith("curl"))
        .isNotEmpty()
        .allSatisfy(line -> {
          MatchResult said = example.matcher(line).results().findFirst().orElseThrow();
          Response response = ask(said.group(2), said.group(1));
          assertThat(response.status()).hasToString(said.group(3));
          assertThat(response.header(said.group(4))).isEqualTo(said.group(5));
        });
  }

  private Response ask(String target, String... headers) throws IOException {
    return server.ask("GET", target, headers);
  }

  private Response post(String target, String body, String... headers) throws IOException {
    String head = RawClient.head("POST", target, headers).stripTrailing();
    try (RawClient client = server.connect()) {
      client.send(head + "\r\nContent-Length: " + body.length() + "\r\n\r\n" + body);
      return client.read().orElseThrow();
    }
  }

  private static String summary(Response response) {
    return response.status() + " " + response.header("Error") + response.header("ETag");
  }
}
