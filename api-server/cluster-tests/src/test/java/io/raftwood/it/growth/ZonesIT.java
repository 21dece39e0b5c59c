package io.raftwood.it.growth;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSONObject;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PlacementAdmin;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RaftRelays;
import io.raftwood.it.RunningClients;
import io.raftwood.it.TestSettings;
import io.raftwood.it.applications.Application;
import io.raftwood.it.applications.JobQueue;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Six processes in three zones, with four groups, under BullMQ and hustdb's writes. Zones fail in
 * turn for longer than healing waits, and then one node for good.
 */
@Tag("release")
@Timeout(value = 30, unit = TimeUnit.MINUTES)
class ZonesIT {
  private static final String NAME = "zones";
  private static final List<String> ZONES = List.of("a", "b", "c");
  private static final int NODES = 6;
  private static final int GROUPS = 4;
  private static final int CLIENTS = 2;

  /** Enough to have some in every group. */
  private static final int PROBED_KEYS = 40;

  @TempDir Path directory;
  private final List<Integer> sentinels = FreePorts.take(NODES);
  private ProcessCluster cluster;
  private PlacementAdmin admin;
  private JobQueue queue;

  @Test
  void everyZoneMayFailAndADeadNodeIsHealed() throws Exception {
    Application.assumeInstalled();
    List<Integer> ports = FreePorts.take(2 * NODES);
    try (RaftRelays relays = new RaftRelays(ports);
        ProcessCluster six = ProcessCluster.open(spec(relays), directory, ports);
        JobQueue jobs = new JobQueue(JobQueue.Library.BULLMQ, sentinels, directory)) {
      cluster = six;
      queue = jobs;
      admin = new PlacementAdmin(cluster);
      CommandsHere commands = new CommandsHere(cluster);
      commands.run("admin databases pin 2").ok();
      commands.run("admin nodes spread --wait").ok();
      commands.run("admin healing on --after 20s").ok();
      RetryingLoad load = new RetryingLoad(cluster);
      try (RunningClients clients = new RunningClients(CLIENTS)) {
        for (int i = 0; i < CLIENTS; i++) {
          clients.add(i, number -> load.run(number, clients::stopped));
        }
        queue.startWorkers(2);
        queue.keepSubmitting(5);
        failZones(relays);
        loseANode();
        clients.stop(Cluster.READY_LIMIT);
      }
      queue.stopSubmitting();
      queue.awaitAllDone();
      load.assertAllReadable(0);
      commands.run("admin check").ok();
      TestSettings.say(NAME, load.summary() + "; " + queue.summary());
    }
  }

  private ClusterSpec spec(RaftRelays relays) throws IOException {
    ClusterSpec spec = ClusterSpec.calm().withNodes(NODES).withDataGroups(GROUPS);
    for (int i = 0; i < NODES; i++) {
      Map<String, String> environment = new HashMap<>(relays.environment(i, directory));
      environment.put("RAFTWOOD_NODE_ZONE", zoneOf(i));
      environment.put("RAFTWOOD_REDIS_PORT", FreePorts.take(1).get(0).toString());
      environment.put("RAFTWOOD_REDIS_SENTINEL_PORT", sentinels.get(i).toString());
      spec = spec.withEnvironment(i, environment);
    }
    return spec;
  }

  /** Neighbours share a zone, which is the worst for a placement that knows none. */
  private static String zoneOf(int node) {
    return ZONES.get(node / 2);
  }

  private void failZones(RaftRelays relays) throws Exception {
    Map<String, List<String>> placement = dataVoters();
    for (int first = 0; first < NODES; first += 2) {
      cluster.kill(first);
      cluster.kill(first + 1);
      outlast(first, "killed");
      cluster.launch(first);
      cluster.launch(first + 1);
      awaitAll("One zone may fail.");
    }
    relays.isolate(0, 1);
    outlast(0, "cut off");
    relays.heal();
    awaitAll("One zone may fail.");
    assertThat(dataVoters()).isEqualTo(placement);
    assertThat(auditLines()).isNotEmpty().allMatch(line -> line.contains("outcome=held"));
  }

  /** The other zones serve, also once healing has been due for the zone of {@code first}. */
  private void outlast(int first, String fault) {
    long begun = System.nanoTime();
    int[] others = IntStream.range(0, NODES).filter(node -> node / 2 != first / 2).toArray();
    awaitWrites(others[0]);
    long written = (System.nanoTime() - begun) / 1_000_000;
    queue.awaitNewJobDone();
    TestSettings.say(
        NAME,
        "zone %s %s: puts to all groups after %d ms, a new job after %d ms"
            .formatted(zoneOf(first), fault, written, (System.nanoTime() - begun) / 1_000_000));
    IntStream.of(others)
        .forEach(node -> await(node, "is not healed: no node of zone " + zoneOf(first) + " is up"));
    IntStream.of(others).forEach(this::awaitWrites);
    queue.awaitNewJobDone();
  }

  private void loseANode() throws Exception {
    int dead = cluster.awaitLeader("meta");
    String name = cluster.node(dead).name();
    assertThat(dataVoters().values()).anyMatch(voters -> voters.contains(name));
    cluster.kill(dead);

    awaitAll(name + " was healed at");
    admin.awaitSettled("healed");
    awaitAll("One zone may fail.");
    for (JSONObject group : admin.groups().values()) {
      assertThat(PlacementAdmin.voters(group)).as("%s", group).doesNotContain(name);
    }
    for (List<String> voters : dataVoters().values()) {
      assertThat(voters.stream().map(cluster::indexOf).map(ZonesIT::zoneOf))
          .containsExactlyInAnyOrderElementsOf(ZONES);
    }
    queue.awaitNewJobDone();
    assertThat(auditLines())
        .anyMatch(line -> line.contains("node=" + name + " data-") && line.contains("outcome=ok"));

    cluster.start(dead);
    awaitWrites(dead);
    Await.until(
        name + " deletes its old replicas",
        Cluster.READY_LIMIT,
        () -> cluster.node(dead).bytes("tablets/data-.*") == 0,
        cluster::logs);
  }

  private void awaitWrites(int node) {
    PlainHttp http = new PlainHttp(cluster);
    for (int key = 0; key < PROBED_KEYS; key++) {
      String put = "/put?val=v&key=" + "probe".repeat(key + 1);
      Await.until(
          put,
          Cluster.READY_LIMIT,
          () -> http.status(node, "POST", put, "", "") == 200,
          cluster::logs);
    }
  }

  private void awaitAll(String text) {
    IntStream.range(0, NODES).filter(cluster::responding).forEach(node -> await(node, text));
  }

  private void await(int node, String text) {
    Await.until(
        cluster.node(node).name() + " says: " + text,
        Cluster.READY_LIMIT,
        () ->
            new PlainHttp(cluster).ask(node, "GET", "/admin/status", "", "").text().contains(text),
        cluster::logs);
  }

  private Map<String, List<String>> dataVoters() throws IOException {
    Map<String, List<String>> voters = new TreeMap<>();
    admin.groups().forEach((name, group) -> voters.put(name, PlacementAdmin.voters(group)));
    voters.keySet().removeIf(name -> !name.startsWith("data-"));
    return voters;
  }

  private List<String> auditLines() {
    return IntStream.range(0, NODES)
        .mapToObj(cluster::node)
        .flatMap(node -> node.logLines().stream())
        .filter(line -> line.contains("AuditLog: action=heal "))
        .toList();
  }
}
