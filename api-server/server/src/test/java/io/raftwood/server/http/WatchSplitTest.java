package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.kv.RecordId;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import io.raftwood.watch.NodeChanges;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code /watch} while groups split. The key {@code za} lies in the last quarter of the slots. */
class WatchSplitTest {
  private static final String KEYS = "/watch?kind=key";
  private static final String ONE_KEY = KEYS + "&key=za";

  private final InMemoryShards shards = new InMemoryShards(SlotRule.HASH_TAGS);
  private final NodeChanges changes = shards.changes(this::map);
  private final Map<String, Long> written = new HashMap<>();
  private final Map<String, Long> seen = new HashMap<>();
  private volatile Optional<ClusterMap> oldMap = Optional.empty();
  private TestServer server;

  private ClusterMap map() {
    return oldMap.orElseGet(shards::map);
  }

  @BeforeEach
  void start() throws IOException {
    server =
        new TestServer(TestServer.settings(), usual -> WatchGroupsTest.in(usual, shards, changes));
  }

  @AfterEach
  void stop() {
    server.close();
    changes.close();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6})
  void stateAndChangesComeOnceWhereverSplitsFall(int seed) throws IOException {
    SplittableRandom random = new SplittableRandom(seed);
    List<String> keys = random.ints(150).mapToObj(Integer::toHexString).toList();
    keys.forEach(this::put);
    PrimitiveIterator.OfInt cuts = random.ints(1, Slot.COUNT).distinct().limit(8).iterator();
    String cursor = "start";
    boolean synced = false;
    while (!synced || cuts.hasNext()) {
      for (int i = 0; i < 4; i++) {
        if (cuts.hasNext() && random.nextInt(2 * seed) == 0) {
          shards.split(cuts.nextInt());
        }
        put(keys.get(random.nextInt(keys.size())));
      }
      try (WatchClient client = new WatchClient(server, KEYS + "&from=" + cursor)) {
        for (int left = random.nextInt(1, 30);
            left > 0 && !(synced && seen.equals(written));
            left--) {
          JSONObject line = take(client);
          cursor = line.getString("cursor");
          synced |= line.getString("op").equals("synced");
          assertThat(!synced || seen.size() == keys.size()).isTrue();
        }
      }
    }
    keys.forEach(this::put);
    catchUp(KEYS + "&from=" + cursor);
  }

  @ParameterizedTest
  @ValueSource(strings = {"za", "{za}b"})
  void theCursorOfOneKeyFollowsItAndLeavesTheParentsBehind(String key) throws IOException {
    String target = KEYS + "&key=" + URLEncoder.encode(key, StandardCharsets.UTF_8) + "&from=";
    put(key);
    String cursor = catchUp(target + "start");
    for (int cut : List.of(512, 807, 808)) {
      IntStream.range(0, 400).forEach(i -> put(key));
      shards.split(cut);
    }
    cursor = catchUp(target + cursor);
    cursor =
        JSON.parseObject(server.ask("GET", target + cursor + "&wait=0s").text())
            .getString("cursor");
    shards.call(0, "set", "a", "other");
    shards.forgetChanges("data-0");
    put(key);
    catchUp(target + cursor);
  }

  @Test
  void aLongPollIsNotToldThatNothingHasChangedInAChildThatTheMapLacks() throws IOException {
    String cursor = now();
    Runnable showChild = shards.splitAheadOfMap(512);
    put("za");
    assertThat(pollUntil(showChild, cursor, "0s")).contains("\"ver\":1");
  }

  @Test
  void aCursorWaitsForTheMapThatItWasMadeWith() throws IOException {
    ClusterMap before = shards.map();
    put("za");
    shards.split(512);
    String cursor = now();
    put("za");
    oldMap = Optional.of(before);
    assertThat(pollUntil(() -> oldMap = Optional.empty(), cursor, "0s"))
        .contains("\"ver\":2")
        .doesNotContain("\"ver\":1");
  }

  @Test
  void noStateIsTakenFromAReplicaThatIsAheadOfTheMap() throws IOException {
    put("za");
    oldMap = Optional.of(shards.map());
    shards.split(512);
    assertThat(pollUntil(() -> oldMap = Optional.empty(), "start", "1m"))
        .containsSubsequence("\"ver\":1", "synced");
  }

  @Test
  void aLargeValueIsReadFromTheGroupThatHasItNow() throws IOException {
    String cursor = now();
    shards.call(0, "set", "za", "x".repeat(90_000));
    shards.split(512);
    shards.split(768);
    try (WatchClient client = new WatchClient(server, ONE_KEY + "&from=" + cursor)) {
      assertThat(client.next().getString("val")).hasSize(120_000);
    }
    put("za");
    shards.forgetChanges("data-2");
    assertThat(server.ask("GET", ONE_KEY + "&wait=1m&from=" + cursor).status()).isEqualTo(410);
  }

  private String now() throws IOException {
    return JSON.parseObject(server.ask("GET", ONE_KEY + "&wait=0s").text()).getString("cursor");
  }

  /** The response to a long poll that has to stay open until {@code release}. */
  private String pollUntil(Runnable release, String from, String wait) throws IOException {
    server.metricsWith("raftwood_watchers 0");
    try (RawClient client = server.connect()) {
      client.send(RawClient.head("GET", ONE_KEY + "&from=" + from + "&wait=" + wait));
      assertThat(server.metricsWith("raftwood_watchers 1").text()).contains("raftwood_watchers 1");
      release.run();
      return client.read().orElseThrow().text();
    }
  }

  /** Reads all that was written; the last cursor. */
  private String catchUp(String target) throws IOException {
    try (WatchClient client = new WatchClient(server, target)) {
      JSONObject line = take(client);
      while (!seen.equals(written)) {
        line = take(client);
      }
      return line.getString("cursor");
    }
  }

  private JSONObject take(WatchClient client) throws IOException {
    JSONObject line = client.next();
    if (line.getString("op").equals("put")) {
      String key = Bytes.wrap(Base64.getDecoder().decode(line.getString("key"))).toUtf8();
      long version = line.getLongValue("ver");
      assertThat(seen.put(key, version)).as(key).isIn(null, version - 1);
    }
    return line;
  }

  private void put(String key) {
    shards.put(RecordId.key(Bytes.utf8(key)));
    written.merge(key, 1L, Long::sum);
  }
}
