package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.UsersCommand;
import io.raftwood.cluster.command.UsersCommand.UserRule;
import io.raftwood.cluster.user.PasswordHash;
import io.raftwood.cluster.user.Role;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.server.client.access.CredentialCheckTest;
import io.raftwood.server.client.settings.AccessSettings;
import io.raftwood.server.client.settings.WatchSettings;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code /watch} over HTTP. */
class WatchEndpointTest {
  private static final long SEED = 20_261_222;

  private TestServer server;
  private FakeChanges changes;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings());
    changes = server.changes;
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aStreamTellsEveryChangeAsItHappens() throws IOException {
    changes.put("before", Bytes.of(1));
    try (WatchClient client = watch("/watch?prefix=user:")) {
      assertThat(client.header("Content-Type")).isEqualTo("application/x-ndjson");
      assertThat(client.next().getString("op")).isEqualTo("progress");
      changes.put("user:1", Bytes.utf8("Ada"));
      changes.put("other", Bytes.utf8("x"));
      changes.delete("user:1");
      changes.put("user:2", Bytes.utf8("Grace"));
      assertThat(client.line())
          .startsWith(
              "{\"op\":\"put\",\"kind\":\"key\",\"key\":\"dXNlcjox\",\"val\":\"QWRh\",\"ver\":1,"
                  + "\"cursor\":\"");
      JSONObject deleted = client.next();
      assertThat(deleted.getString("why")).isEqualTo("deleted");
      assertThat(client.next().getString("val")).isEqualTo("R3JhY2U=");
      try (WatchClient again =
          watch("/watch?prefix=user:&values=false&from=" + deleted.getString("cursor"))) {
        JSONObject next = again.next();
        assertThat(next.getString("key")).isEqualTo("dXNlcjoy");
        assertThat(next.containsKey("val")).isFalse();
      }
    }
    TestServer.await("all have left", () -> changes.watchers() == 0);
  }

  @Test
  void browsersGoOnWhereTheyWere() throws IOException {
    String events = "Accept: text/event-stream";
    try (WatchClient client = watch("/watch?key=a&from=now", events)) {
      assertThat(client.header("Content-Type")).isEqualTo("text/event-stream");
      assertThat(client.line()).startsWith("id: ");
      assertThat(client.line()).startsWith("data: {\"op\":\"progress\"");
      assertThat(client.line()).isEmpty();
      changes.put("a", Bytes.of(1));
      String id = client.line().substring(4);
      assertThat(client.line()).startsWith("data: {\"op\":\"put\"").contains(id);
      changes.put("ab", Bytes.of(1));
      changes.put("a", Bytes.of(2));
      try (WatchClient again = watch("/watch?key=a&from=now", events, "Last-Event-ID: " + id)) {
        again.line();
        assertThat(again.line()).contains("\"ver\":2");
      }
    }
    assertThat(server.ask("GET", "/watch", "Last-Event-ID: x").header("Error"))
        .isEqualTo("malformed-parameter:Last-Event-ID");
  }

  @Test
  void oneAnswerWaitsForAChange() throws IOException {
    JSONObject first = poll("/watch?wait=0s");
    assertThat(first.getJSONArray("changes")).isEmpty();
    String from = "&from=" + first.getString("cursor");
    assertThat(poll("/watch?wait=20ms" + from).getJSONArray("changes")).isEmpty();
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("GET", "/watch?wait=1m" + from));
      TestServer.await("it waits", () -> changes.watchers() == 1);
      changes.put("a", Bytes.of(1));
      String response = client.read().orElseThrow().text();
      assertThat(response)
          .startsWith(
              "{\"changes\":[{\"op\":\"put\",\"kind\":\"key\",\"key\":\"YQ==\",\"val\":\"AQ==\","
                  + "\"ver\":1}],\"cursor\":\"");
      assertThat(client.ask("GET", "/get?key=a").status()).isEqualTo(200);
    }
    assertThat(poll("/watch?wait=1m" + from).getJSONArray("changes")).hasSize(1);
  }

  @Test
  void treesAndHashesOfTheCacheMayHaveNamesThatNoTableHas() throws IOException {
    assertThat(poll("/watch?wait=0s&tb=a-b&kind=tree").getJSONArray("changes")).isEmpty();
    // The name is taken; but this cluster has no group for the cache.
    refused("/watch?wait=0s&tb=a-b&kind=cache", 503, "no-quorum");
    refused("/watch?wait=0s&tb=a-b&kind=set", 400, "malformed-parameter:tb");
  }

  @Test
  void whoLeavesIsNoticedAtOnce() throws IOException {
    try (WatchClient stream = watch("/watch");
        RawClient waiting = server.connect()) {
      stream.next();
      waiting.send(RawClient.head("GET", "/watch?wait=10m"));
      TestServer.await("two watch", () -> changes.watchers() == 2);
    }
    TestServer.await("nobody watches", () -> changes.watchers() == 0);
    TestServer.await("all is released", () -> server.endpoint.requestsInFlight() == 0);
  }

  @Test
  void whoHasMuchToPassOverHearsOfItAndHoldsUpNobody() throws IOException {
    WatchSettings often = new WatchSettings(9, 9, Duration.ofMillis(20), 1 << 30);
    try (TestServer busy = new TestServer(TestServer.settings().with(often))) {
      busy.changes.endless = true;
      try (WatchClient first = new WatchClient(busy, "/watch");
          WatchClient second = new WatchClient(busy, "/watch")) {
        String cursor = first.next().getString("cursor");
        assertThat(first.next().getString("cursor")).isNotEqualTo(cursor);
        assertThat(second.next().getString("op")).isEqualTo("progress");
        assertThat(busy.ask("GET", "/watch?wait=1ms").status()).isEqualTo(200);
      }
      TestServer.await("it was noticed that they left", () -> busy.changes.watchers() == 0);
    }
  }

  @Test
  void theNextRequestMayComeEarly() throws IOException {
    changes.put("a", Bytes.of(7));
    String cursor = poll("/watch?wait=0s").getString("cursor");
    String get = RawClient.head("GET", "/get?key=a");
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("GET", "/watch?wait=10m&from=" + cursor) + get);
      TestServer.await("it waits", () -> changes.watchers() == 1);
      client.send(get);
      changes.put("b", Bytes.of(1));
      assertThat(client.read().orElseThrow().text()).contains("\"key\":\"Yg==\"");
      assertThat(client.read().orElseThrow().body()).containsExactly(7);
      assertThat(client.read().orElseThrow().body()).containsExactly(7);
      assertThat(client.ask("HEAD", "/watch").status()).isEqualTo(200);
      assertThat(client.ask("GET", "/get?key=a").body()).containsExactly(7);
    }
  }

  /** The state in pages, while others write: nothing is missed, nothing goes back. */
  @Test
  void theStateIsMixedWithChanges() throws IOException {
    SplittableRandom random = new SplittableRandom(SEED);
    for (int at = 0; at < 800; at++) {
      changes.put("key" + random.nextInt(700), Bytes.wrap(new byte[random.nextInt(3000)]));
    }
    Map<String, Long> seen = new HashMap<>();
    String from = "start";
    boolean synced = false;
    while (!synced) {
      JSONObject page = poll("/watch?prefix=key&wait=1m&from=" + from);
      synced = take(page.getJSONArray("changes"), seen);
      from = page.getString("cursor");
      write(random);
    }
    take(poll("/watch?prefix=key&wait=0s&from=" + from).getJSONArray("changes"), seen);
    Map<String, Long> stored = new HashMap<>();
    JSONArray records =
        JSON.parseObject(server.ask("GET", "/range?prefix=key&limit=1000&values=0").text())
            .getJSONArray("records");
    for (int at = 0; at < records.size(); at++) {
      JSONObject record = records.getJSONObject(at);
      stored.put(record.getString("key"), record.getLong("ver"));
    }
    assertThat(seen).as("seed %s", SEED).isEqualTo(stored);
  }

  private void write(SplittableRandom random) {
    for (int at = 0; at < 30; at++) {
      String key = "key" + random.nextInt(700);
      if (random.nextInt(4) == 0) {
        changes.delete(key);
      } else {
        changes.put(key, Bytes.of(1));
      }
    }
  }

  /** Whether the state is complete. */
  private static boolean take(JSONArray page, Map<String, Long> seen) {
    boolean synced = false;
    for (int at = 0; at < page.size(); at++) {
      JSONObject change = page.getJSONObject(at);
      String key = change.getString("key");
      if (change.getString("op").equals("synced")) {
        synced = true;
      } else if (change.getString("op").equals("del")) {
        seen.remove(key);
      } else {
        Long before = seen.put(key, change.getLong("ver"));
        assertThat(change.getLong("ver")).isGreaterThan(before == null ? 0 : before);
      }
    }
    return synced;
  }

  @Test
  void tablesAreWatchedByTheirName() throws IOException {
    changes.put(RecordId.field(Bytes.utf8("cart"), Bytes.utf8("pear")), Bytes.utf8("3"));
    changes.put(RecordId.member(Bytes.utf8("tags"), Bytes.utf8("red")), Bytes.EMPTY);
    changes.put("pear", Bytes.utf8("key"));
    assertThat(server.ask("GET", "/watch?tb=cart&from=start&wait=1s").text())
        .contains(
            "[{\"op\":\"put\",\"kind\":\"hash\",\"tb\":\"cart\",\"key\":\"cGVhcg==\","
                + "\"val\":\"Mw==\",\"ver\":1},{\"op\":\"synced\"}]");
    assertThat(server.ask("GET", "/watch?kind=set&from=start&wait=1s").text())
        .contains(
            "[{\"op\":\"put\",\"kind\":\"set\",\"tb\":\"tags\",\"key\":\"cmVk\",\"ver\":1},"
                + "{\"op\":\"synced\"}]");
  }

  @Test
  void aTableThatIsMadeWhileTheNextOneIsLookedUpIsNotMissed() throws IOException {
    Bytes name = Bytes.utf8("pear");
    changes.put(RecordId.field(Bytes.utf8("b"), name), Bytes.of(1));
    changes.whenQueried.set(() -> changes.put(RecordId.field(Bytes.utf8("a"), name), Bytes.of(1)));
    assertThat(poll("/watch?kind=hash&from=start&wait=1m").getJSONArray("changes"))
        .extracting(change -> ((JSONObject) change).getString("tb"))
        .containsExactly("a", "b", null);
  }

  @Test
  void longValuesAreReadWhenTheyAreSent() throws IOException {
    byte[] value = new byte[100_000];
    value[99_999] = 1;
    String from = "&wait=1m&from=" + poll("/watch?wait=0s").getString("cursor");
    changes.put("a", Bytes.wrap(value));
    changes.put("small", Bytes.of(1));
    JSONArray found = poll("/watch?x=" + from).getJSONArray("changes");
    assertThat(Base64.getDecoder().decode(found.getJSONObject(0).getString("val")))
        .isEqualTo(value);
    assertThat(found).hasSize(2);
    changes.put("a", Bytes.of(1));
    found = poll("/watch?x=" + from).getJSONArray("changes");
    assertThat(found.getJSONObject(0).containsKey("val")).isFalse();
    assertThat(found.getJSONObject(2).getString("val")).isEqualTo("AQ==");
  }

  @Test
  void whatIsGoneIsSaid() throws IOException {
    String cursor = poll("/watch?wait=0s").getString("cursor");
    try (WatchClient client = watch("/watch")) {
      client.next();
      changes.failure = Optional.of(new GroupUnavailableException("nobody answers"));
      changes.put("a", Bytes.of(1));
      server.store.forgetChanges();
      changes.failure = Optional.empty();
      assertThat(client.line()).isEqualTo("{\"op\":\"gone\",\"reason\":\"too-old\"}");
      assertThat(client.line()).isNull();
    }
    refused("/watch?from=" + cursor, 410, "gone:too-old");
    refused("/watch?wait=1s&from=" + cursor, 410, "gone:too-old");
    changes.cluster = "c2";
    refused("/watch?from=" + cursor, 410, "gone:other-cluster");
  }

  @Test
  void badInputIsRefused() throws IOException {
    String cursor = poll("/watch?prefix=a&wait=0s").getString("cursor");
    for (String bad :
        List.of(
            "from=x",
            "from=" + cursor,
            "kind=x",
            "wait=1",
            "wait=11m",
            "values=x",
            "prefix=%zz",
            "tb=a&kind=key",
            "prefix=a&key=b",
            "from=start&kind=cache")) {
      refused("/watch?" + bad, 400, "malformed-parameter:" + bad.substring(0, bad.indexOf('=')));
    }
    refused("/watch?from=now&from=now", 400, "duplicate-parameter:from");
    changes.failure = Optional.of(new GroupUnavailableException("nobody answers"));
    refused("/watch", 503, "no-quorum");
    changes.cluster = "";
    refused("/watch", 503, "no-quorum");
    TestServer.await("nobody watches", () -> changes.watchers() == 0);
  }

  @Test
  void aDamagedCursorIsRefusedOrHarmless() throws IOException {
    String cursor = poll("/watch?from=start&wait=0s").getString("cursor");
    SplittableRandom random = new SplittableRandom(SEED);
    try (RawClient client = server.connect()) {
      for (int round = 0; round < 200; round++) {
        StringBuilder damaged = new StringBuilder(cursor);
        damaged.setCharAt(random.nextInt(cursor.length()), "AZaz09-_".charAt(random.nextInt(8)));
        Response response = client.ask("GET", "/watch?wait=0s&from=" + damaged);
        assertThat(response.status()).as("seed %s %s", SEED, damaged).isIn(200, 400);
      }
    }
  }

  @Test
  void streamsWorkOverTlsAndLeaveTheirConnectionUsable() throws IOException {
    try (TestServer encrypted =
            new TestServer(TestServer.settings().with(TestServer.https(false)));
        WatchClient client = new WatchClient(encrypted, "/watch")) {
      client.next();
      for (int at = 0; at < 100; at++) {
        encrypted.changes.put("a", Bytes.wrap(new byte[5000]));
      }
      for (long version = 1; version <= 100; version++) {
        assertThat(client.next().getLong("ver")).isEqualTo(version);
      }
      client.close();
      TestServer.await("it was noticed", () -> encrypted.changes.watchers() == 0);
    }
  }

  @Test
  void whoMayNotReadAnyMoreSeesNoMore() throws IOException {
    AccessSettings access = new AccessSettings(true, 1_000, Optional.empty());
    WatchSettings often = new WatchSettings(9, 1, Duration.ofMillis(20), 1 << 30);
    try (TestServer guarded = new TestServer(TestServer.settings().with(access).with(often))) {
      user(guarded, "a", "pa", Role.ADMIN);
      user(guarded, "r", "pr", Role.READ);
      user(guarded, "w", "pw", Role.WRITE);
      assertThat(guarded.ask("GET", "/watch").status()).isEqualTo(401);
      assertThat(guarded.ask("GET", "/watch", basic("w:pw")).status()).isEqualTo(403);
      try (WatchClient client = new WatchClient(guarded, "/watch", basic("r:pr"))) {
        client.next();
        assertThat(guarded.ask("GET", "/watch?wait=1s", basic("r:pr")).header("Error"))
            .isEqualTo("too-many-watchers:user");
        user(guarded, "r", "other", Role.READ);
        String line = client.line();
        while (line != null) {
          line = client.line();
        }
      }
    }
  }

  private static void user(TestServer guarded, String name, String password, Role role) {
    PasswordHash hash =
        PasswordHash.of(Bytes.utf8(password), 1_000, Bytes.utf8("saltsaltsaltsalt"));
    guarded
        .admin
        .meta()
        .propose(new UsersCommand.PutUser(UserRule.ANY, name, Set.of(role), hash))
        .join();
  }

  private static String basic(String pair) {
    return "Authorization: " + CredentialCheckTest.basic(pair);
  }

  @Test
  void thereAreOnlySoManyWatchers() throws IOException {
    WatchSettings two = new WatchSettings(2, 2, Duration.ofMillis(20), 1 << 30);
    try (TestServer small = new TestServer(TestServer.settings().with(two));
        WatchClient first = new WatchClient(small, "/watch");
        WatchClient second = new WatchClient(small, "/watch")) {
      first.next();
      second.next();
      Response third = small.ask("GET", "/watch");
      assertThat(third.status()).isEqualTo(503);
      assertThat(third.header("Error")).isEqualTo("too-many-watchers:node");
      assertThat(first.next().getString("op")).isEqualTo("progress");
    }
  }

  @Test
  void aNodeThatStopsSaysWhereToGoOn() throws IOException {
    try (WatchClient client = watch("/watch");
        RawClient waiting = server.connect()) {
      client.next();
      waiting.send(RawClient.head("GET", "/watch?wait=10m"));
      TestServer.await("two watch", () -> changes.watchers() == 2);
      server.endpoint.drain();
      assertThat(client.next().getString("cursor")).isNotEmpty();
      assertThat(client.line()).isNull();
      assertThat(waiting.read().orElseThrow().text()).startsWith("{\"changes\":[],\"cursor\":");
      refused("/watch", 503, "not-ready");
    }
  }

  @Test
  void aSlowClientHoldsUpNobodyAndMissesNothing() throws IOException {
    Bytes value = Bytes.wrap(new byte[50_000]);
    try (WatchClient slow = watch("/watch");
        WatchClient quick = watch("/watch")) {
      slow.next();
      quick.next();
      for (int at = 0; at < 300; at++) {
        changes.put("a", value);
      }
      for (long version = 1; version <= 300; version++) {
        assertThat(quick.next().getLong("ver")).isEqualTo(version);
      }
      for (long version = 1; version <= 300; version++) {
        assertThat(slow.next().getLong("ver")).isEqualTo(version);
      }
    }
  }

  @Test
  void whoLeavesALongValueUntakenDoesNotKeepOthersFromTheirs() throws IOException {
    WatchSettings crowded = new WatchSettings(9, 9, Duration.ofMillis(20), 30 << 20);
    try (TestServer busy = new TestServer(TestServer.settings().with(crowded));
        WatchClient stopped = new WatchClient(busy, "/watch")) {
      String cursor = stopped.next().getString("cursor");
      busy.changes.put("a", Bytes.wrap(new byte[10 << 20]));
      TestServer.await("the value is on its way", () -> busy.changes.queries.get() > 0);
      try (WatchClient other = new WatchClient(busy, "/watch?from=" + cursor)) {
        String line = other.line();
        while (!line.contains("\"put\"")) {
          line = other.line();
        }
        assertThat(line).contains("\"ver\":1,");
      }
      assertThatThrownBy(
              () -> {
                while (stopped.line() != null) {}
              })
          .isInstanceOf(IOException.class);
    }
  }

  private WatchClient watch(String target, String... headers) throws IOException {
    return new WatchClient(server, target, headers);
  }

  private JSONObject poll(String target) throws IOException {
    Response response = server.ask("GET", target);
    assertThat(response.status()).as(target + response.header("Error")).isEqualTo(200);
    return JSON.parseObject(new String(response.body(), StandardCharsets.UTF_8));
  }

  private void refused(String target, int status, String error) throws IOException {
    Response response = server.ask("GET", target);
    assertThat(response.status()).as(target).isEqualTo(status);
    assertThat(response.header("Error")).as(target).isEqualTo(error);
  }
}
