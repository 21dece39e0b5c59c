package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.server.client.AuditLines;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Range deletions, expiries and ranks over HTTP, beside what the examples of their pages show. */
class RecordVerbsEndpointTest {
  /** {@code query => Error}. */
  private static final String REFUSED_DELETIONS =
      """
      all=false => missing-parameter:tb, prefix, from, to or all
      cursor= => missing-parameter:tb, prefix, from, to or all
      tb=&all=true => malformed-parameter:tb
      tb=&prefix=k => malformed-parameter:tb
      prefix= => malformed-parameter:prefix
      tb=h&prefix= => malformed-parameter:prefix
      tb=h&prefix => malformed-parameter:prefix
      tb=h&from=&to=z => malformed-parameter:from
      from=a&to= => malformed-parameter:to
      tb=h&perfix=x => malformed-parameter:perfix
      tb=h&key= => malformed-parameter:key
      tb=h&limit=1 => malformed-parameter:limit
      tb=h&%0A=1 => malformed-parameter:name
      tb=h&prefix=a&prefix=k => duplicate-parameter:prefix
      all=true&prefix=k => malformed-parameter:all
      all=yes => malformed-parameter:all
      tb=h&cursor=AAAA => malformed-parameter:cursor
      from=z&to=a => empty-range:from
      tb=h&db=3 => wrong-database:
      """;

  private final OneReplica replica = new OneReplica();
  private TestServer server;

  @AfterEach
  void stop() {
    server.close();
  }

  private void serve(boolean strict) throws IOException {
    server =
        new TestServer(
            TestServer.settings().with(strict ? HustdbDialect.STRICT : HustdbDialect.DEFAULT));
    for (String write :
        List.of("/put?key=k&val=1", "/hset?tb=h&key=k&val=1", "/zadd?tb=z&key=k&score=1")) {
      assertThat(error(write)).isEmpty();
    }
  }

  private void serveTransactions() throws IOException {
    replica.raise(FeatureLevel.NEWEST);
    server = new TestServer(TestServer.settings(), replica::in);
  }

  private Response post(String target, String body) throws IOException {
    return server.ask("POST", target, body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }

  private String error(String target) throws IOException {
    return post(target, "").header("Error");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noMistakeDeletesAnything(boolean strict) throws IOException {
    serve(strict);
    for (String line : REFUSED_DELETIONS.lines().toList()) {
      String[] both = line.split(" => ", 2);
      Response response = post("/delrange?" + both[0], "");
      assertThat(response.status()).as(line).isEqualTo(400);
      assertThat(response.header("Error")).as(line).startsWith(both[1]);
    }
    assertThat(error("/delrange")).startsWith("missing-parameter");
    assertThat(post("/delrange?tb=h", "{'prefix':'x'}").status()).isEqualTo(400);
    assertThat(server.ask("GET", "/delrange?all=true").status()).isEqualTo(405);
    assertThat(error("/delranges?key=k")).isEqualTo("unknown-path");
    assertThat(server.store.commands()).hasSize(3);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noModeIgnoresAGuardOfAnExpiry(boolean strict) throws IOException {
    serve(strict);
    assertThat(error("/expire?key=k&ttl=5")).isEqualTo("missing-parameter:expires-in");
    assertThat(error("/expire?key=k&expires-in=0")).isEqualTo("malformed-parameter:expires-in");
    assertThat(error("/expire?key=k&expires-in=5&ver=x")).isEqualTo("malformed-parameter:ver");
    assertThat(error("/expire?key=k&expires-in=5&version=1")).startsWith("misspelled-guard");
    assertThat(error("/expire?key=k&expires-in=5&if-none=yes"))
        .isEqualTo("malformed-parameter:if-none");
    assertThat(error("/expire?key=k&expires-in=5&db=3")).startsWith("wrong-database");
    try (RawClient client = server.connect()) {
      assertThat(client.ask("GET", "/expire?key=k&expires-in=5", "If-Match: 9").header("Error"))
          .endsWith(":If-Match");
    }
    assertThat(error("/persist?key=k&expires-in=5")).isEqualTo("malformed-parameter:expires-in");
    assertThat(server.store.commands()).hasSize(3);
    assertThat(error("/zexpire?tb=h&key=k&expires-in=5")).isEqualTo("wrong-kind");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyStrictModeIgnoresReverse(boolean strict) throws IOException {
    serve(strict);
    String refusal = "malformed-parameter:reverse";
    for (String range : List.of("byrank?", "byscore?min=0&max=9&")) {
      String rest = range + "tb=z&offset=0&size=1&reverse=";
      assertThat(error("/zrange" + rest + "true")).isEqualTo(strict ? "" : refusal);
      assertThat(error("/zrange" + rest + "false")).isEmpty();
      assertThat(error("/zrevrange" + rest + "false")).isEqualTo(refusal);
      assertThat(server.store.lastOptions().staleFallback()).isTrue();
      assertThat(error("/zrevrange" + rest + "true")).isEmpty();
      assertThat(server.store.lastOptions().staleFallback()).isFalse();
    }
    assertThat(error("/zrank?tb=z&key=k&reverse=yes")).isEqualTo(refusal);
  }

  @Test
  void aDeletionIsAuditedWithoutItsBounds() throws IOException {
    serve(false);
    try (AuditLines lines = new AuditLines()) {
      assertThat(error("/delrange?tb=h&prefix=secret")).isEmpty();
      server.store.failWith(new OutcomeUnknownException("no reply"));
      assertThat(post("/delrange?all=true", "").status()).isEqualTo(503);
      assertThat(lines.take())
          .containsExactly(
              "action=delrange database=0 table=h range=part outcome=ok user=",
              "action=delrange database=0 range=all outcome=outcome-unknown user=");
    }
  }

  @Test
  void aTransactionDeletesAllOfARangeOrNothing() throws IOException {
    serveTransactions();
    for (int at = 0; at <= 1000; at++) {
      RecordId field = RecordId.field(Bytes.utf8("h"), Bytes.utf8("f" + at));
      new ReplicatedKvStore(replica)
          .execute(new KvCommand.Put(field, Bytes.of(1), 0, 0), TestServer.direct())
          .join();
    }
    String put = "{'call':'put','key':'k','val':'v'}\n";
    assertThat(post("/txn", put + "{'call':'delrange','tb':'h'}").header("Error"))
        .isEqualTo("call-refused:line 2: too-long:range");
    for (String field :
        List.of("'prefix':''", "'prefix':null", "'prefix64':''", "'key':'f1'", "'val':'f1'")) {
      assertThat(post("/txn", "{'call':'delrange','tb':'h'," + field + "}").header("Error"))
          .as(field)
          .startsWith("malformed-line");
    }
    assertThat(post("/batch", "{'call':'delrange','tb':'h'}").header("Error"))
        .startsWith("malformed-line");
    assertThat(error("/get?key=k")).isEqualTo("not-found");
    String applied = post("/hget?tb=h&key=f0&consistency=local", "").header("Raft-Applied");
    try (AuditLines lines = new AuditLines()) {
      assertThat(post("/txn", put + "{'call':'delrange','tb':'h','from':'f1'}").text())
          .contains("1000");
      assertThat(lines.take())
          .containsExactly(
              "action=delrange database=0 table=h range=part outcome=ok user= before=data-0="
                  + applied);
    }
    assertThat(error("/hget?tb=h&key=f0")).isEmpty();
    assertThat(error("/hget?tb=h&key=f999")).isEqualTo("not-found");
  }

  @Test
  void onlyAMissingRecordRollsBackAChangeOfExpiry() throws IOException {
    serveTransactions();
    String put = "{'call':'put','key':'k','val':'v'}\n";
    assertThat(post("/txn", put + "{'call':'expire','key':'lock','expires-in':5}").header("Error"))
        .isEqualTo("call-refused:line 2: not-found");
    assertThat(post("/txn", put + "{'call':'persist','key':'k'}").text()).contains("no-expiry");
    assertThat(post("/get?key=k", "").header("Version")).isEqualTo("1");
  }
}
