package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.http.RawClient.Response;
import io.raftwood.server.http.batch.BatchLine;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Many calls in one request. */
class BatchEndpointTest {
  private static final String BINARY = "application/x-raftwood-batch";
  private static final String FIRST = "{\"call\":\"put\",\"key\":\"a\",\"val\":\"1\"}";

  @Test
  void callsOfAllFamiliesAreAnsweredLineByLine() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(
              responses(
                  server,
                  FIRST,
                  "{\"call\":\"put\",\"key\":\"a\",\"body\":\"two & more\",\"ver\":1}",
                  "{\"call\":\"get\",\"key\":\"a\"}",
                  "{\"call\":\"hset\",\"tb\":\"h\",\"key\":\"f\",\"val\":\"7\"}",
                  "{\"call\":\"hincrby\",\"tb\":\"h\",\"key\":\"f\",\"val\":3}",
                  "{\"call\":\"sadd\",\"tb\":\"s\",\"body\":\"m\"}",
                  "{\"call\":\"zadd\",\"tb\":\"z\",\"key\":\"m\",\"score\":-5}",
                  "{\"call\":\"zscore\",\"tb\":\"z\",\"key\":\"m\"}",
                  "{\"call\":\"cache/put\",\"key\":\"c\",\"val\":\"x\",\"ttl\":60}",
                  "{\"call\":\"cache/get\",\"key\":\"c\"}",
                  "{\"call\":\"dt/create\",\"tree_id\":\"t +1\"}",
                  "{\"call\":\"dt/setcas\",\"tree_id\":\"t +1\",\"key\":\"k\",\"value\":\"a+b %\"}",
                  "{\"call\":\"dt/seek\",\"tree_id\":\"t +1\",\"key\":\"k\"}"))
          .satisfies(lines -> assertThat(lines.get(10)).contains("\"existed\":false"))
          .satisfies(lines -> assertThat(lines.get(12)).contains("\"data\":[\"\",\"\"]"))
          .containsSubsequence(
              "{\"status\":200,\"version\":1}",
              "{\"status\":200,\"version\":2}",
              "{\"status\":200,\"version\":2,\"rev\":2,\"body\":\"two & more\"}",
              "{\"status\":200,\"version\":1}",
              "{\"status\":200,\"body\":\"10\"}",
              "{\"status\":200,\"version\":1}",
              "{\"status\":200,\"version\":1}",
              "{\"status\":200,\"version\":1,\"rev\":6,\"body\":\"-5\"}",
              "{\"status\":200}",
              "{\"status\":200,\"body\":\"x\"}",
              "{\"status\":200,\"body\":{\"status\":\"success\",\"code\":0,\"data\":\"ok\"}}");
    }
  }

  @Test
  void aReadNeverFallsBackToAStaleReplica() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      responses(server, "{\"call\":\"get\",\"key\":\"none\"}");
      assertThat(server.store.lastOptions().staleFallback()).isFalse();
    }
  }

  @Test
  void aLineFailsAloneAndAsTheCallAloneWould() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(
              responses(
                  server,
                  "{\"call\":\"get\",\"key\":\"none\"}",
                  "{\"call\":\"put\",\"key\":\"a\"}",
                  "{\"call\":\"get\"}",
                  "{\"call\":\"get\",\"key\":\"a\",\"key\":\"b\"}",
                  "{\"call\":\"put\",\"key\":\"a\",\"val\":\"x\",\"ttl\":-1}",
                  "{\"call\":\"dt/insert\",\"tree_id\":\"t\"}",
                  FIRST))
          .containsExactly(
              "{\"status\":404,\"version\":0,\"error\":\"not-found\"}",
              "{\"status\":404,\"version\":0,\"error\":\"missing-parameter:val\"}",
              "{\"status\":400,\"error\":\"missing-parameter:key\"}",
              "{\"status\":400,\"error\":\"duplicate-parameter:key\"}",
              "{\"status\":404,\"version\":0,\"error\":\"malformed-parameter:ttl\"}",
              "{\"status\":200,\"error\":\"missing-parameter:key\",\"body\":{\"status\":\"fail\","
                  + "\"code\":805,\"data\":\"bad request: key is missing or empty\"}}",
              "{\"status\":200,\"version\":1}");
    }
  }

  @Test
  void fieldsOfTreeOperationsAreNotDecodedButCheckedAsAForm() throws IOException {
    String entry = "\"tree_id\":\"t\",\"key\":\"%41+&=\"";
    try (TestServer server = new TestServer(TestServer.settings())) {
      List<String> lines =
          responses(
              server,
              "{\"call\":\"dt/create\",\"tree_id\":\"t\"}",
              "{\"call\":\"dt/insert\"," + entry + ",\"value\":\"%zz+ \"}",
              "{\"call\":\"dt/get\"," + entry + "}",
              "{\"call\":\"dt/seek\",\"tree_id\":\"t\",\"key\":\"\"}",
              "{\"call\":\"dt/get\"," + entry + ",\"key\":\"b\"}",
              "{\"call\":\"dt/insert\"," + entry + ",\"value64\":\"/w==\"}",
              "{\"call\":\"dt/delete\"," + entry + ",\"oldValue\":\"x\"}");

      assertThat(lines.get(2)).contains("\"%zz+ \"");
      assertThat(lines.get(3)).contains("\"%41+&=\"");
      assertThat(lines.get(4)).contains("duplicate-parameter:key");
      assertThat(lines.get(5)).contains("value is not percent-encoded UTF-8");
      assertThat(lines.get(6)).contains("misspelled-guard:oldValue");
    }
  }

  @Test
  void keysAndValuesAreAnyBytes() throws IOException {
    byte[] key = {0, '&', '%', '=', '+', (byte) 0xff, ' '};
    String encoded = Base64.getEncoder().encodeToString(key);
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(
              responses(
                  server,
                  "{\"call\":\"put\",\"key64\":\"" + encoded + "\",\"body64\":\"AP8=\"}",
                  "{\"call\":\"get\",\"key64\":\"" + encoded + "\"}",
                  "{\"call\":\"put\",\"key\":\"caf\u00e9 & %41\",\"val\":\"\u20ac\"}",
                  "{\"call\":\"get\",\"key\":\"caf\u00e9 & %41\"}"))
          .containsExactly(
              "{\"status\":200,\"version\":1}",
              "{\"status\":200,\"version\":1,\"rev\":1,\"body64\":\"AP8=\"}",
              "{\"status\":200,\"version\":1}",
              "{\"status\":200,\"version\":1,\"rev\":2,\"body\":\"\u20ac\"}");
      assertThat(server.ask("GET", "/get?key=%00%26%25%3D%2B%FF%20").body())
          .isEqualTo(new byte[] {0, (byte) 0xff});
    }
  }

  @Test
  void aMalformedLineIsNamedAndNothingIsDone() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      for (String[] wrong :
          new String[][] {
            {"{\"call\":\"put\"", "not a JSON object"},
            {"[1]", "not a JSON object"},
            {"{\"call\":\"get\",\"key\":\"a\"} x", "something behind the object"},
            {"{\"key\":\"a\"}", "no call"},
            {"{\"call\":\"nosuch\"}", "no such call in a batch"},
            {"{\"call\":\"keys\"}", "no such call in a batch"},
            {"{\"call\":\"dt/load\"}", "no such call in a batch"},
            {"{\"call\":\"get\",\"key\":null}", "a value that is no string, number or boolean"},
            {"{\"call\":\"get\",\"key\":[\"a\"]}", "a value that is no string, number or boolean"},
            {"{\"call\":\"get\",\"key64\":\"?\"}", "a value that is not base64"},
            {"{\"call\":\"get\",\"key\":\"a\",\"body\":\"b\"}", "this call has no body"},
            {"{\"call\":\"put\",\"val\":\"a\",\"body\":\"b\"}", "both body and val"},
            {
              "{\"call\":\"put\",\"body64\":\"\",\"body\":\"b\"}", "a field is given more than once"
            },
            {"{\"call\":\"get\",\"key\":\"\\ud800\"}", "half a character"},
            {
              "{'call':'get'}",
              "not JSON at character 2: a name in double quotes is expected, not '"
            }
          }) {
        Response refused = post(server, "/batch", FIRST, wrong[0], FIRST);
        assertThat(refused.status()).as(wrong[0]).isEqualTo(400);
        assertThat(refused.header("Error"))
            .as(wrong[0])
            .isEqualTo("malformed-line:line 2: " + wrong[1]);
      }
      assertThat(server.ask("GET", "/get?key=a").status()).isEqualTo(404);
    }
  }

  @Test
  void numbersAreStoredAsTheyAreWrittenOrRefused() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      int revision = 0;
      for (String number :
          List.of("1e2", "0.00000001", "2e308", "-0", "1.50", "1.23456789012345678901e2")) {
        assertThat(
                responses(
                    server,
                    "{\"call\":\"put\",\"key\":\"" + number + "\",\"val\":" + number + "}",
                    "{\"call\":\"get\",\"key\":" + number + "}"))
            .last()
            .isEqualTo(
                "{\"status\":200,\"version\":1,\"rev\":%d,\"body\":\"%s\"}"
                    .formatted(++revision, number));
      }
      String line = "{\"call\":\"%s\",\"tb\":\"%s\",\"key\":\"k\",\"%s\":%s}";
      for (String number : List.of("1.9", "1e2", "9223372036854775808", "18446744073709551617")) {
        assertThat(
                responses(
                    server,
                    line.formatted("zadd", "z", "score", number),
                    line.formatted("hincrby", "h", "val", number),
                    line.formatted("put", "x", "val", "1,\"ttl\":" + number),
                    line.formatted("put", "x", "val", "1,\"ver\":" + number)))
            .satisfiesExactly(
                response -> assertThat(response).contains("malformed-parameter:score"),
                response -> assertThat(response).contains("malformed-parameter:val"),
                response -> assertThat(response).contains("malformed-parameter:ttl"),
                response -> assertThat(response).contains("malformed-parameter:ver"));
      }
    }
  }

  @Test
  void marksAndBlankLinesMeanNothingAndOtherEncodingsAreRefused() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String body = "\ufeff" + FIRST + "\r\n\r\n \t\n" + FIRST + "\r\n\n";
      Response response = server.ask("POST", "/batch", body.getBytes(StandardCharsets.UTF_8));
      assertThat(response.text())
          .isEqualTo("{\"status\":200,\"version\":1}\n{\"status\":200,\"version\":2}\n");
      String latin = "\n" + FIRST + "\n" + FIRST.replace('1', '\u00e9') + "\n";
      for (String[] wrong :
          new String[][] {
            {latin, "malformed-line:line 3: not UTF-8"},
            {"\n\n" + FIRST + "x", "malformed-line:line 3: something behind the object"},
            {"\n \r\n", "missing-parameter:body"}
          }) {
        byte[] bytes = wrong[0].getBytes(StandardCharsets.ISO_8859_1);
        assertThat(server.ask("POST", "/batch", bytes).header("Error")).isEqualTo(wrong[1]);
      }
      assertThat(server.ask("GET", "/get?key=a").header("Version")).isEqualTo("2");
    }
  }

  @Test
  void aBatchHasALineAndNotTooMany() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(post(server, "/batch").header("Error")).isEqualTo("missing-parameter:body");
      String[] lines = Collections.nCopies(1001, FIRST).toArray(String[]::new);
      assertThat(post(server, "/batch", lines).header("Error")).isEqualTo("too-long:body");
      assertThat(responses(server, Arrays.copyOf(lines, 1000))).hasSize(1000);
      assertThat(server.ask("GET", "/batch").status()).isEqualTo(405);
      assertThat(server.ask("GET", "/batchx").status()).isEqualTo(404);
    }
  }

  @Test
  void linesThatWriteOrReadNextToEachOtherTravelTogether() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String get = "{\"call\":\"get\",\"key\":\"a\"}";
      responses(server, FIRST, FIRST, get, get, get, FIRST);
      assertThat(server.bundle.sent).hasValue(3);
    }
  }

  @Test
  void theBinaryFormSaysTheSameInFewerBytes() throws IOException {
    Bytes any = Bytes.of(0, 0xff, '&', '%');
    ByteWriter calls = new ByteWriter();
    calls.text("put").text("key").sized(any).text("val").sized(any).varint(0);
    calls.text("get").text("key").sized(any).varint(0);
    calls.text("get").text("key").text("none").varint(0);
    calls
        .text("hincrby")
        .text("tb")
        .text("h")
        .text("key")
        .text("f")
        .text("val")
        .text("3")
        .varint(0);
    calls.text("dt/create").text("tree_id").text("t").varint(0);
    try (TestServer server = new TestServer(TestServer.settings())) {
      Response response = binary(server, "/batch", calls.toBytes());
      assertThat(response.header("Content-Type")).isEqualTo(BINARY);
      ByteReader responses = new ByteReader(Bytes.wrap(response.body()));
      assertResponse(responses, 200, "version", Bytes.utf8("1"));
      assertResponse(
          responses, 200, "version", Bytes.utf8("1"), "rev", Bytes.utf8("1"), "body", any);
      assertResponse(responses, 404, "version", Bytes.utf8("0"), "error", Bytes.utf8("not-found"));
      assertResponse(responses, 200, "body", Bytes.utf8("3"));
      assertThat(responses.varint()).isEqualTo(200);
      assertThat(responses.text()).isEqualTo("body");
      assertThat(responses.text()).startsWith("{\"status\":\"success\"");
      assertThat(responses.varint()).isZero();
      responses.expectEnd();
    }
  }

  private static void assertResponse(ByteReader responses, int status, Object... fields) {
    assertThat(responses.varint()).isEqualTo(status);
    for (int i = 0; i < fields.length; i += 2) {
      assertThat(responses.text()).isEqualTo(fields[i]);
      assertThat(responses.sized()).isEqualTo(fields[i + 1]);
    }
    assertThat(responses.varint()).isZero();
  }

  @Test
  void aMalformedBinaryBatchChangesNothing() throws IOException {
    ByteWriter writer = new ByteWriter();
    writer.text("put").text("key").text("a").text("val").text("1").varint(0);
    Bytes first = writer.toBytes();
    try (TestServer server = new TestServer(TestServer.settings())) {
      // Wherever the second call is cut off.
      for (int cut = 1; cut < first.length(); cut++) {
        assertRefused(server, first.concat(first.slice(0, cut)), "not of the binary form");
      }
      String form = "not of the binary form";
      // Lengths that are more than there is, more than an int and more than a long; a name that is
      // no UTF-8.
      assertRefused(server, first.concat(Bytes.of(0xff, 0xff, 0x03, 'g')), form);
      assertRefused(server, first.concat(Bytes.of(0xff, 0xff, 0xff, 0xff, 0x7f)), form);
      assertRefused(
          server,
          first.concat(
              Bytes.of(
                  new int[] {0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 0xff, 1})),
          form);
      assertRefused(server, first.concat(Bytes.of(1, 0xff)), form);
      assertRefused(server, first.concat(Bytes.of(0, 0)), "no such call in a batch");
      assertRefused(server, first.concat(Bytes.utf8("\4keys\0")), "no such call in a batch");
      assertRefused(
          server,
          first.concat(Bytes.utf8("\3put\3val\1a\3val\1b\0")),
          "a field is given more than once");
      assertThat(binary(server, "/batch", Bytes.EMPTY).header("Error"))
          .isEqualTo("missing-parameter:body");
      assertThat(server.ask("GET", "/get?key=a").status()).isEqualTo(404);
      Bytes many = Bytes.EMPTY;
      for (int i = 0; i <= BatchLine.LINES_MAX; i++) {
        many = many.concat(first);
      }
      assertThat(binary(server, "/batch", many).header("Error")).isEqualTo("too-long:body");
    }
  }

  private static void assertRefused(TestServer server, Bytes body, String why) throws IOException {
    Response refused = binary(server, "/batch", body);
    assertThat(refused.status()).as(body.toHex()).isEqualTo(400);
    assertThat(refused.header("Error")).as(body.toHex()).isEqualTo("malformed-line:line 2: " + why);
  }

  @Test
  void longValuesAreWrittenInSlicesThatFitTogether() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String text = "a\u20ac\"\n\u0001\ud83d\ude00".repeat(50_000);
      byte[] binary = new byte[300_001];
      Arrays.fill(binary, (byte) 0xfe);
      responses(server, JSON.toJSONString(Map.of("call", "put", "key", "text", "val", text)));
      server.ask("POST", "/put?key=binary", binary);
      server.ask("POST", "/put?key=zeros", new byte[12 << 20]);
      List<String> lines = responses(server, get("text"), get("binary"), get("zeros"));
      assertThat(JSON.parseObject(lines.get(0)).getString("body").equals(text)).isTrue();
      assertThat(Base64.getDecoder().decode(JSON.parseObject(lines.get(1)).getString("body64")))
          .isEqualTo(binary);
      assertThat(JSON.parseObject(lines.get(2)).getString("body64").length()).isEqualTo(16 << 20);
    }
  }

  @Test
  void whatLinesReadTakesOfTheMemoryForClients() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      server.ask("POST", "/put?key=long", "v".repeat(1 << 20).getBytes(StandardCharsets.UTF_8));
      ByteBudget account = server.shared().budget().account();
      account.acquire(account.limit() - (5 << 20));
      assertThat(responses(server, get("long"), get("long"), FIRST))
          .extracting(line -> JSON.parseObject(line).getString("error"))
          .containsExactly(null, "overloaded", null);
    }
  }

  @Test
  void aLineHasNoMoreFieldsAndParametersThanAnyCallCouldTake() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String call = "{\"call\":\"get\"";
      assertThat(post(server, "/batch", call + ",\"a\":1".repeat(100_000) + "}").header("Error"))
          .isEqualTo("malformed-line:line 1: more than 100000 members");
      String parameter = ",\"a\":\"" + " ".repeat(2 << 20) + "\"";
      assertThat(post(server, "/batch", call + parameter.repeat(5) + "}").header("Error"))
          .isEqualTo("malformed-line:line 1: parameters of more than 8388608 bytes");
      assertThat(responses(server, get(" ".repeat(10 << 20))).get(0)).contains("too-long:key");
    }
  }

  private static String get(String key) {
    return "{\"call\":\"get\",\"key\":\"" + key + "\"}";
  }

  @Test
  void atomicIsAllOrNothing() throws IOException {
    String target = "/batch?atomic=true";
    try (TestServer server = new TestServer(TestServer.settings())) {
      assertThat(post(server, target, FIRST, FIRST).text())
          .isEqualTo("{\"status\":200,\"version\":1}\n{\"status\":200,\"version\":2}\n");
      assertThat(server.bundle.sent).hasValue(1);
      assertNotAtomic(
          post(server, target, FIRST, "{\"call\":\"get\",\"key\":\"a\"}"),
          "line 2: it does not write");
      assertNotAtomic(
          post(server, target, "{\"call\":\"put\",\"val\":\"x\"}", FIRST),
          "line 1: missing-parameter:key");
      server.bundle.split = Optional.of("the commands belong to 2 groups");
      assertNotAtomic(post(server, target, FIRST), "the commands belong to 2 groups");
      assertThat(server.bundle.sent).hasValue(1);
      assertThat(post(server, "/batch?atomic=yes", FIRST).header("Error"))
          .isEqualTo("malformed-parameter:atomic");
    }
  }

  private static void assertNotAtomic(Response refused, String why) {
    assertThat(refused.status()).isEqualTo(400);
    assertThat(refused.header("Error")).isEqualTo("not-atomic:" + why);
  }

  @Test
  void anIdempotencyKeyBelongsToItsLine() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String keyed = "{\"call\":\"put\",\"key\":\"a\",\"val\":\"x\",\"idempotency-key\":\"";
      assertThat(responses(server, keyed + "\"}", keyed + "k".repeat(129) + "\"}", keyed + "k\"}"))
          .containsExactly(
              "{\"status\":404,\"version\":0,\"error\":\"malformed-parameter:Idempotency-Key\"}",
              "{\"status\":404,\"version\":0,\"error\":\"too-long:Idempotency-Key\"}",
              "{\"status\":200,\"version\":1}");
    }
  }

  @Test
  void everyLineNeedsItsOwnRole() throws IOException {
    try (TestServer server =
        new TestServer(
            TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty())))) {
      assertThat(post(server, "/batch", FIRST).status()).isEqualTo(401);
      user(server, "root", Role.ADMIN);
      user(server, "reader", Role.READ);
      String authorization = "Authorization: " + CredentialCheckTest.basic("reader:secret");
      String get = "{\"call\":\"get\",\"key\":\"a\"}";
      try (RawClient client = server.connect()) {
        String body = FIRST + "\n" + get;
        client.send(
            "POST /batch HTTP/1.1\r\nHost: x\r\n"
                + authorization
                + "\r\nContent-Length: "
                + body.length()
                + "\r\n\r\n"
                + body);
        assertThat(client.read(false).orElseThrow().text())
            .isEqualTo(
                "{\"status\":403,\"error\":\"forbidden:write\"}\n"
                    + "{\"status\":404,\"version\":0,\"error\":\"not-found\"}\n");
      }
    }
  }

  @Test
  void commandsAreCountedByNameAndOutcome() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      responses(server, FIRST, FIRST, "{\"call\":\"get\",\"key\":\"none\"}");
      String[] counts = {
        "raftwood_http_batch_commands_total{op=\"put\",outcome=\"ok\"} 2.0",
        "raftwood_http_batch_commands_total{op=\"get\",outcome=\"not-found\"} 1.0",
        "raftwood_http_requests_total{op=\"batch\",outcome=\"ok\"} 1.0"
      };
      assertThat(server.metricsWith(counts).text()).contains(counts);
    }
  }

  private static void user(TestServer server, String name, Role role) {
    PasswordHash hash =
        PasswordHash.of(Bytes.utf8("secret"), 1_000, Bytes.utf8("saltsaltsaltsalt"));
    server
        .admin
        .meta()
        .propose(new UsersCommand.PutUser(UserRule.ANY, name, Set.of(role), hash))
        .join();
  }

  private static List<String> responses(TestServer server, String... lines) throws IOException {
    Response response = post(server, "/batch", lines);
    assertThat(response.status()).as(response.header("Error")).isEqualTo(200);
    assertThat(response.header("Content-Type")).isEqualTo("application/x-ndjson");
    return new String(response.body(), StandardCharsets.UTF_8).lines().toList();
  }

  private static Response binary(TestServer server, String target, Bytes body) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(
          "POST "
              + target
              + " HTTP/1.1\r\nHost: x\r\nContent-Type: "
              + BINARY
              + "\r\nContent-Length: "
              + body.length()
              + "\r\n\r\n"
              + new String(body.unsafeArray(), StandardCharsets.ISO_8859_1));
      return client.read(false).orElseThrow();
    }
  }

  private static Response post(TestServer server, String target, String... lines)
      throws IOException {
    byte[] body = String.join("\n", lines).getBytes(StandardCharsets.UTF_8);
    return server.ask("POST", target, body);
  }
}
