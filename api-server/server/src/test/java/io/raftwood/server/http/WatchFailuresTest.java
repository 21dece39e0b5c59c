package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.user.Role;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.HttpTimeouts;
import io.raftwood.server.client.settings.WatchSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Watchers without a majority, without memory, and without their rights. */
class WatchFailuresTest {
  private static final WatchSettings OFTEN =
      new WatchSettings(9, 9, Duration.ofMillis(20), 30 << 20);
  private static final TestHttpSettings GUARDED =
      TestServer.settings().with(new AccessSettings(true, 1_000, Optional.empty()));

  @Test
  void aNodeWithoutAMajorityEndsItsStreamsAndTakesNoNewOnes() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings().with(TestServer.briefly()));
        WatchClient client = new WatchClient(server, "/watch")) {
      String cursor = client.next().getString("cursor");

      server.store.failWith(new GroupUnavailableException("cut off"));

      assertThat(client.line()).isNull();
      for (String query : new String[] {"from=now", "wait=0s&from=" + cursor, "from=" + cursor}) {
        RawClient.Response refusal = server.ask("GET", "/watch?" + query);
        assertThat(refusal.status()).as(query).isEqualTo(503);
        assertThat(refusal.header("Error")).isEqualTo("no-quorum");
      }
    }
  }

  @Test
  void anElectionEndsNoStream() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings());
        WatchClient client = new WatchClient(server, "/watch")) {
      client.next();
      server.store.hold();
      TestServer.await("a probe waits for a leader", () -> server.store.heldCount() > 0);
      server.store.failWith(new GroupUnavailableException("no leader"));
      server.store.letGo();
      server.store.hold();
      TestServer.await("the next one waits", () -> server.store.heldCount() > 0);
      server.store.recover();
      server.store.letGo();

      server.changes.put("a", Bytes.of(1));

      assertThat(change(client).getLong("ver")).isEqualTo(1);
    }
  }

  @Test
  void aLongValueIsNotTakenForThatOfAnEarlierWriteWithItsVersion() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings())) {
      String cursor = poll(server, "/watch?wait=0s").getString("cursor");
      server.changes.put("a", Bytes.utf8("A".repeat(70_000)));
      server.changes.delete("a");
      server.changes.put("a", Bytes.utf8("B".repeat(70_000)));

      JSONArray changes = poll(server, "/watch?wait=1m&from=" + cursor).getJSONArray("changes");

      assertThat(changes.getJSONObject(0)).containsEntry("ver", 1).doesNotContainKey("val");
      assertThat(changes.getJSONObject(2).getString("val")).startsWith("QkJC");
    }
  }

  @Test
  void longValuesOfTheStateShareTheMemoryAndShortChangesPassThem() throws IOException {
    try (TestServer server = new TestServer(TestServer.settings().with(OFTEN))) {
      server.changes.put("a", Bytes.wrap(new byte[15 << 20]));
      try (WatchClient stopped = new WatchClient(server, "/watch?from=start");
          WatchClient small = new WatchClient(server, "/watch?key=b")) {
        assertThat(server.metricsWith("raftwood_watch_changes_total 1.0").text())
            .as("the stopped client holds the memory before another one asks for it")
            .contains("raftwood_watch_changes_total 1.0");
        server.changes.put("b", Bytes.of(1));
        assertThat(change(small).getString("val")).isEqualTo("AQ==");

        assertThat(firstValueOfTheState(server).length()).isEqualTo(20 << 20);

        assertThatThrownBy(() -> change(stopped)).isInstanceOf(IOException.class);
      }
      assertThat(server.metricsWith("raftwood_watch_memory_bytes 0.0").text())
          .contains("raftwood_watch_memory_bytes 0.0");
    }
  }

  @Test
  void longPrefixesShareABound() throws IOException {
    String form = "wait=1m&prefix=" + "p".repeat(2_000_000);
    String type = "Content-Type: application/x-www-form-urlencoded";
    String request =
        RawClient.head("POST", "/watch", type, "Content-Length: " + form.length()) + form;
    try (TestServer server = new TestServer(TestServer.settings());
        RawClient first = server.connect();
        RawClient second = server.connect();
        RawClient third = server.connect();
        RawClient fourth = server.connect();
        RawClient fifth = server.connect()) {
      for (RawClient client : new RawClient[] {first, second, third, fourth}) {
        client.send(request);
      }
      TestServer.await("four watch", () -> server.changes.watchers() == 4);

      assertThat(server.shared().budget().used()).as("held of the memory for bodies").isZero();
      assertThat(fifth.send(request).read().orElseThrow().header("Error"))
          .isEqualTo("too-many-watchers:node");
      assertThat(poll(server, "/watch?wait=0s&prefix=p")).containsKey("cursor");
    }
  }

  @Test
  void aNewPasswordEndsStreamsAndWaitsWhileChecksOfPasswordsAreDelayed() throws IOException {
    try (TestServer server = new TestServer(GUARDED)) {
      server.user("admin", "pa", Role.ADMIN);
      server.user("bob", "old", Role.READ);
      try (WatchClient stream = new WatchClient(server, "/watch", basic("bob:old"));
          RawClient waiting = server.connect()) {
        stream.next();
        waiting.send(RawClient.head("GET", "/watch?wait=10m", basic("bob:old")));
        TestServer.await("two watch", () -> server.changes.watchers() == 2);
        int tries = 0;
        while (server.ask("GET", "/get?key=k", basic("bob:wrong" + tries)).status() == 401) {
          tries++;
        }

        server.user("bob", "new", Role.READ);

        assertThat(stream.line()).isNull();
        assertThat(waiting.read().orElseThrow().status()).isEqualTo(401);
      }
    }
  }

  @Test
  void aBodyThatEndsAfterItsUserHasLostTheRoleWritesNothing() throws IOException {
    try (TestServer server = new TestServer(GUARDED);
        RawClient client = server.connect()) {
      server.user("admin", "pa", Role.ADMIN);
      server.user("bob", "pb", Role.WRITE);
      client.send(
          RawClient.head(
              "POST", "/put?key=k", basic("bob:pb"), "Content-Length: 1", "Expect: 100-continue"));
      assertThat(client.read().orElseThrow().status()).isEqualTo(100);

      server.user("bob", "pb", Role.READ);
      client.send("v");

      assertThat(client.read().orElseThrow().status()).isEqualTo(403);
      assertThat(server.store.size()).isZero();
    }
  }

  @Test
  void anUnreadBatchIsCutOffWhenItsUserLosesTheRoleOfALine() throws IOException {
    Duration day = Duration.ofDays(1);
    try (TestServer server =
            new TestServer(GUARDED.with(new HttpTimeouts(day, day, day, day, day, day)));
        RawClient client = server.connect()) {
      server.user("admin", "pa", Role.ADMIN);
      server.user("bob", "pb", Role.READ);
      server.store.record(Bytes.utf8("k"), Bytes.utf8("v".repeat(1 << 20)), 1);
      String lines = "{\"call\":\"get\",\"key\":\"k\"}\n".repeat(12);
      String length = "Content-Length: " + lines.length();
      client.socket().setReceiveBufferSize(4096);
      client.send(RawClient.head("POST", "/batch", basic("bob:pb"), length) + lines);
      assertThat(client.read(true).orElseThrow().status()).isEqualTo(200);
      assertThat(server.shared().replies().used()).isPositive();

      server.user("bob", "pb", Role.WRITE);

      TestServer.await("the response is dropped", () -> server.shared().replies().used() == 0);
    }
  }

  private static String firstValueOfTheState(TestServer server) throws IOException {
    try (WatchClient client = new WatchClient(server, "/watch?from=start")) {
      return change(client).getString("val");
    }
  }

  private static String basic(String pair) {
    return "Authorization: " + CredentialCheckTest.basic(pair);
  }

  private static JSONObject change(WatchClient client) throws IOException {
    JSONObject line = client.next();
    while (line.getString("op").equals("progress")) {
      line = client.next();
    }
    return line;
  }

  private static JSONObject poll(TestServer server, String target) throws IOException {
    return JSON.parseObject(server.ask("GET", target).text());
  }
}
