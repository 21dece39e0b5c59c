package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONArray;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.server.client.settings.HustdbDialect;
import io.raftwood.server.http.RawClient.Response;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code /range} over HTTP, beside what the examples of its page show. */
class RangeEndpointTest {
  private static final long SEED = 20_261_222;
  private static final String FORM = "Content-Type: application/x-www-form-urlencoded";

  private TestServer server;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings());
  }

  @AfterEach
  void stop() {
    server.close();
  }

  @Test
  void aWalkByCursorSeesEveryKeyInOrderForwardsAndBackwards() throws IOException {
    TreeSet<String> keys = new TreeSet<>();
    for (int at = 0; at < 500; at++) {
      server.store.record(Bytes.utf8("key" + at), Bytes.utf8("v"), 1);
      keys.add("key" + at);
    }
    server.store.record(Bytes.utf8("other"), Bytes.utf8("v"), 1);
    assertThat(walk("/range?limit=64&prefix=key")).containsExactlyElementsOf(keys);
    assertThat(walk("/range?limit=1000&prefix=key&reverse=1"))
        .containsExactlyElementsOf(keys.descendingSet());
    assertThat(walk("/range?limit=7&prefix=k%65y&from=key2&to=key4&reverse=true&values=false"))
        .containsExactlyElementsOf(keys.subSet("key2", true, "key4", false).descendingSet());
    assertThat(ask("/range?count=true&to=key4").text())
        .isEqualTo("{\"count\":334,\"cursor\":null}");
    assertThat(ask("/range?from=x&to=x").text()).isEqualTo("{\"records\":[],\"cursor\":null}");
    assertThat(ask("/range?prefix=a&from=b").text()).isEqualTo("{\"records\":[],\"cursor\":null}");
  }

  @Test
  void aSeparatorGivesOneLevelOfATree() throws IOException {
    for (String key : List.of("a", "a:", "a::x", "a:1", "a:2:x", "a:2:y", "a;", "b:1")) {
      server.store.record(Bytes.utf8(key), Bytes.utf8("v"), 1);
    }
    assertThat(walk("/range?limit=1&separator=:")).containsExactly("a", "a:", "a;", "b:");
    assertThat(walk("/range?limit=1&separator=:&prefix=a:"))
        .containsExactly("a:", "a:1", "a:2:", "a::");
    assertThat(walk("/range?separator=:2&from=a:2:y")).containsExactly("a:2", "a::x", "a;", "b:1");
    assertThat(walk("/range?separator=")).hasSize(8);
    for (String wrong : List.of(":&count=true", ":&reverse=true", "x".repeat(17))) {
      assertThat(server.ask("GET", "/range?separator=" + wrong).header("Error"))
          .endsWith(":separator");
    }
  }

  @Test
  void tablesOfEachKindAreKnownByTheirNameAlone() throws IOException {
    ask("/hset?tb=h:1&key=f&val=v");
    server.ask("POST", "/sadd?tb=s", bytes("m"));
    server.ask("POST", "/zadd?tb=z&score=-5", bytes("m"));
    assertThat(ask("/range?tb=h:1").text())
        .contains("[{\"key\":\"Zg==\",\"val\":\"dg==\",\"ver\":1,\"rev\":1}]");
    assertThat(ask("/range?tb=h%3A1&count=1").text()).contains("\"count\":1");
    assertThat(ask("/range?tb=s").text()).contains("[{\"key\":\"bQ==\",\"ver\":1,\"rev\":2}]");
    assertThat(ask("/range?tb=s&count=1").text()).contains("\"count\":1");
    assertThat(ask("/range?tb=z").text())
        .contains("[{\"key\":\"bQ==\",\"val\":\"-5\",\"ver\":1,\"rev\":3}]");
    assertThat(ask("/range?tb=z&count=1").text()).contains("\"count\":1");
    assertThat(ask("/range?tb=none").text()).contains("[]");
    assertThat(ask("/range").text()).contains("[]");
  }

  @Test
  void whatIsTooLongForTheRequestLineGoesInAForm() throws IOException {
    List<RecordId> members = new ArrayList<>();
    for (int at = 0; at < 3; at++) {
      byte[] member = new byte[100_000];
      member[99_999] = (byte) at;
      members.add(RecordId.member(Bytes.utf8("s"), Bytes.wrap(member)));
      server.store.execute(
          new KvCommand.Put(members.get(at), Bytes.EMPTY, 0, 0), TestServer.direct());
    }
    String from = "%00".repeat(99_999) + "%01";
    JSONObject page = JSON.parseObject(form("/range?tb=s&limit=1", "from=" + from).text());
    assertThat(page.getJSONArray("records").getJSONObject(0).getBytes("key")).isNotNull();
    String rest = "from=" + from + "&cursor=" + page.getString("cursor");
    JSONArray last =
        JSON.parseObject(form("/range?tb=s&limit=1", rest).text()).getJSONArray("records");
    assertThat(Base64.getDecoder().decode(last.getJSONObject(0).getString("key")))
        .isEqualTo(members.get(2).name().toArray());
    server.store.record(Bytes.utf8("a b"), Bytes.of(1), 1);
    server.store.record(Bytes.utf8("a+b"), Bytes.of(1), 1);
    assertThat(form("/range?count=1", "prefix=a+b").text()).contains("\"count\":1");
    assertThat(form("/range?count=1", "prefix=a%2bb").text()).contains("\"count\":1");
    assertThat(form("/range?prefix=a", "prefix=b").header("Error"))
        .isEqualTo("duplicate-parameter:prefix");
    assertThat(form("/range", "x=&".repeat(101)).header("Error")).isEqualTo("too-long:body");
    assertThat(server.ask("POST", "/range", bytes("{}")).header("Error"))
        .isEqualTo("malformed-parameter:Content-Type");
  }

  @Test
  void aForgedOrForeignCursorIsRefusedOrHarmless() throws IOException {
    for (int at = 0; at < 50; at++) {
      server.store.record(Bytes.utf8("key" + at), Bytes.of(1), 1);
    }
    String cursor = JSON.parseObject(ask("/range?limit=5").text()).getString("cursor");
    assertThat(ask("/range?limit=9&values=0&cursor=" + cursor).status()).isEqualTo(200);
    for (String other : List.of("prefix=k", "tb=h", "reverse=1", "count=1", "from=a", "to=z")) {
      refused("/range?" + other + "&cursor=" + cursor, 400, "malformed-parameter:cursor");
    }
    refused("/scan?cursor=" + cursor, 400, "malformed-parameter:cursor");
    SplittableRandom random = new SplittableRandom(SEED);
    try (RawClient client = server.connect()) {
      for (int round = 0; round < 100; round++) {
        StringBuilder damaged = new StringBuilder(cursor);
        damaged.setCharAt(random.nextInt(cursor.length()), "AZaz09-_".charAt(random.nextInt(8)));
        Response response = client.ask("GET", "/range?cursor=" + damaged);
        assertThat(response.status()).as("seed %s %s", SEED, damaged).isIn(200, 400);
      }
    }
  }

  @Test
  void parametersAreReadAlikeInBothModes() throws IOException {
    try (TestServer strict = new TestServer(TestServer.settings().with(HustdbDialect.STRICT))) {
      for (TestServer one : List.of(server, strict)) {
        for (String bad :
            List.of(
                "limit=0",
                "limit=1001",
                "limit=x",
                "values=x",
                "reverse=2",
                "count=no",
                "tb=a-b",
                "from=%4",
                "prefix=%zz",
                "consistency=some",
                "cursor=made-up")) {
          Response response = one.ask("GET", "/range?" + bad);
          assertThat(response.status()).as(bad).isEqualTo(400);
          assertThat(response.header("Error"))
              .isEqualTo("malformed-parameter:" + bad.substring(0, bad.indexOf('=')));
        }
      }
    }
    refused("/range?from=b&to=a", 400, "empty-range:from");
    refused("/range?limit=1&limit=2", 400, "duplicate-parameter:limit");
  }

  @Test
  void consistencyIsPassedOnAndFailuresAreThoseOfAModernEndpoint() throws IOException {
    server.store.record(Bytes.utf8("a"), Bytes.of(1), 1);
    assertThat(ask("/range?consistency=local").header("Raft-Applied")).isEqualTo("1");
    assertThat(ask("/range?consistency=local&count=1").header("Raft-Applied")).isEqualTo("1");
    ask("/range?consistency=linearizable");
    assertThat(server.store.lastOptions().consistency()).isEqualTo(ReadConsistency.LINEARIZABLE);
    ask("/range");
    assertThat(server.store.lastOptions().staleFallback()).isFalse();
    ask("/range?count=true");
    assertThat(server.store.lastOptions().staleFallback()).isFalse();
    server.store.failWith(new GroupUnavailableException("no leader"));
    refused("/range", 503, "no-quorum");
    server.store.failWith(new LevelTooLowException("needs more"));
    refused("/range?count=true", 503, "level-too-low:needs more");
    server.store.recover();
    server.admin.joined(false);
    refused("/range", 503, "no-quorum");
  }

  private List<String> walk(String target) throws IOException {
    List<String> walked = new ArrayList<>();
    String cursor = "";
    while (cursor != null) {
      JSONObject page = JSON.parseObject(ask(target + "&cursor=" + cursor).text());
      for (int at = 0; at < page.getJSONArray("records").size(); at++) {
        String key = page.getJSONArray("records").getJSONObject(at).getString("key");
        walked.add(new String(Base64.getDecoder().decode(key), StandardCharsets.UTF_8));
      }
      cursor = page.getString("cursor");
    }
    return walked;
  }

  private void refused(String target, int status, String error) throws IOException {
    Response response = ask(target);
    assertThat(response.status()).as(target).isEqualTo(status);
    assertThat(response.header("Error")).as(target).isEqualTo(error);
  }

  private Response ask(String target) throws IOException {
    return server.ask("GET", target);
  }

  private Response form(String target, String form) throws IOException {
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("POST", target, FORM, "Content-Length: " + form.length()));
      return client.send(form).read().orElseThrow();
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
