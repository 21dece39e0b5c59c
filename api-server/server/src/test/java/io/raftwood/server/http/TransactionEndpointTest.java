package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.ObjectWrite;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TransactionEndpointTest {
  private static final String PUT = "{\"then\":\"put\",\"key\":\"a\",\"val\":\"1\"}";
  private static final String BINARY = "application/x-raftwood-batch";

  private final OneReplica replica = new OneReplica();
  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings(), replica::in);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void theAnswersAreThoseOfTheBranchWhereverItsLinesStand() throws IOException {
    assertThat(
            responses(
                "{\"else\":\"put\",\"key\":\"b\",\"val\":\"2\"}",
                PUT,
                "{\"if-not\":\"exist\",\"key\":\"a\"}",
                "{\"else\":\"get\",\"key\":\"none\"}",
                "{\"then\":\"get\",\"key\":\"a\"}"))
        .containsExactly(
            "{\"status\":200,\"branch\":\"then\"}",
            "{\"status\":200,\"version\":1}",
            "{\"status\":200,\"version\":1,\"rev\":1,\"body\":\"1\"}");
    assertThat(
            responses(
                "{\"if\":\"exist\",\"key\":\"a\"}",
                "",
                "{\"if\":\"exist\",\"key\":\"b\"}",
                "{\"else\":\"get\",\"key\":\"b\"}"))
        .containsExactly(
            "{\"status\":200,\"branch\":\"else\",\"unmet-line\":3}",
            "{\"status\":404,\"version\":0,\"error\":\"not-found\"}");
  }

  @Test
  void aMalformedLineIsNamedAndNothingIsDone() throws IOException {
    for (String[] wrong :
        new String[][] {
          {"{\"key\":\"a\"}", "neither if, if-not, then, else nor call"},
          {"{\"then\":\"get\",\"else\":\"get\",\"key\":\"a\"}", "more than one call"},
          {"{\"then\":\"keys\"}", "no such call in a transaction"},
          {"{\"then\":\"cache/get\",\"key\":\"a\"}", "no such call in a transaction"},
          {"{\"then\":\"get2\",\"key\":\"a\"}", "no such call in a transaction"},
          {"{\"if\":\"put\",\"key\":\"a\"}", "no condition: it does not read one record"},
          {"{\"if\":\"dt/seek\",\"key\":\"a\"}", "no condition: it does not read one record"},
          {
            "{\"if\":\"get\",\"key\":\"a\",\"value\":\"1\"}",
            "a condition of this call has no such field"
          },
          {
            "{\"if\":\"exist\",\"key\":\"a\",\"val\":\"1\"}",
            "a condition of this call has no such field"
          },
          {
            "{\"if\":\"sismember\",\"tb\":\"s\",\"val\":\"1\",\"min\":1}",
            "a condition of this call has no such field"
          },
          {"{\"if\":\"get\",\"key\":\"a\",\"min\":1.5}", "min is no whole number"},
          {"{\"if\":\"get\",\"key\":\"a\",\"ver\":-1}", "ver is no version"},
          {
            "{\"if\":\"get\",\"key\":\"a\",\"val\":\"1\",\"val64\":\"MQ==\"}",
            "a field is given more than once"
          },
          {
            "{\"then\":\"get\",\"key\":\"a\",\"idempotency-key\":\"k\"}",
            "a transaction has one key, in the header"
          },
          {
            "{\"then\":\"put\",\"key\":\"a\",\"val\":\"x\",\"version\":77}",
            "misspelled-guard:version, use ver"
          },
          {"{\"then\":\"get\"}", "missing-parameter:key"},
          {"{\"then\":\"put\",\"key\":\"a\",\"val\":\"x\",\"ttl\":-1}", "malformed-parameter:ttl"},
          {"{\"then\":\"dt/get\",\"tree_id\":\"t\"}", "missing-parameter:key"}
        }) {
      assertRefused(post(PUT, "", wrong[0]), 400, "malformed-line:line 3: " + wrong[1]);
    }
    assertRefused(post(), 400, "missing-parameter:body");
    String[] many = Collections.nCopies(513, PUT).toArray(String[]::new);
    assertRefused(post(many), 400, "too-long:body");
    assertThat(server.ask("GET", "/get?key=a").status()).isEqualTo(404);
  }

  @Test
  void recordsOfTwoGroupsAreRefusedAndSaidWhere() throws IOException {
    String other = "{\"then\":\"put\",\"key\":\"zzz\",\"val\":\"1\"}";
    replica.secondGroupFrom = 98;
    assertRefused(post(PUT, other), 400, "not-atomic:line 1 is in data-0, line 2 in data-1");
    assertThat(server.ask("GET", "/get?key=a").status()).isEqualTo(404);
    assertThat(responses(PUT, PUT)).hasSize(3);
  }

  @Test
  void aRepetitionGetsItsResultThoughASplitHasPartedTheRecords() throws IOException {
    String lines = PUT + "\n{\"then\":\"put\",\"key\":\"zzz\",\"val\":\"1\"}";
    String first = keyed("early", lines).text();
    replica.secondGroupFrom = 98;
    assertThat(keyed("early", lines).text()).isEqualTo(first);
    assertRefused(keyed("late", lines), 400, "not-atomic:line 1 is in data-0, line 2 in data-1");
    assertThat(keyed("late", PUT).text()).contains("\"version\":2");
  }

  private Response keyed(String key, String lines) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(
          "POST /txn HTTP/1.1\r\nHost: x\r\nIdempotency-Key: "
              + key
              + "\r\nContent-Length: "
              + lines.length()
              + "\r\n\r\n"
              + lines);
      return client.read(false).orElseThrow();
    }
  }

  @Test
  void aRefusedCallUndoesTheOthersAndIsNamedByItsLine() throws IOException {
    assertRefused(
        post(
            "{\"if\":\"exist\",\"key\":\"none\"}",
            "{\"then\":\"get\",\"key\":\"a\"}",
            "{\"else\":\"put\",\"key\":\"a\",\"val\":\"1\"}",
            "{\"else\":\"dt/delete\",\"tree_id\":\"t\",\"key\":\"k\"}"),
        409,
        "call-refused:line 4: no-such-tree");
    assertThat(server.ask("GET", "/get?key=a").status()).isEqualTo(404);
  }

  @Test
  void anObjectOfRedisExistsButHasNeitherVersionNorValue() throws IOException {
    replica.raise(Feature.OBJECT_GUARDS.level());
    replica.redis(new ObjectWrite.AddMembers(Bytes.utf8("a"), List.of(Bytes.utf8("m"))));
    for (String unmet :
        List.of(
            "\"if-not\":\"exist\"",
            "\"if-not\":\"get\"",
            "\"if\":\"exist\",\"ver\":0",
            "\"if\":\"get\",\"ver\":0",
            "\"if\":\"get\",\"ver\":1",
            "\"if\":\"get\",\"val\":\"\"",
            "\"if\":\"get\",\"max\":0")) {
      assertThat(
              responses("{" + unmet + ",\"key\":\"a\"}", PUT, "{\"else\":\"get\",\"key\":\"a\"}"))
          .as(unmet)
          .containsExactly(
              "{\"status\":200,\"branch\":\"else\",\"unmet-line\":1}",
              "{\"status\":404,\"version\":0,\"error\":\"wrong-kind\"}");
    }
    assertThat(server.ask("GET", "/exist?key=a").header("Error")).isEqualTo("not-found");
    assertThat(responses("{\"if\":\"exist\",\"key\":\"a\"}", PUT).get(0)).contains("then");
    assertThat(server.ask("GET", "/get?key=a").text()).isEqualTo("1");
  }

  @Test
  void belowItsLevelAConditionSeesNoObjectAsOnOlderReplicas() throws IOException {
    replica.raise(Feature.OBJECT_GUARDS.level() - 1);
    replica.redis(new ObjectWrite.AddMembers(Bytes.utf8("a"), List.of(Bytes.utf8("m"))));
    assertThat(
            responses("{\"if-not\":\"exist\",\"key\":\"a\"}", "{\"then\":\"get\",\"key\":\"a\"}"))
        .containsExactly(
            "{\"status\":200,\"branch\":\"then\"}",
            "{\"status\":404,\"version\":0,\"error\":\"not-found\"}");
  }

  @Test
  void aLineKeepsAnExpiryOrGivesALongOne() throws IOException {
    replica.raise(FeatureLevel.OLDEST_SERVED);
    responses(
        "{\"then\":\"put\",\"key\":\"a\",\"val\":\"1\",\"expires-in\":7776000}",
        "{\"then\":\"put\",\"key\":\"a\",\"val\":\"\",\"allow-empty\":true,\"keep-ttl\":true}");
    Response kept = server.ask("GET", "/get?key=a");
    assertThat(List.of(kept.header("Version"), kept.header("Ttl"), kept.text()))
        .containsExactly("2", "7776000", "");

    String increment = "{\"then\":\"hincrby\",\"tb\":\"t\",\"key\":\"k\",\"val\":1";
    responses(increment + ",\"ttl\":7776000}", increment + "}");
    assertThat(server.ask("GET", "/hget?tb=t&key=k").header("Ttl")).isEqualTo("7776000");
  }

  @Test
  void answersThatAreTooLongChangeNothing() throws IOException {
    byte[] value = new byte[700_000];
    assertThat(server.ask("POST", "/put?key=large", value).status()).isEqualTo(200);
    String get = "{\"then\":\"get\",\"key\":\"large\"}";
    assertRefused(post(PUT, get, get), 400, "too-long:answers");
    assertThat(server.ask("GET", "/get?key=a").status()).isEqualTo(404);
  }

  @Test
  void oneKeyStandsForAllOfIt() throws IOException {
    String raise = "{\"then\":\"hincrby\",\"tb\":\"t\",\"key\":\"n\",\"val\":5}";
    for (int i = 0; i < 2; i++) {
      try (RawClient client = server.connect()) {
        client.send(
            "POST /txn HTTP/1.1\r\nHost: x\r\nIdempotency-Key: k\r\nContent-Length: "
                + raise.length()
                + "\r\n\r\n"
                + raise);
        assertThat(client.read(false).orElseThrow().text()).contains("\"body\":\"5\"");
      }
    }
    assertThat(server.ask("GET", "/hget?tb=t&key=n").text()).isEqualTo("5");
  }

  @Test
  void theBinaryFormPutsTheWordBeforeTheName() throws IOException {
    Bytes any = Bytes.of(0, 0xff, '&');
    ByteWriter calls = new ByteWriter();
    calls.text("if-not exist").text("key").sized(any).varint(0);
    calls.text("put").text("key").sized(any).text("val").sized(any).varint(0);
    calls.text("then get").text("key").sized(any).varint(0);
    ByteReader responses = new ByteReader(Bytes.wrap(binary(calls.toBytes()).body()));
    assertThat(responses.varint()).isEqualTo(200);
    assertThat(List.of(responses.text(), responses.text())).containsExactly("branch", "then");
    assertThat(responses.varint()).isZero();
    assertThat(responses.rest())
        .isEqualTo(
            new ByteWriter()
                .varint(200)
                .text("version")
                .text("1")
                .varint(0)
                .varint(200)
                .text("version")
                .text("1")
                .text("rev")
                .text("1")
                .text("body")
                .sized(any)
                .varint(0)
                .toBytes());
    Bytes strange = new ByteWriter().text("when get").varint(0).toBytes();
    assertRefused(
        binary(strange), 400, "malformed-line:line 1: neither if, if-not, then, else nor call");
  }

  @Test
  void transactionsAreCountedByTheirBranch() throws IOException {
    responses(PUT);
    responses("{\"if-not\":\"exist\",\"key\":\"a\"}", PUT);
    String[] counts = {
      "raftwood_http_transactions_total{branch=\"then\"} 1.0",
      "raftwood_http_transactions_total{branch=\"else\"} 1.0",
      "raftwood_http_batch_commands_total{op=\"put\",outcome=\"ok\"} 1.0",
      "raftwood_http_requests_total{op=\"txn\",outcome=\"ok\"} 2.0"
    };
    assertThat(server.metricsWith(counts).text()).contains(counts);
  }

  private List<String> responses(String... lines) throws IOException {
    Response response = post(lines);
    assertThat(response.status()).as(response.header("Error")).isEqualTo(200);
    return response.text().lines().toList();
  }

  private Response post(String... lines) throws IOException {
    byte[] body = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    return server.ask("POST", "/txn", body);
  }

  private Response binary(Bytes body) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(
          "POST /txn HTTP/1.1\r\nHost: x\r\nContent-Type: "
              + BINARY
              + "\r\nContent-Length: "
              + body.length()
              + "\r\n\r\n"
              + new String(body.unsafeArray(), StandardCharsets.ISO_8859_1));
      return client.read(false).orElseThrow();
    }
  }

  private static void assertRefused(Response refused, int status, String error) {
    assertThat(refused.header("Error")).isEqualTo(error);
    assertThat(refused.status()).isEqualTo(status);
  }
}
