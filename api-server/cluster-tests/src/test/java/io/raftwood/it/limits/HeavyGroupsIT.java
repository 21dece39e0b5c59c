package io.raftwood.it.limits;

import static io.raftwood.bench.client.RespClient.request;
import static io.raftwood.it.limits.StatedLimit.MIB;
import static io.raftwood.it.limits.StatedLimit.text;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ClusterStatus;
import io.raftwood.it.LaunchedCluster;
import io.raftwood.it.Probe;
import io.raftwood.it.TestSettings;
import io.raftwood.slot.Slot;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * The heaviest requests in all groups at once, on three nodes with the default heap. No node runs
 * out of memory, also not when it catches up or replays its logs, and each request succeeds alone.
 * {@code -Draftwood.it.heavy-groups=1,8,64} chooses the numbers of groups.
 */
@Tag("release")
class HeavyGroupsIT {
  private static final int NODES = 3;
  private static final Duration BACKLOG_LIMIT = Duration.ofMinutes(9);

  /** Just above half a region of G1, so that each takes twice its size. */
  private static final int PAGE = 530_000;

  private static final String PAGES = "local k = {} for i = 1, 60 do k[i] = KEYS[1] end ";

  /** Compiles to the most, fills its memory with replies, and writes and returns all it may. */
  private static final String SCRIPT =
      dense(
          PAGES
              + "local a, b = redis.call('MGET', unpack(k)), redis.call('MGET', unpack(k)) "
              + "for i = 1, 60 do redis.call('HSET', KEYS[2], i, a[i]) end "
              + "return {unpack(b, 1, 15)}");

  private static final String READING_SCRIPT =
      dense(PAGES + "local a = redis.call('MGET', unpack(k)) return redis.call('MGET', unpack(k))");

  private static final String VALUE = text(32 * MIB - 1);

  private final Map<String, IntFunction<Probe>> heavy = new TreeMap<>();
  private LaunchedCluster cluster;
  private int groups;

  @TempDir Path directory;

  HeavyGroupsIT() {
    heavy.put("script", g -> Probe.redis("EVAL", SCRIPT, "2", key(g, "page"), key(g, "hash")));
    heavy.put(
        "script that reads", g -> Probe.redis("EVAL_RO", READING_SCRIPT, "1", key(g, "page")));
    heavy.put(
        "SETBIT", g -> Probe.redis("SETBIT", key(g, "bits"), "" + (8L * VALUE.length() - 1), "1"));
    heavy.put(
        "read", g -> Probe.redis(("MGET" + (" " + key(g, "page")).repeat(63)).split(" ", -1)));
    heavy.put("transaction", this::transaction);
  }

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
      cluster = null;
    }
  }

  @TestFactory
  Stream<DynamicTest> noLoadEndsANode() {
    return Stream.of(TestSettings.text("heavy-groups", "2").split(",", -1))
        .flatMap(count ->
            Stream.of(
                step(count, "start", () -> start(Integer.parseInt(count))),
                step(count, "each request alone", this::sendAlone),
                step(count, "all at once", this::sendAtOnce),
                step(count, "all nodes are killed", this::killAndStart),
                step(count, "a node catches up", this::catchUp)));
  }

  private interface Step {
    void run() throws Exception;
  }

  private DynamicTest step(String count, String name, Step step) {
    return DynamicTest.dynamicTest(
        count + " groups: " + name,
        () -> {
          long begun = System.nanoTime();
          step.run();
          assertUnharmed();
          say(name + ": " + Duration.ofNanos(System.nanoTime() - begun).toSeconds() + " s");
        });
  }

  private void start(int count) throws IOException {
    stop();
    groups = count;
    int patience = TestSettings.number("patience", 1);
    ClusterSpec spec =
        ClusterSpec.calm()
            .withDataGroups(count)
            .with("raft.election-timeout", 3 * patience + "s")
            // Three nodes on two cores can take more than the default for the heaviest request.
            .with("http.request-timeout", 30 * patience + "s");
    cluster = LaunchedCluster.start(spec, directory.resolve("groups-" + count));
    for (int g = 0; g < groups; g++) {
      assertThat(cluster.ask(Probe.redis("SET", key(g, "page"), text(PAGE)), 0))
          .isEqualTo(Probe.OK);
    }
  }

  private void sendAlone() {
    heavy.forEach((name, probe) -> {
      awaitApplied();
      assertThat(cluster.ask(probe.apply(0), 1)).as(name).isEqualTo(Probe.OK);
    });
  }

  private void sendAtOnce() {
    Map<String, List<CompletableFuture<String>>> sent = new TreeMap<>();
    heavy.forEach((name, probe) ->
        sent.put(
            name,
            IntStream.range(0, Math.max(groups, NODES))
                .mapToObj(i -> later(probe.apply(i % groups), (i + sent.size()) % NODES))
                .toList()));
    // Together they are too much for a node's client memory. Alone at its node, each gets further.
    sent.put(
        "transaction again",
        IntStream.range(0, NODES)
            .mapToObj(node ->
                CompletableFuture.allOf(sent.get("transaction").toArray(CompletableFuture[]::new))
                    .thenCompose(refused -> later(transaction(node % groups), node)))
            .toList());
    sent.forEach((name, replies) -> {
      Map<String, Integer> outcomes = new TreeMap<>();
      replies.forEach(reply -> outcomes.merge(kind(reply.join()), 1, Integer::sum));
      say(name + ": " + outcomes);
      assertUnharmed();
      assertThat(outcomes.keySet()).as(name).allMatch(HeavyGroupsIT::isRight);
    });
  }

  /** Whatever is in the logs is applied in all groups at once. */
  private void killAndStart() throws Exception {
    for (int node = 0; node < NODES; node++) {
      cluster.nodes().kill(node);
    }
    for (int node = 0; node < NODES; node++) {
      cluster.nodes().launch(node);
    }
    awaitApplied();
  }

  /** It lacks the largest entry in every group. */
  private void catchUp() throws Exception {
    cluster.nodes().kill(2);
    for (int g = 0; g < groups; g++) {
      awaitWrite(g, 0);
      assertThat(kind(cluster.ask(Probe.redis("SET", key(g, "value"), VALUE), g % 2)))
          .matches(HeavyGroupsIT::isRight);
    }
    cluster.nodes().launch(2);
    awaitApplied();
    assertThat(cluster.ask(Probe.redis("GET", key(groups - 1, "value")), 2)).isEqualTo(Probe.OK);
  }

  /** Until every group takes writes, and all its replicas have applied them. */
  private void awaitApplied() {
    IntStream.range(0, groups).forEach(g -> awaitWrite(g, g % NODES));
    Await.until(
        "all replicas have applied their logs",
        BACKLOG_LIMIT,
        this::isApplied,
        cluster.nodes()::logs);
  }

  private boolean isApplied() throws IOException {
    assertUnharmed();
    ClusterStatus status = cluster.nodes().status(0);
    return IntStream.range(0, groups)
        .allMatch(g ->
            IntStream.range(0, NODES)
                    .mapToLong(node ->
                        status
                            .replica("data-" + g, cluster.nodes().node(node).name())
                            .map(replica -> replica.indexes().applied())
                            .orElse(-1L - node))
                    .distinct()
                    .count()
                == 1);
  }

  private void awaitWrite(int group, int node) {
    Probe write = Probe.redis("SET", key(group, "small"), "v");
    Await.until(
        "group " + group + " takes a write",
        BACKLOG_LIMIT,
        () -> {
          assertUnharmed();
          return cluster.ask(write, node).equals(Probe.OK);
        },
        cluster.nodes()::logs);
  }

  private void assertUnharmed() {
    for (int node = 0; node < NODES; node++) {
      assertThat(cluster.nodes().node(node).logLines())
          .as("the log of node %d", node)
          .noneMatch(line ->
              line.contains("OutOfMemory")
                  || line.contains("OutOfDirectMemory")
                  || line.contains("FAULT"));
    }
  }

  private CompletableFuture<String> later(Probe probe, int node) {
    return CompletableFuture.supplyAsync(() -> cluster.ask(probe, node), cluster.threads());
  }

  /** The largest entry, with the most rows. */
  private Probe transaction(int group) {
    String push = request("RPUSH", key(group, "list"), text(295));
    List<String> parts = new ArrayList<>(List.of("MULTI\r\n"));
    parts.addAll(Collections.nCopies(100, push.repeat(1000)));
    parts.add("EXEC\r\n");
    return Probe.inParts(100_002, parts);
  }

  /** A key of {@code group}, which begins with {@code name}. */
  private String key(int group, String name) {
    return IntStream.iterate(0, i -> i + 1)
        .mapToObj(i -> name + i)
        .filter(key -> Slot.of(Bytes.utf8(key)) * groups / Slot.COUNT == group)
        .findFirst()
        .orElseThrow();
  }

  /** {@code body} in a text of the largest size and compiled form. */
  private static String dense(String body) {
    return "local f if f then " + "f{}".repeat((MIB - 30 - body.length()) / 3) + " end " + body;
  }

  private static String kind(String outcome) {
    return LaunchedCluster.BUSY
        .matcher(outcome)
        .results()
        .findFirst()
        .map(busy -> busy.group())
        .orElse(outcome);
  }

  private static boolean isRight(String outcome) {
    return outcome.equals(Probe.OK) || LaunchedCluster.BUSY.matcher(outcome).matches();
  }

  private void say(String line) {
    TestSettings.say("HeavyGroupsIT", groups + " groups, " + line);
  }
}
