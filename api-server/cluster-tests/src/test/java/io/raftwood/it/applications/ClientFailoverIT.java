package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.raftwood.bench.client.RespClient;
import io.raftwood.fixtures.Checkout;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RaftRelays;
import io.raftwood.it.TestSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Client libraries with the manual's settings go on by themselves, however their node fails. Prints
 * how long each has needed.
 */
@Timeout(value = 15, unit = TimeUnit.MINUTES)
class ClientFailoverIT {
  private static final Path MANUAL = Checkout.path("docs/redis/clients.md");
  private static final Duration LIMIT = Duration.ofSeconds(60);
  private static final int NODES = 3;

  /**
   * The election timeout is the default. Leadership stays, so that the master mostly leads. The
   * longer drain delay is for Lettuce.
   */
  private static final Map<String, String> SETTINGS =
      Map.of(
          "raft.prefer-leader", "false",
          "node.drain-delay", WritingClients.LARGE.isEmpty() ? "5s" : "10s",
          "auth.enabled", "true",
          "auth.iterations", "20000");

  private enum Fault {
    KILLED,
    FROZEN,
    CUT_OFF,
    STOPPED
  }

  private static final List<Fault> FAULTS =
      TestSettings.cases(List.of(Fault.values()), List.of(Fault.KILLED, Fault.STOPPED));

  private final List<Integer> redisPorts = FreePorts.take(NODES);
  private final List<Integer> sentinelPorts = FreePorts.take(NODES);
  private final List<Integer> clusterPorts = FreePorts.take(NODES);
  private final Map<String, String> table = new LinkedHashMap<>();

  @TempDir Path directory;

  /** The clients of a test. */
  private interface Start {
    void of(WritingClients clients) throws IOException;
  }

  @Test
  void everyClientWorksAgainWhileItsNodeIsGone() throws Exception {
    strikeAll(
        true,
        clients -> {
          clients.startLibraries();
          if (WritingClients.LARGE.isEmpty()) {
            clients.startOneClusterClient();
          }
        });
  }

  /** The nodes have three data groups, and no Sentinel port. */
  @Test
  @Tag("release")
  void everyClusterClientGoesOnAndLosesNothing() throws Exception {
    assumeFalse(WritingClients.LARGE.isEmpty(), "needs the clients of .ci/release failover");
    strikeAll(false, WritingClients::startClusterClients);
  }

  private void strikeAll(boolean sentinel, Start start) throws Exception {
    WritingClients.assumeInstalled();
    List<Integer> ports = FreePorts.take(2 * NODES);
    try (RaftRelays relays = new RaftRelays(ports);
        ProcessCluster cluster = ProcessCluster.open(spec(relays, sentinel), directory, ports);
        WritingClients lasting = new WritingClients(directory, sentinelPorts, clusterPorts, 0)) {
      addUsers(cluster);
      if (!WritingClients.LARGE.isEmpty()) {
        // These live through all faults, and so need the nodes that have come back.
        awaitMaster(cluster, sentinel);
        start.of(lasting);
      }
      for (Fault fault : FAULTS) {
        int node = awaitMaster(cluster, sentinel);
        assertCheckPasses(clusterPorts.get((node + 1) % NODES));
        // New clients meet each fault in the worst case: their node is also the first they ask.
        int proxy = FreePorts.take(1).get(0);
        try (WritingClients clients =
            new WritingClients(
                directory, from(node, sentinelPorts), from(node, clusterPorts), proxy)) {
          if (sentinel) {
            clients.startProxy(proxyConfiguration(cluster, node, proxy));
          }
          start.of(clients);
          strike(fault, node, cluster, relays, clients, lasting);
        }
        heal(fault, node, cluster, relays);
      }
    } finally {
      say("seconds until a client works again (errors)");
      say(name("") + FAULTS.stream().map(f -> cell(f)).collect(Collectors.joining()));
      table.forEach((client, row) -> say(name(client) + row));
    }
  }

  private static List<Integer> from(int node, List<Integer> ports) {
    List<Integer> rotated = new ArrayList<>(ports);
    Collections.rotate(rotated, -node);
    return rotated;
  }

  private void strike(
      Fault fault,
      int node,
      ProcessCluster cluster,
      RaftRelays relays,
      WritingClients clients,
      WritingClients lasting)
      throws Exception {
    clients.awaitWorking();
    lasting.awaitWorking();
    long begun = System.currentTimeMillis();
    switch (fault) {
      case KILLED -> cluster.kill(node);
      case FROZEN -> cluster.pause(node);
      case CUT_OFF -> relays.isolate(node);
      case STOPPED -> cluster.stop(node);
    }
    clients.awaitWorking();
    lasting.awaitWorking();
    clients.recoveries(begun).forEach((client, how) -> note(client, fault, how));
    lasting.recoveries(begun).forEach((client, how) -> note(client + ", lasting", fault, how));
    clients.assertNothingLost(redisPorts.get((node + 1) % NODES));
    lasting.assertNothingLost(redisPorts.get((node + 1) % NODES));
  }

  private static void heal(Fault fault, int node, ProcessCluster cluster, RaftRelays relays)
      throws Exception {
    switch (fault) {
      case KILLED -> cluster.launch(node);
      case FROZEN -> cluster.resume(node);
      case CUT_OFF -> relays.heal();
      case STOPPED -> {
        // It is the last fault.
      }
    }
  }

  private ClusterSpec spec(RaftRelays relays, boolean sentinel) throws IOException {
    ClusterSpec spec = new ClusterSpec(NODES, sentinel ? 1 : 3, SETTINGS, Map.of(), false);
    for (int i = 0; i < NODES; i++) {
      Map<String, String> environment = new HashMap<>(relays.environment(i, directory));
      environment.put("RAFTWOOD_REDIS_PORT", redisPorts.get(i).toString());
      environment.put("RAFTWOOD_REDIS_CLUSTER_PORT", clusterPorts.get(i).toString());
      if (sentinel) {
        environment.put("RAFTWOOD_REDIS_SENTINEL_PORT", sentinelPorts.get(i).toString());
      }
      spec = spec.withEnvironment(i, environment);
    }
    return spec;
  }

  private void addUsers(ProcessCluster cluster) throws IOException {
    PlainHttp http = new PlainHttp(cluster);
    String put = "/admin/users/put?name=";
    assertThat(http.addFirstUser("name=root&roles=admin", "root")).isEqualTo(200);
    // go-redis 5 sends no user name.
    for (String user : List.of("default", "app")) {
      assertThat(http.status(0, "POST", put + user + "&roles=read,write", "root:root", "secret"))
          .isEqualTo(200);
    }
    for (int port : redisPorts) {
      Await.until(
          "the node knows the user",
          LIMIT,
          () -> RespClient.askOnce(port, "AUTH", "app", "secret").equals("+OK\r\n"),
          cluster::logs);
    }
  }

  /** Waits until all nodes are ready, miss no other, and name the same master; its number. */
  private int awaitMaster(ProcessCluster cluster, boolean sentinel) {
    for (int i = 0; i < NODES; i++) {
      cluster.awaitReady(i);
    }
    Set<Integer> named = new HashSet<>();
    Await.until(
        "the nodes agree",
        LIMIT,
        () -> {
          named.clear();
          for (int i = 0; i < NODES; i++) {
            named.add(masterOfShard(clusterPorts.get(i)));
            if (sentinel) {
              named.add(masterOfSentinel(sentinelPorts.get(i)));
            }
          }
          return named.size() == 1 && !named.contains(-1);
        },
        cluster::logs);
    return named.iterator().next();
  }

  /** The master's number, or -1 if a node is missing. */
  private int masterOfSentinel(int port) throws IOException {
    String replicas = RespClient.askOnce(port, "SENTINEL", "REPLICAS", "mymaster");
    if (!replicas.startsWith("*2\r\n") || replicas.contains("s_down")) {
      return -1;
    }
    String master = RespClient.askOnce(port, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
    return redisPorts.indexOf(Integer.valueOf(master.lines().toList().get(4)));
  }

  private int masterOfShard(int port) throws IOException {
    try (RespClient client = new RespClient(port)) {
      client.ask("AUTH", "app", "secret");
      String nodes = client.ask("CLUSTER", "NODES");
      Matcher master = Pattern.compile(":(\\d+)@0 (myself,)?master ").matcher(nodes);
      return master.find() && nodes.split(" connected", -1).length == NODES + 1
          ? clusterPorts.indexOf(Integer.valueOf(master.group(1)))
          : -1;
    }
  }

  private static void assertCheckPasses(int port) throws Exception {
    String line = "redis-cli --user app --pass secret --cluster check 127.0.0.1:" + port;
    Process check = new ProcessBuilder(line.split(" ")).redirectErrorStream(true).start();
    String output = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(check.waitFor()).as(output).isZero();
    assertThat(output)
        .contains("2 additional replica(s)", "All nodes agree", "All 16384 slots covered");
  }

  /** The manual's, with node {@code first} in the place of n1, which gets the connections. */
  private String proxyConfiguration(ProcessCluster cluster, int first, int port)
      throws IOException {
    String text = Files.readString(MANUAL).split("```haproxy\n", 2)[1].split("```", 2)[0];
    for (int i = 0; i < NODES; i++) {
      int node = (first + i) % NODES;
      text =
          text.replace("n" + (i + 1) + ":6379", "127.0.0.1:" + redisPorts.get(node))
              .replace("n" + (i + 1) + ":8082", "127.0.0.1:" + cluster.node(node).httpPort());
    }
    assertThat(text).contains("bind :6379").doesNotContainPattern("n\\d:");
    return text.replace("bind :6379", "bind 127.0.0.1:" + port);
  }

  private void note(String client, Fault fault, WritingClients.Recovery recovery) {
    double seconds = recovery.time().toMillis() / 1000.0;
    String text = String.format(Locale.ROOT, "%.1f (%d)", seconds, recovery.errors().size());
    table.merge(client, cell(text), String::concat);
    recovery.errors().stream()
        .distinct()
        .limit(3)
        .forEach(error -> say(fault + ", " + client + ": " + error));
  }

  private static String name(String client) {
    return String.format(Locale.ROOT, "%-30s", client);
  }

  private static String cell(Object text) {
    return String.format(Locale.ROOT, "%-14s", text);
  }

  private static void say(String line) {
    TestSettings.say("ClientFailoverIT", line);
  }
}
