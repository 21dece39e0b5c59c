package io.raftwood.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.RespClient;
import io.raftwood.change.Change;
import io.raftwood.cli.CliRun;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.EmbeddedCluster;
import io.raftwood.it.Splits;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** Watches in the databases 1 to 15, on one node whose group splits. */
@Tag("cluster")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DatabaseWatchTest {
  private static final List<HttpReply.Header> FORM =
      List.of(new HttpReply.Header("Content-Type", "application/x-www-form-urlencoded"));

  private static Cluster cluster;
  private static int port;

  @BeforeAll
  static void start(@TempDir Path directory) throws IOException {
    port = FreePorts.take(1).get(0);
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(1)
            .withEnvironment(0, Map.of("RAFTWOOD_REDIS_PORT", "" + port));
    cluster = EmbeddedCluster.start(spec, directory);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @Test
  @Order(1)
  void eachDatabaseHasItsOwnStateAndChanges() throws IOException {
    Follower usual = new Follower("/watch?", "now");
    Follower early = new Follower("/db/1/watch?", "now");
    Follower objects = new Follower("/db/1/watch?kind=object&db=1&", "now");
    fill(2, "other");
    ok("/put?key=zero&val=v");
    fill(1, "n");

    String[] all = {"put key n", "put hash n", "put set n", "put zset n", "put tree n"};
    assertThat(early.next(5)).containsExactly(all);
    assertThat(objects.next(1)).containsExactly("put object n");
    assertThat(usual.next(1)).containsExactly("put key zero");
    assertThat(new Follower("/db/1/watch?", "start").next(6))
        .startsWith(all)
        .endsWith("synced")
        .hasSize(6);
    assertThat(error("/db/2/watch?from=" + early.cursor)).isEqualTo("malformed-parameter:from");
    assertThat(error("/watch?from=" + early.cursor)).isEqualTo("malformed-parameter:from");
    assertThat(error("/db/1/watch?from=" + usual.cursor)).isEqualTo("malformed-parameter:from");
    ok("/db/0/watch?wait=0s&from=" + usual.cursor);
  }

  @Test
  @Order(1)
  void largeValuesAreReadInTheirDatabase() throws IOException {
    String large = "x".repeat(Change.VALUE_BYTES_MAX + 1);
    Follower follower = new Follower("/db/3/watch?", "now");
    redis(3, "SET", "large", large);
    redis(4, "SET", "large", "another");
    ok("/db/3/hset?tb=h&key=large", large);
    ok("/db/3/dt/create", "tree_id=t");
    ok("/db/3/dt/insert", "tree_id=t&key=large&value=" + large);

    assertThat(follower.next(3))
        .containsExactly("put key large", "put hash large", "put tree large");
    assertThat(follower.lines).allMatch(line -> decoded(line, "val").equals(large));
  }

  @Test
  @Order(1)
  void whatRedisDoesToStringsIsReported() throws IOException {
    Follower follower = new Follower("/db/5/watch?", "now");
    redis(5, "SET", "short", "v", "PX", "1");
    assertThat(follower.next(2)).containsExactly("put key short", "del key short expired");

    redis(6, "MSET", "moved", "v", "stays", "v");
    redis(6, "MOVE", "moved", "5");
    redis(5, "APPEND", "moved", "w");
    redis(6, "FLUSHDB");
    redis(5, "FLUSHDB");
    assertThat(follower.next(3))
        .containsExactly("put key moved", "put key moved", "del key moved deleted");
    assertThat(follower.lines.getLast().getIntValue("ver")).isEqualTo(2);

    redis(5, "SET", "cold", "v".repeat(3000));
    assertThat(run("admin databases limit 5 1KiB --policy allkeys-lru --force")).isZero();
    assertThat(follower.next(2)).containsExactly("put key cold", "del key cold evicted");
  }

  @Test
  @Order(1)
  void theCacheOfADatabaseIsWatchedApart() throws IOException {
    String large = "x".repeat(Change.VALUE_BYTES_MAX + 1);
    Await.until(
        "the cache serves", Cluster.READY_LIMIT, () -> error("/cache/put?key=k&val=v").isEmpty());
    Follower usual = new Follower("/watch?kind=cache&", "now");
    Follower own = new Follower("/db/10/watch?kind=cache&", "now");
    ok("/db/10/cache/put?key=large", large);
    ok("/db/11/cache/put?key=large&val=another");
    ok("/cache/put?key=zero&val=v");

    assertThat(own.next(1)).containsExactly("put cache large");
    assertThat(decoded(own.lines.getFirst(), "val")).isEqualTo(large);
    assertThat(usual.next(1)).containsExactly("put cache zero");

    ok("/db/10/flush");
    assertThat(own.next(1)).containsExactly("del cache large deleted");
  }

  @Test
  @Order(1)
  void aWholeFlushEndsTheWatchesOfOnlyItsDatabase() throws IOException {
    fill(12, "n");
    List<Follower> ended = new ArrayList<>();
    for (String filter :
        List.of("key=n", "tb=h", "kind=set&tb=s&key=n", "kind=zset", "kind=tree&tb=t&prefix=x")) {
      ended.add(new Follower("/db/12/watch?" + filter + "&", "now"));
    }
    Follower other = new Follower("/db/13/watch?", "now");

    ok("/db/12/flush");

    for (Follower follower : ended) {
      assertThat(error(follower.target("20s"))).as(follower.watch).isEqualTo("gone:too-old");
    }
    assertThat(other.poll("0s")).isEmpty();
    Follower again = new Follower("/db/12/watch?", "start");
    assertThat(again.next(1)).containsExactly("synced");
    redis(12, "SET", "later", "v");
    assertThat(again.next(1)).containsExactly("put key later");
  }

  @Test
  @Order(2)
  void aWatchFollowsASplitAndEndsWhenItsDatabaseIsPinnedElsewhere() throws IOException {
    assertThat(run("admin databases pin 7 --slot 900 --force")).isZero();
    fill(7, "a");
    fill(8, "a");
    Follower pinned = new Follower("/db/7/watch?", "start");
    Follower spread = new Follower("/db/8/watch?kind=key&", "start");
    assertThat(pinned.next(6)).endsWith("synced");
    assertThat(spread.next(2)).containsExactly("put key a", "synced");

    new Splits(cluster).at(512);
    for (int database : List.of(7, 8)) {
      redis(database, "SET", "a", "lower");
      redis(database, "SET", "zz", "upper");
    }
    assertThat(pinned.next(2)).containsExactly("put key a", "put key zz");
    assertThat(spread.next(2)).containsExactlyInAnyOrder("put key a", "put key zz");
    assertThat(new Follower("/db/7/watch?", "start").next(7)).hasSize(7).endsWith("synced");

    assertThat(run("admin databases pin 9 --slot 0 --force")).isZero();
    Follower moved = new Follower("/db/9/watch?", "now");
    assertThat(run("admin databases pin 9 --slot 900 --force")).isZero();
    redis(9, "SET", "unseen", "v");
    assertThat(error(moved.target("20s"))).isEqualTo("gone:too-old");
    redis(9, "DEL", "unseen");
    assertThat(run("admin databases pin 9 --slot 0 --force")).isZero();
    assertThat(error(moved.target("20s"))).as("back again").isEqualTo("gone:too-old");
    redis(7, "DEL", "zz");
    assertThat(pinned.next(1)).containsExactly("del key zz deleted");
  }

  /** A client that follows a watch by long polls. */
  private static final class Follower {
    private final String watch;
    private final List<JSONObject> lines = new ArrayList<>();
    private String cursor;

    Follower(String watch, String from) throws IOException {
      this.watch = watch;
      this.cursor = from;
      if (from.equals("now")) {
        assertThat(poll("0s")).isEmpty();
      }
    }

    String target(String wait) {
      return watch + "wait=" + wait + "&from=" + cursor;
    }

    /** At least {@code count} events. */
    List<String> next(int count) throws IOException {
      lines.clear();
      while (lines.size() < count) {
        List<JSONObject> more = poll("20s");
        assertThat(more).as("after %s", lines).isNotEmpty();
        lines.addAll(more);
      }
      return lines.stream().map(Follower::summary).toList();
    }

    private List<JSONObject> poll(String wait) throws IOException {
      JSONObject response = JSON.parseObject(ok(target(wait)));
      cursor = response.getString("cursor");
      return response.getList("changes", JSONObject.class);
    }

    private static String summary(JSONObject line) {
      String op = line.getString("op");
      if (op.equals("synced")) {
        return op;
      }
      String why = line.containsKey("why") ? " " + line.getString("why") : "";
      return op + " " + line.getString("kind") + " " + decoded(line, "key") + why;
    }
  }

  private static String decoded(JSONObject line, String field) {
    return new String(Base64.getDecoder().decode(line.getString(field)), StandardCharsets.UTF_8);
  }

  /** Writes {@code name} as a key, and into a table of each kind and a tree. */
  private static void fill(int database, String name) throws IOException {
    String base = "/db/" + database;
    ok(base + "/put?val=v&key=" + name);
    ok(base + "/hset?tb=h&val=v&key=" + name);
    ok(base + "/sadd?tb=s", name);
    ok(base + "/zadd?tb=z&score=1", name);
    ok(base + "/dt/create", "tree_id=t");
    ok(base + "/dt/insert", "tree_id=t&value=v&key=" + name);
  }

  private static String ok(String target) throws IOException {
    return ok(target, "");
  }

  private static String ok(String target, String body) throws IOException {
    HttpReply reply = ask(target, body);
    assertThat(reply.header("Error")).as(target).isEmpty();
    return reply.text();
  }

  private static String error(String target) throws IOException {
    return ask(target, "").header("Error").orElse("");
  }

  private static HttpReply ask(String target, String body) throws IOException {
    try (HustdbClient client = cluster.client(0, Duration.ofMinutes(1))) {
      return client.request("POST", target, FORM, body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private static void redis(int database, String... command) throws IOException {
    try (RespClient client = new RespClient(port)) {
      client.ask("SELECT", "" + database);
      assertThat(client.ask(command)).doesNotStartWith("-");
    }
  }

  private static int run(String command) {
    return CliRun.of((command + " -e 127.0.0.1:" + cluster.node(0).http().getPort()).split(" "))
        .exitCode();
  }
}
