package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.server.client.settings.HttpLimits;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the server takes at most: refused beyond that, and given back when it is free. */
class ServerLimitsTest {
  private static final int BODY_MAX = 4_000_000;
  private static final long BUDGET = 5_000_000;
  private static final int CONNECTIONS_MAX = 60;

  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    HttpLimits limits =
        new HttpLimits(16_384, 100, 100, KvLimits.KEY_BYTES_MAX, BODY_MAX, BUDGET, CONNECTIONS_MAX);
    server = new TestServer(TestServer.settings().with(limits));
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void largeAnswerArrivesWhole() throws IOException {
    byte[] value = new byte[20_000_000];
    new Random(5).nextBytes(value);
    server.store.record(Bytes.utf8("big"), Bytes.wrap(value), 1);
    try (RawClient client = server.connect()) {
      for (int i = 0; i < 3; i++) {
        assertThat(client.ask("GET", "/get?key=big").body()).isEqualTo(value);
      }
    }
  }

  /** Longer than all that the system keeps for a client that does not read. */
  @Test
  void longAnswersWaitForThoseThatNobodyTakes() throws IOException {
    byte[] value = new byte[30_000_000];
    server.store.record(Bytes.utf8("big"), Bytes.wrap(value), 1);
    try (RawClient idle = server.connect();
        RawClient patient = server.connect()) {
      idle.send(RawClient.head("GET", "/get?key=big"));
      TestServer.await("an answer is held", () -> responseBytes() == value.length);
      patient.send(RawClient.head("GET", "/get?key=big"));
      TestServer.await("both are under way", () -> inFlight() == 2);
      assertThat(server.ask("GET", "/get?key=a").text()).as("short ones").isEqualTo("value");
      assertThat(
              server
                  .ask("POST", "/batch", Bytes.utf8("{\"call\":\"get\",\"key\":\"a\"}").toArray())
                  .text())
          .contains("overloaded");
      assertThat(responseBytes()).isEqualTo(value.length);
      idle.close();
      assertThat(patient.read().orElseThrow().body()).hasSize(value.length);
      TestServer.await("nothing is held", () -> responseBytes() == 0);
    }
  }

  @Test
  void aLongAnswerWithoutRoomIsRefusedWhenTheTimeIsOver() throws IOException {
    HttpLimits limits = server.endpoint.shared().settings().limits();
    try (TestServer hasty =
            new TestServer(TestServer.settings().with(limits).with(TestServer.briefly()));
        RawClient idle = hasty.connect();
        RawClient late = hasty.connect()) {
      hasty.store.record(Bytes.utf8("big"), Bytes.wrap(new byte[30_000_000]), 1);
      idle.send(RawClient.head("GET", "/get?key=big"));
      TestServer.await("it is held", () -> hasty.shared().replies().used() > 0);
      assertThat(late.ask("GET", "/get?key=big").header("Error")).isEqualTo("overloaded");
    }
  }

  private long responseBytes() {
    return server.shared().replies().used();
  }

  @Test
  void bodiesBeyondTheBudgetAreRefusedAndItIsGivenBack() throws IOException {
    byte[] body = new byte[3_000_000];
    try (RawClient first = server.connect();
        RawClient second = server.connect()) {
      server.store.hold();
      first.send(RawClient.head("PUT", "/put?key=b1", "Content-Length: " + body.length)).send(body);
      TestServer.await("the first is with the store", () -> server.store.heldCount() == 1);
      Response refused = second.ask("PUT", "/put?key=b2", body);
      assertThat(refused.status()).isEqualTo(404);
      assertThat(refused.header("Error")).isEqualTo("overloaded");
      assertThat(refused.header("Version")).isEqualTo("0");
      Response chunked = chunked(second, "/put?key=b2", 3);
      assertThat(chunked.header("Error")).isEqualTo("overloaded");
      server.store.letGo();
      assertThat(first.read().orElseThrow().status()).isEqualTo(200);
      awaitNothingHeld();
      assertThat(second.ask("PUT", "/put?key=b2", body).status()).isEqualTo(200);
      assertThat(chunked(second, "/put?key=b3", 3).status()).isEqualTo(200);
      assertThat(server.store.value(Bytes.utf8("b3")).orElseThrow().length()).isEqualTo(3_000_000);
    }
    awaitNothingHeld();
  }

  @Test
  void aFewLongBodiesThatComeSlowlyLeaveRoomForShortOnes() throws IOException {
    try (RawClient first = server.connect();
        RawClient second = server.connect();
        RawClient other = server.connect()) {
      first.send(RawClient.head("PUT", "/put?key=b1", "Content-Length: " + BODY_MAX));
      second.send(RawClient.head("PUT", "/put?key=b2", "Content-Length: " + (BUDGET - BODY_MAX)));
      TestServer.await("they take all", () -> server.endpoint.bodyBytesHeld() == BUDGET);
      assertThat(other.ask("PUT", "/put?key=b3", new byte[1000]).status()).isEqualTo(200);
      assertThat(other.ask("PUT", "/put?key=b4", new byte[100_000]).header("Error"))
          .isEqualTo("overloaded");
    }
    awaitNothingHeld();
  }

  private static Response chunked(RawClient client, String target, int millions)
      throws IOException {
    client.send(RawClient.head("PUT", target, "Transfer-Encoding: chunked"));
    for (int i = 0; i < millions; i++) {
      client.send("f4240\r\n").send(new byte[1_000_000]).send("\r\n");
    }
    return client.send("0\r\n\r\n").read().orElseThrow();
  }

  @Test
  void continueIsSaidBeforeTheBodyIsRead() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("PUT", "/put?key=b", "Content-Length: 5", "Expect: 100-continue"));
      assertThat(client.read().orElseThrow().status()).isEqualTo(100);
      assertThat(client.send("hello").read().orElseThrow().status()).isEqualTo(200);
      assertThat(client.ask("GET", "/get?key=b").text()).isEqualTo("hello");
    }
  }

  @Test
  void bodyOverTheLimitIsAnsweredWhileItIsStillBeingSent() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("PUT", "/put?key=b", "Content-Length: 8000000"));
      client.send(new byte[2_000_000]);
      Response refused = client.read().orElseThrow();
      assertThat(refused.status()).isEqualTo(413);
      assertThat(refused.header("Error")).isEqualTo("body-too-large");
      assertThat(refused.header("Connection")).isEqualTo("close");
      client.drip();
    }
    TestServer.await("it is closed", () -> inFlight() == 0);
  }

  @Test
  void connectionsBeyondTheCapAreClosedAndPlacesBecomeFree() throws IOException {
    List<RawClient> open = new ArrayList<>();
    try {
      for (int i = 0; i < CONNECTIONS_MAX; i++) {
        RawClient client = server.connect();
        open.add(client);
        assertThat(client.ask("GET", "/get?key=a").status()).isEqualTo(200);
      }
      try (RawClient refused = server.connect()) {
        assertThat(refused.closed()).isTrue();
      }
      assertThat(open.get(0).ask("GET", "/livez").status()).isEqualTo(200);
      open.get(1).close();
      TestServer.await("a place is free", () -> serves(server));
    } finally {
      for (RawClient client : open) {
        client.close();
      }
    }
  }

  @Test
  void oneClientLeavesRoomForOthers() throws IOException {
    HttpLimits limits =
        new HttpLimits(16_384, 100, 100, KvLimits.KEY_BYTES_MAX, BODY_MAX, BUDGET, 10, 3);
    try (TestServer small = new TestServer(TestServer.settings().with(limits));
        RawClient first = small.connect();
        RawClient second = small.connect();
        RawClient third = small.connect()) {
      for (RawClient client : List.of(first, second, third)) {
        assertThat(client.ask("GET", "/livez").status()).isEqualTo(200);
      }
      try (RawClient refused = small.connect();
          Socket other = from("127.0.0.2", small.port())) {
        assertThat(refused.closed()).isTrue();
        other.getOutputStream().write(Bytes.utf8(RawClient.head("GET", "/livez")).toArray());
        assertThat(other.getInputStream().readNBytes(12)).asString().isEqualTo("HTTP/1.1 200");
      }
      assertThat(first.ask("GET", "/metrics").text())
          .contains("raftwood_http_rejected_total{reason=\"address\"} 1.0");
      second.close();
      TestServer.await("a place is free", () -> serves(small));
    }
  }

  private static Socket from(String address, int port) throws IOException {
    InetAddress own = InetAddress.getByName(address);
    return new Socket(InetAddress.getLoopbackAddress(), port, own, 0);
  }

  private static boolean serves(TestServer server) {
    try (RawClient client = server.connect()) {
      return client.ask("GET", "/livez").status() == 200;
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  private void awaitNothingHeld() {
    TestServer.await("no body is held", () -> server.endpoint.bodyBytesHeld() == 0);
  }

  private int inFlight() {
    return server.endpoint.requestsInFlight();
  }
}
