package io.raftwood.it.former;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.alibaba.fastjson2.JSON;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.FormerBuild;
import io.raftwood.it.NodeFiles;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import io.raftwood.it.workload.CacheWrites;
import io.raftwood.it.workload.ModelClient;
import io.raftwood.it.workload.ModelledRecords;
import io.raftwood.it.workload.RedisLoad;
import io.raftwood.it.workload.TreeCalls;
import io.raftwood.it.workload.TreeCalls.Answer;
import io.raftwood.level.FeatureLevel;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three nodes of the previous release are upgraded one after another, go back, and are upgraded
 * again, while clients compare each answer with a model: so nothing is lost, and builds that serve
 * together understand each other and store the same.
 */
@Timeout(value = 55, unit = TimeUnit.MINUTES)
class RollingUpgradeIT {
  private static final String NAME = "rolling-upgrade";
  private static final int CLIENTS = 4;
  private static final int STEPS = 20;
  private static final long PACE_NANOS = 50_000_000;
  private static final String TREE = "words";
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /** A node that comes back after two snapshots needs the last, which the other build has made. */
  private static final ClusterSpec SPEC =
      ClusterSpec.calm()
          .withNodes(TestSettings.number("upgrade-nodes", 3))
          .with("raft.snapshot-interval", "1h")
          .with("raft.snapshot-log-margin", "0");

  @TempDir Path directory;

  private final List<ModelClient> clients = new ArrayList<>();
  private final List<RedisLoad> redisClients = new ArrayList<>();
  private final AtomicInteger rounds = new AtomicInteger();
  private final List<Integer> ports = FreePorts.take(SPEC.nodes());
  private final List<Integer> sentinelPorts = FreePorts.take(SPEC.nodes());
  private CrossNodeCalls crossNodeCalls;
  private RetriedRequests retriedRequests;
  private int entries;

  @Test
  void nothingIsLostByAnUpgradeTheWayBackAnotherAndARaiseOfTheLevel() throws Exception {
    List<String> former = program(FormerBuild.previous());
    List<String> present = PackagedProgram.javaOptions();
    for (int node = 0; node < ports.size(); node++) {
      redisClients.add(new RedisLoad(node, ports));
    }
    try (ProcessCluster cluster = ProcessCluster.start(withRedis(), directory, former);
        RunningClients running = new RunningClients(CLIENTS + 1 + ports.size())) {
      crossNodeCalls = new CrossNodeCalls(cluster, ports, sentinelPorts);
      retriedRequests = new RetriedRequests(cluster);
      startClients(cluster, running);
      awaitWhole(cluster, running);
      roll(cluster, running, present, true);
      if (TestSettings.allCases()) {
        roll(cluster, running, former, true);
        roll(cluster, running, present, false);
      }
      retriedRequests.retryAcross(() -> raiseLevel(cluster));
      awaitWhole(cluster, running);
      running.stop(LIMIT);
      crossNodeCalls.flush();
      retriedRequests.verifyAndDelete();
      for (RedisLoad client : redisClients) {
        client.verifyAndDelete();
      }
      assertNothingIsLost(cluster);
      assertNoWayBack(cluster, former);
    }
  }

  private ClusterSpec withRedis() {
    ClusterSpec spec = SPEC;
    for (int node = 0; node < ports.size(); node++) {
      spec =
          spec.withEnvironment(
              node,
              Map.of(
                  PackagedProgram.WARM_UP,
                  "0s",
                  "RAFTWOOD_REDIS_PORT",
                  ports.get(node).toString(),
                  "RAFTWOOD_REDIS_SENTINEL_PORT",
                  sentinelPorts.get(node).toString()));
    }
    return spec;
  }

  @AfterEach
  void closeClients() {
    clients.forEach(ModelClient::close);
  }

  private List<String> program(FormerBuild release) throws Exception {
    String commit = release.commit;
    Optional<List<String>> former = release.javaOptions(directory);
    if (former.isEmpty()) {
      TestSettings.say(NAME, "SKIPPED: THE HISTORY HAS NO COMMIT " + commit + " TO UPGRADE FROM");
    }
    assumeTrue(former.isPresent(), "no commit " + commit);
    return former.get();
  }

  /**
   * The leader is the second to get {@code program}, so each build leads the other.
   *
   * @param bySnapshots whether a node that comes back finds the log compacted
   */
  private void roll(
      ProcessCluster cluster, RunningClients running, List<String> program, boolean bySnapshots)
      throws Exception {
    int leader = cluster.awaitLeader("data-0");
    cluster.install(program);
    for (int turn = 0; turn < cluster.size(); turn++) {
      int node = Math.floorMod(leader + 1 - turn, cluster.size());
      int logged = cluster.node(node).logLines().size();
      try (CrossNodeCalls.Waiters waiters = crossNodeCalls.blockAtAllBut(node)) {
        cluster.stop(node);
        if (bySnapshots) {
          // The log is kept back to the snapshot before the last.
          takeSnapshot(cluster, running);
          takeSnapshot(cluster, running);
        }
        cluster.start(node);
        awaitWhole(cluster, running);
        waiters.wakeThrough(node);
      }
      assertDatabasesAreRefused(cluster);
      if (bySnapshots) {
        assertThat(cluster.node(node).logLines().stream().skip(logged))
            .anyMatch(line -> line.contains("data-0: installed the snapshot"));
      }
      String name = cluster.node(node).name();
      TestSettings.say(NAME, name + " is back, " + rounds.get() * STEPS + " operations so far");
    }
  }

  /** The older build does not know the path, and the newer one waits for the level. */
  private static void assertDatabasesAreRefused(ProcessCluster cluster) throws Exception {
    for (int node = 0; node < cluster.size(); node++) {
      for (String call :
          List.of(
              "put?key=k&val=v",
              "cache/put?key=k&val=v",
              "flush",
              "watch?wait=0s",
              "watch?kind=tree&wait=0s",
              "watch?kind=cache&wait=0s")) {
        assertThat(new PlainHttp(cluster).status(node, "POST", "/db/3/" + call, "", ""))
            .as(call)
            .isIn(404, 503);
      }
    }
    for (String members :
        List.of("'kind':'tree','tree':'t'", "'kind':'member','table':'t','member':'m'")) {
      String line = ("{'db':3," + members + "}").replace('\'', '"');
      assertThat(new CommandsHere(cluster).run("import -", line).exitCode()).as(line).isOne();
    }
  }

  private void takeSnapshot(ProcessCluster cluster, RunningClients running) throws Exception {
    awaitResponses(cluster, running);
    int leader = cluster.awaitLeader("data-0");
    assertThat(new PlainHttp(cluster).status(leader, "POST", "/admin/snapshot", "", ""))
        .isEqualTo(200);
  }

  private void assertNothingIsLost(ProcessCluster cluster) throws Exception {
    cluster.awaitEqualReplicas();
    int records = new ModelledRecords(clients).assertEqualThroughEachNode(cluster);
    assertTreeIsWhole(cluster);
    long repeated = clients.stream().mapToLong(ModelClient::repeated).sum();
    int redisRounds = redisClients.stream().mapToInt(RedisLoad::rounds).sum();
    TestSettings.say(
        NAME,
        String.format(
            "%d operations, %d requests repeated, %d records and %d entries equal, %d Redis rounds",
            rounds.get() * STEPS, repeated, records, entries, redisRounds));
  }

  private void startClients(ProcessCluster cluster, RunningClients running) {
    long seed = TestSettings.seed(NAME);
    for (int i = 0; i < CLIENTS; i++) {
      ModelClient client = new ModelClient(i, cluster, SPEC.dataGroups(), seed);
      clients.add(client);
      running.add(
          i,
          number -> {
            while (!running.stopped()) {
              client.run(STEPS);
              rounds.incrementAndGet();
              Await.pause(PACE_NANOS);
            }
          });
    }
    running.add(CLIENTS, number -> growTree(cluster, running));
    for (RedisLoad client : redisClients) {
      running.add(
          0,
          number -> {
            while (!running.stopped()) {
              client.round();
              Await.pause(PACE_NANOS);
            }
          });
    }
  }

  private void growTree(ProcessCluster cluster, RunningClients running) {
    try (TreeCalls calls = new TreeCalls(cluster, 0)) {
      calls.untilKnown("create", TreeCalls.form("tree_id", TREE), "create");
      while (!running.stopped()) {
        String form = TreeCalls.form("tree_id", TREE, "key", key(entries), "value", "v");
        Answer response = calls.untilKnown("insert", form, "insert-" + entries);
        assertThat(response.code()).as("%s", response).isZero();
        entries++;
        Await.pause(PACE_NANOS);
      }
    }
  }

  private static String key(int number) {
    return String.format("%06d", number);
  }

  /** What an operator waits for before the next node: all replicas are there and equal. */
  private void awaitWhole(ProcessCluster cluster, RunningClients running) throws Exception {
    awaitResponses(cluster, running);
    new CacheWrites(cluster).awaitWhole();
    crossNodeCalls.run();
    retriedRequests.sendThroughEachNode();
    cluster.awaitEqualReplicas();
  }

  private void awaitResponses(ProcessCluster cluster, RunningClients running) {
    int due = rounds.get() + CLIENTS;
    Map<RedisLoad, Integer> before = new HashMap<>();
    redisClients.forEach(client -> before.put(client, client.rounds()));
    Await.until(
        "answers to each client",
        LIMIT,
        () -> {
          running.rethrowFailure();
          return rounds.get() >= due
              && redisClients.stream().allMatch(client -> client.rounds() > before.get(client) + 1);
        },
        cluster::logs);
  }

  private void assertTreeIsWhole(ProcessCluster cluster) {
    List<String> expected = new ArrayList<>();
    for (int i = 0; i < entries; i++) {
      expected.add(key(i));
    }
    try (TreeCalls calls = new TreeCalls(cluster, 0)) {
      assertThat(calls.keys(TREE, false)).isEqualTo(expected);
    }
  }

  private static void raiseLevel(ProcessCluster cluster) throws Exception {
    CommandsHere commands = new CommandsHere(cluster);
    commands.run("admin level raise").ok();
    cluster.awaitEqualReplicas();
    assertThat(JSON.parseObject(commands.run("admin level -o json").ok()).getIntValue("level"))
        .isEqualTo(FeatureLevel.NEWEST);
  }

  private static void assertNoWayBack(ProcessCluster cluster, List<String> former)
      throws Exception {
    cluster.stop(0);
    NodeFiles node = cluster.node(0);
    int before = node.logLines().size();
    cluster.install(former);
    cluster.launch(0);
    int exitCode = cluster.process(0).awaitExit(LIMIT);
    List<String> said = node.logLines().subList(before, node.logLines().size());
    assertThat(exitCode).as("%s", said).isIn(1, 4);
    assertThat(said).hasSize(1);
    TestSettings.say(NAME, "the former build ends with " + exitCode + ": " + said.get(0));
    cluster.install(PackagedProgram.javaOptions());
    cluster.start(0);
  }
}
