package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.ClientKey;
import io.raftwood.server.http.RawClient.Response;
import io.raftwood.server.http.call.PercentCode;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Where requests begin and end on a connection, whatever else is on it. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RequestFramingTest {
  private static final String GET = RawClient.head("GET", "/get?key=a");
  private static final String SMUGGLED = RawClient.head("GET", "/put?key=smuggled&val=1");
  private static final String CHUNKED =
      RawClient.head("PUT", "/put?key=damaged", "Transfer-Encoding: chunked");

  private TestServer server;

  @BeforeAll
  void start() throws IOException {
    server = new TestServer(TestServer.settings());
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  @AfterAll
  void stop() {
    server.close();
  }

  /** All answers until the connection closes, each as its status and what is wrong. */
  private List<String> responses(String... parts) throws IOException {
    List<String> responses = new ArrayList<>();
    try (RawClient client = server.connect()) {
      for (String part : parts) {
        client.send(part);
      }
      for (Optional<Response> next = client.read(); next.isPresent(); next = client.read()) {
        responses.add((next.get().status() + " " + next.get().header("Error")).strip());
      }
    }
    assertThat(server.store.value(Bytes.utf8("smuggled"))).isEmpty();
    assertThat(server.store.value(Bytes.utf8("damaged"))).isEmpty();
    return responses;
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\r\n\r\n", "\n", "GET /get?key=a HTTP/1.1\r\nHo", "G"})
  void respondIsSentWhateverFollows(String more) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(GET + more);
      assertThat(client.read().orElseThrow().text()).isEqualTo("value");
      client.send(more.startsWith("G") ? GET.substring(more.length()) : GET);
      assertThat(client.read().orElseThrow().text()).isEqualTo("value");
    }
  }

  @Test
  void earlierAnswersArriveBeforeTheRefusal() throws IOException {
    assertThat(responses(GET + GET + "garbage\r\n\r\n" + SMUGGLED))
        .containsExactly("200", "200", "400 malformed-request:method");
    assertThat(responses(GET, "GET /x HTTP/1.1\nHost: t\n\n", SMUGGLED.repeat(10_000)))
        .containsExactly("200", "400 malformed-request:version");
  }

  @Test
  void aPipelineMayPauseWithinARequest() throws IOException {
    String whole = RawClient.head("GET", "/get?key=a");
    try (RawClient client = server.connect()) {
      client.send(whole + whole + whole + "GE");
      for (int i = 0; i < 3; i++) {
        assertThat(client.read().orElseThrow().text()).isEqualTo("value");
      }
      client.send(whole.substring(2));
      assertThat(client.read().orElseThrow().text()).isEqualTo("value");
    }
  }

  @Test
  void largeAnswerInTheMiddleOfAPipeline() throws IOException {
    byte[] large = new byte[3_000_000];
    server.store.record(Bytes.utf8("large"), Bytes.wrap(large), 1);
    try (RawClient client = server.connect()) {
      String one = GET.repeat(200);
      client.send(one + RawClient.head("GET", "/get?key=large") + one);
      for (int i = 0; i <= 400; i++) {
        assertThat(client.read().orElseThrow().body()).hasSize(i == 200 ? large.length : 5);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "18446744073709551616",
        "18446744073709551617",
        "9223372036854775808",
        "10000000000000000000000000000000000000000000000000000000000000000",
        "0x10",
        "5, 5",
        "5 5",
        "\u00b2",
        ""
      })
  void lengthThatIsNoneIsRefused(String length) throws IOException {
    String head = RawClient.head("PUT", "/put?key=damaged&val=x", "Content-Length: " + length);
    assertThat(responses(head + SMUGGLED)).containsExactly("400 malformed-request:Content-Length");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "3\r\nhello\r\n0\r\n\r\n",
        "5\r\nhello\r\nzz\r\n\r\n",
        "5\r\nhello\r\n-5\r\n\r\n",
        "5\r\nhello\r\n\r\n\r\n",
        "5\r\nhello\r\n0x0\r\n\r\n",
        "5\nhello\n0\n\n",
        "5\r\nhello0\r\n\r\n",
        "5 5\r\nhello\r\n0\r\n\r\n",
        "5;a\u0000b\r\nhello\r\n0\r\n\r\n",
        "5;a\nhello\r\n0\r\n\r\n",
        "5\r\nhello\r\n0\r\nno colon\r\n\r\n",
        "5\r\nhello\r\n0\r\nX : y\r\n\r\n",
        "5\r\nhello\r\n0\r\nX: y\rz\r\n\r\n",
        "5\r\nhello\r\n0\r\n\rx",
        "ffffffffffffffff\r\nhello\r\n0\r\n\r\n"
      })
  void damagedChunksAreRefusedAndNothingIsStored(String body) throws IOException {
    assertThat(responses(CHUNKED + body + SMUGGLED)).containsExactly("400 malformed-request:body");
    assertThat(responses(CHUNKED, body, SMUGGLED)).containsExactly("400 malformed-request:body");
  }

  @Test
  void bodyCutShortIsNotStored() throws IOException {
    String fixed = RawClient.head("PUT", "/put?key=damaged", "Content-Length: 9");
    for (String request : List.of(fixed + "hello", CHUNKED + "5\r\nhello\r\n", CHUNKED + "5")) {
      try (RawClient client = server.connect()) {
        client.send(request).socket().shutdownOutput();
        assertThat(client.read().map(Response::status)).isIn(Optional.empty(), Optional.of(400));
      }
      assertThat(server.store.value(Bytes.utf8("damaged"))).isEmpty();
    }
  }

  @Test
  void trailersAndExtensionsArePassedOver() throws IOException {
    String target = "/put?key=chunked";
    String body = "05 ;a=\"b\"\r\nhello\r\n5;x\r\n\r\n\r\n0\r\n0;last\r\nX-Sum: 1 2\r\nY:\r\n\r\n";
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("PUT", target, "transfer-encoding:  CHUNKED ") + body + GET);
      assertThat(client.read().orElseThrow().status()).isEqualTo(200);
      assertThat(client.read().orElseThrow().text()).isEqualTo("value");
    }
    assertThat(server.store.value(Bytes.utf8("chunked"))).contains(Bytes.utf8("hello\r\n\r\n0"));
  }

  @Test
  void codingsOtherThanChunkedAreRefused() throws IOException {
    for (String coding :
        List.of("gzip", "chunked, gzip", "gzip, chunked", "chunked, chunked", "")) {
      String head = RawClient.head("PUT", "/put?key=damaged", "Transfer-Encoding: " + coding);
      assertThat(responses(head + "0\r\n\r\n" + SMUGGLED))
          .containsExactly("501 unsupported-encoding");
    }
    String older = "PUT /put?key=damaged HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n0\r\n\r\n";
    assertThat(responses(older)).containsExactly("400 malformed-request:Transfer-Encoding");
  }

  @Test
  void idempotencyKeysAreTakenByteForByte() throws IOException {
    for (String key : List.of("k 1", "k  1", "k \t1", "k\t1", "k\t\t1", "k\u00e4 1", "\"k 1\"")) {
      String header = "idempotency-key:" + key + " ";
      assertThat(server.ask("GET", "/put?key=keyed&val=x", header).status()).isEqualTo(200);
      assertThat(ClientKey.of(server.store.lastOptions().idempotencyKey()).map(ClientKey::name))
          .contains(PercentCode.raw(key));
    }
    String two = RawClient.head("GET", "/get", "Idempotency-Key: a", "Idempotency-Key: b");
    assertThat(responses(two)).containsExactly("400 malformed-request:Idempotency-Key");
  }

  @ParameterizedTest
  @ValueSource(strings = {"name:", "name", "", "10.0.0.1:", "[::1]:80", "[::1]", "[fe80::1%25e]:"})
  void hostsOfEveryForm(String host) throws IOException {
    String request =
        "GET /livez HTTP/1.1\r\nX: y\r\nHOST:" + host + "\r\nConnection: close\r\n\r\n";
    assertThat(responses("\r\n" + request)).containsExactly("200");
  }

  @ParameterizedTest
  @ValueSource(strings = {"a b", "a/b", "a:x", "a:1:2", "[::1", "[]", "::1", "a@b", "a,b:99999"})
  void hostsOfNoForm(String host) throws IOException {
    String request = "GET /livez HTTP/1.1\r\nHost: " + host + "\r\n\r\n";
    assertThat(responses(request)).containsExactly("400 malformed-request:Host");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"close", "TE, close", "Close", "keep-alive,\tCLOSE", "te\r\nConnection: close"})
  void connectionClosesWhenAsked(String options) throws IOException {
    String request = RawClient.head("GET", "/get?key=a", "Connection: " + options);
    assertThat(responses(request + SMUGGLED)).containsExactly("200");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"http:///get", "http://", "get", "*", "//", "http://a b/", "a:80", "/get /get"})
  void targetsOfNoForm(String target) throws IOException {
    List<String> responses =
        responses("GET " + target + " HTTP/1.1\r\nHost: t\r\nConnection: close\r\n\r\n");
    assertThat(responses).hasSize(1);
    assertThat(responses.get(0)).startsWith("40");
  }

  @Test
  void limitOfTheHeadIsNamed() throws IOException {
    String limit = "too-long:request line and headers, 16384 bytes at most";
    String key = "k".repeat(20_000);
    assertThat(responses(RawClient.head("PUT", "/put?key=" + key, "Content-Length: 1") + "v"))
        .containsExactly("414 " + limit);
    assertThat(responses(RawClient.head("GET", "/get", "X: " + key)))
        .containsExactly("400 " + limit);
    assertThat(responses("HEAD /" + key)).containsExactly("414 " + limit);
    String[] many = new String[101];
    java.util.Arrays.fill(many, "X: y");
    assertThat(responses(RawClient.head("GET", "/get", many)))
        .containsExactly("400 too-long:100 headers at most");
  }

  @Test
  void refusedHeadRequestGetsNoBody() throws IOException {
    try (RawClient client = server.connect()) {
      client.send("HEAD /get HTTP/1.1\r\nHost: a b\r\n\r\n");
      assertThat(client.read(true).orElseThrow().status()).isEqualTo(400);
      assertThat(client.closed()).isTrue();
    }
  }

  @Test
  void bodyThatNobodyReadsIsNotAskedFor() throws IOException {
    for (String target : List.of("/nosuch", "/sadd?tb=t", "/get?key=a")) {
      String head = RawClient.head("PUT", target, "Expect: 100-continue", "Content-Length: 900000");
      List<String> responses = responses(head);
      assertThat(responses).hasSize(1);
      assertThat(responses.get(0)).doesNotStartWith("100");
    }
  }

  @Test
  void partOfAValueIsNotStoredAsTheWhole() throws IOException {
    String range = "Content-Range: bytes 0-4/9";
    String head = RawClient.head("PUT", "/put?key=damaged", range, "Content-Length: 5");
    assertThat(responses(head + "hello")).containsExactly("400 malformed-request:Content-Range");
  }

  @Test
  void whatFollowsTheLastRequestTakesNoAnswerAway() throws IOException {
    String last =
        RawClient.head("PUT", "/put?key=last", "Connection: TE, close", "Content-Length: 5");
    assertThat(responses(GET + last + "hello" + SMUGGLED.repeat(5000)))
        .containsExactly("200", "200");
  }
}
