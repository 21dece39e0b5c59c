package io.raftwood.it.limits;

import static java.util.concurrent.TimeUnit.NANOSECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.ClusterStatus;
import io.raftwood.it.LaunchedCluster;
import io.raftwood.it.Probe;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/**
 * Each limit of the manual, just below and just above, on nodes with the default heap. Alone, a
 * request below its limit succeeds and one above is refused. From 16 connections at once it may
 * also be refused as overloaded; no node runs out of memory, the leader stays, and another client's
 * small writes succeed.
 *
 * <p>{@code -Draftwood.it.limits=all} tries all; any other value is a pattern for their names.
 */
class LimitsIT {
  private static final String QUICK =
      TestSettings.cases(
          "http value|redis bytes of MGET|multi replies about the node", "http value");
  private static final String GROUP = "data-0";
  private static final int CONNECTIONS = TestSettings.number("limits-connections", 16);
  private static final int SLOW_SCRIPTS = 12;
  private static final long WRITE_EVERY_MILLIS = 100;

  private final String chosen = TestSettings.text("limits", QUICK);
  private final int nodes = TestSettings.number("limits-nodes", 3);

  private final Probe smallWrite = Probe.http("/put?key=small", "v");
  private LaunchedCluster launched;
  private ProcessCluster cluster;

  @TempDir Path directory;

  @AfterEach
  void stop() {
    if (launched != null) {
      launched.close();
    }
  }

  @TestFactory
  Stream<DynamicTest> noLimitEndangersTheNodes() throws IOException {
    launched = LaunchedCluster.start(spec(), directory);
    cluster = launched.nodes();
    int leader = cluster.awaitLeader(GROUP);
    Stream<DynamicTest> turns =
        Stream.of(
            DynamicTest.dynamicTest("turns at the leader", () -> takeTurns(leader)),
            DynamicTest.dynamicTest("turns at a follower", () -> takeTurns((leader + 1) % nodes)));
    Stream<DynamicTest> limits =
        Stream.of(StatedHttpLimits.all(), StatedRedisLimits.all(), StatedQueueLimits.all())
            .flatMap(List::stream)
            .filter(limit -> chosen.equals("all") || limit.name().matches(chosen))
            .map(limit -> DynamicTest.dynamicTest(limit.name(), () -> check(limit)));
    return Stream.concat(turns, limits);
  }

  /**
   * Of a first burst of slow scripts, few run between two small writes of one client. Each script
   * counts itself, and fails if too many have since the last small write.
   */
  private void takeTurns(int node) {
    String script =
        """
        for i = 1, 6000000 do end
        if redis.call('incr', 'in a row') > %d then return redis.error_reply('no turn at node %d') end
        """
            .formatted(SLOW_SCRIPTS / 2, node);
    Probe slow = Probe.redis("EVAL", script, "0");
    Probe small = Probe.redis("SET", "in a row", "0");
    assertThat(launched.ask(small, node)).isEqualTo(Probe.OK);
    List<CompletableFuture<String>> asked =
        Stream.generate(() ->
                CompletableFuture.supplyAsync(() -> launched.ask(slow, node), launched.threads()))
            .limit(SLOW_SCRIPTS)
            .toList();
    while (!asked.stream().allMatch(CompletableFuture::isDone)) {
      assertThat(launched.ask(small, node)).isEqualTo(Probe.OK);
    }
    assertThat(asked.stream().map(CompletableFuture::join))
        .contains(Probe.OK)
        .allMatch(
            outcome -> outcome.equals(Probe.OK) || LaunchedCluster.BUSY.matcher(outcome).find());
  }

  /**
   * A run of chosen limits has the settings and the compiler of production, unless the machine is
   * busy.
   */
  private ClusterSpec spec() {
    int patience = TestSettings.number("patience", 1);
    ClusterSpec spec =
        !TestSettings.text("limits", "").isEmpty() && patience == 1
            ? new ClusterSpec(nodes, 1, Map.of(), Map.of(), true)
            : ClusterSpec.calm()
                .withNodes(nodes)
                .with("raft.election-timeout", 3 * patience + "s")
                .with("http.request-timeout", 10 * patience + "s");
    return spec.with("raft.prefer-leader", "false");
  }

  /** A node that was harmed starts anew, so that one limit does not fail those behind it. */
  private void check(StatedLimit limit) throws Exception {
    List<Integer> logged = IntStream.range(0, nodes).mapToObj(i -> log(i).size()).toList();
    try {
      int leader = cluster.awaitLeader(GROUP);
      long term = term(leader);
      tryBelow(limit, leader);
      if (limit.above().isPresent()) {
        tryAbove(limit, leader);
      }
      assertThat(term(leader)).as("the term after %s", limit.name()).isEqualTo(term);
    } finally {
      List<String> harm = new ArrayList<>();
      for (int i = 0; i < nodes; i++) {
        String news = String.join("\n", log(i).stream().skip(logged.get(i)).limit(200).toList());
        if (log(i).stream().skip(logged.get(i)).anyMatch(line -> line.contains("OutOfMemory"))
            || !cluster.process(i).running()) {
          harm.add(news);
          cluster.kill(i);
          cluster.launch(i);
        }
      }
      IntStream.range(0, nodes).forEach(cluster::awaitReady);
      assertThat(harm).as("nodes that ended or ran out of memory by %s", limit.name()).isEmpty();
    }
  }

  private void tryBelow(StatedLimit limit, int leader) throws Exception {
    int follower = (leader + 1) % nodes;
    Probe below = prepared(limit.probe().apply(limit.below()), leader);
    awaitApplied(leader);
    assertThat(launched.ask(below, follower))
        .as("%s, below, alone", limit.name())
        .isEqualTo(Probe.OK);
    crowd(limit.name() + ", at the leader", below, i -> leader, Probe.OK);
    if (follower != leader) {
      crowd(limit.name() + ", at a follower", below, i -> follower, Probe.OK);
    }
  }

  private void tryAbove(StatedLimit limit, int leader) throws Exception {
    Probe above = prepared(limit.probe().apply(limit.above().getAsInt()), leader);
    assertThat(launched.ask(above, leader))
        .as("%s, above, alone", limit.name())
        .contains(limit.refusal());
    crowd(limit.name() + ", above", above, i -> i % nodes, limit.refusal());
  }

  private long term(int node) throws IOException {
    return replica(node).term();
  }

  private ClusterStatus.Replica replica(int node) throws IOException {
    return cluster.status(node).replica(GROUP, cluster.node(node).name()).orElseThrow();
  }

  /** A request is not alone while followers still apply the entries of the last limit. */
  private void awaitApplied(int leader) throws IOException {
    long applied = replica(leader).indexes().applied();
    for (int i = 0; i < nodes; i++) {
      int node = i;
      Await.until(
          "node " + node + " has applied entry " + applied,
          Cluster.READY_LIMIT,
          () -> replica(node).indexes().applied() >= applied,
          cluster::logs);
    }
  }

  private List<String> log(int node) {
    return cluster.node(node).logLines();
  }

  /** {@code probe}, once what it needs is there. */
  private Probe prepared(Probe probe, int node) {
    for (Probe step : probe.setup()) {
      assertThat(launched.ask(prepared(step, node), node))
          .as("a step of the setup")
          .isEqualTo(Probe.OK);
    }
    return probe;
  }

  /** Sends {@code probe} from all connections, and small writes until these are answered. */
  private void crowd(String what, Probe probe, IntUnaryOperator nodeOf, String expected)
      throws Exception {
    long begun = System.nanoTime();
    List<CompletableFuture<String>> asked =
        IntStream.range(0, CONNECTIONS)
            .map(nodeOf)
            .mapToObj(node ->
                CompletableFuture.supplyAsync(() -> launched.ask(probe, node), launched.threads()))
            .toList();
    CompletableFuture<Void> all = CompletableFuture.allOf(asked.toArray(CompletableFuture[]::new));
    List<String> writes = new ArrayList<>();
    long slowest = 0;
    do {
      long sent = System.nanoTime();
      writes.add(launched.ask(smallWrite, nodeOf.applyAsInt(writes.size())));
      slowest = Math.max(slowest, System.nanoTime() - sent);
    } while (!endsSoon(all));
    // Whatever has outlived its request is applied before this one.
    writes.add(launched.ask(smallWrite, nodeOf.applyAsInt(0)));

    Map<String, Integer> outcomes = new TreeMap<>();
    asked.forEach(one -> outcomes.merge(one.join(), 1, Integer::sum));
    long millis = NANOSECONDS.toMillis(System.nanoTime() - begun);
    TestSettings.say(
        "LimitsIT",
        "%s: %d ms, slowest small write %d ms, %s"
            .formatted(what, millis, NANOSECONDS.toMillis(slowest), outcomes));
    assertThat(outcomes.keySet())
        .as(what)
        .allMatch(
            outcome -> outcome.contains(expected) || LaunchedCluster.BUSY.matcher(outcome).find());
    assertThat(Set.copyOf(writes)).as("small writes beside %s", what).containsOnly(Probe.OK);
  }

  private static boolean endsSoon(CompletableFuture<Void> all) throws Exception {
    try {
      all.get(WRITE_EVERY_MILLIS, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    }
  }
}
