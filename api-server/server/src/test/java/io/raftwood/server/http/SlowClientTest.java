package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.failure.OutcomeUnknownException;
import io.raftwood.server.client.settings.HttpTimeouts;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients that take longer than they may. */
@Tag("long")
class SlowClientTest {
  private static final HttpTimeouts TIMEOUTS =
      new HttpTimeouts(
          Duration.ofMillis(600),
          Duration.ofMillis(1500),
          Duration.ofMillis(1200),
          Duration.ofMillis(500),
          Duration.ofMillis(900),
          Duration.ofMillis(300));

  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings().with(TIMEOUTS));
    server.store.record(Bytes.utf8("a"), Bytes.utf8("value"), 7);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void silentConnectionIsClosed() throws IOException {
    try (RawClient client = server.connect()) {
      assertThat(client.closed()).isTrue();
    }
  }

  @Test
  void drippingHeaderIsCutOff() throws IOException {
    try (RawClient client = server.connect()) {
      client.send("GET /get?key=a HTTP/1.1\r\nX: ").drip();
      assertServes();
    }
  }

  @Test
  void drippingBodyIsCutOffAndNothingIsStored() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("PUT", "/put?key=b", "Content-Length: 1000000"));
      client.drip();
    }
    assertThat(server.store.size()).isEqualTo(1);
    assertServes();
  }

  @Test
  void drippingChunkedBodyIsCutOff() throws IOException {
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("PUT", "/put?key=b", "Transfer-Encoding: chunked"));
      client.send("fffff\r\n");
      client.drip();
    }
    assertThat(server.store.size()).isEqualTo(1);
  }

  @Test
  void stalledBodiesDoNotHinderOthers() throws IOException {
    List<RawClient> stalled = new ArrayList<>();
    try {
      for (int i = 0; i < 50; i++) {
        RawClient client = server.connect();
        stalled.add(client);
        client.send(RawClient.head("PUT", "/put?key=b" + i, "Content-Length: 1000")).send("x");
      }
      assertServes();
      for (RawClient client : stalled) {
        assertThat(client.closed()).isTrue();
      }
    } finally {
      for (RawClient client : stalled) {
        client.close();
      }
    }
    assertThat(server.store.size()).isEqualTo(1);
    awaitNothingHeld();
  }

  @Test
  void clientThatNeverReadsIsCutOff() throws IOException {
    server.store.record(Bytes.utf8("big"), Bytes.wrap(new byte[30_000_000]), 1);
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("GET", "/get?key=big"));
      TestServer.await("the answer is under way", () -> inFlight() == 1);
      assertServes();
      TestServer.await("the connection is closed", () -> inFlight() == 0);
    }
  }

  @Test
  void anAdminsChangeThatTimesOutMayStillTakeEffect() throws IOException {
    server.admin.checksEndWith(new CompletableFuture<>());
    assertThat(server.ask("POST", "/admin/nodes/drain?node=n1").header("Error"))
        .isEqualTo("outcome-unknown");
  }

  @Test
  void storeThatNeverAnswersIsAnsweredFor() throws IOException {
    server.store.hold();
    try (RawClient writer = server.connect();
        RawClient reader = server.connect()) {
      writer.send(RawClient.head("GET", "/put?key=b&val=x"));
      reader.send(RawClient.head("GET", "/get?key=a"));
      assertThat(writer.read().orElseThrow().header("Error")).isEqualTo("outcome-unknown");
      assertThat(reader.read().orElseThrow().header("Error")).isEqualTo("no-quorum");
      server.store.failWith(new OutcomeUnknownException("late"));
      server.store.letGo();
      server.store.recover();
      assertThat(writer.ask("GET", "/get?key=a").text()).isEqualTo("value");
      assertThat(reader.ask("GET", "/get?key=a").text()).isEqualTo("value");
    }
  }

  @Test
  void clientThatLeavesLeavesNothingBehind() throws IOException {
    server.store.hold();
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("PUT", "/put?key=b", "Content-Length: 5")).send("hello");
      TestServer.await("it is with the store", () -> server.store.heldCount() == 1);
    }
    server.store.letGo();
    TestServer.await("the request is over", () -> inFlight() == 0);
    awaitNothingHeld();
    assertServes();
  }

  private void assertServes() throws IOException {
    long start = System.nanoTime();
    assertThat(server.ask("GET", "/get?key=a").text()).isEqualTo("value");
    assertThat(System.nanoTime() - start).isLessThan(TimeUnit.SECONDS.toNanos(5));
  }

  private void awaitNothingHeld() {
    TestServer.await("no body is held", () -> server.endpoint.bodyBytesHeld() == 0);
  }

  private int inFlight() {
    return server.endpoint.requestsInFlight();
  }
}
