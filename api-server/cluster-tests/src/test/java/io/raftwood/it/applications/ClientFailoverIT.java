package io.raftwood.it.applications;

import static org.assertj.core.api.Assertions.assertThat;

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
import java.util.stream.Collectors;
import java.util.stream.Stream;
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

  private final List<Integer> redisPorts = FreePorts.take(NODES);
  private final List<Integer> sentinelPorts = FreePorts.take(NODES);
  private final Map<String, String> table = new LinkedHashMap<>();

  @TempDir Path directory;

  @Test
  void everyClientWorksAgainWhileItsNodeIsGone() throws Exception {
    WritingClients.assumeInstalled();
    List<Integer> ports = FreePorts.take(2 * NODES);
    try (RaftRelays relays = new RaftRelays(ports);
        ProcessCluster cluster = ProcessCluster.open(spec(relays), directory, ports);
        WritingClients lasting = new WritingClients(directory, sentinelPorts, 0)) {
      addUsers(cluster);
      if (!WritingClients.LARGE.isEmpty()) {
        // These live through all faults, and so need the nodes that have come back.
        awaitMaster(cluster);
        lasting.startLibraries();
      }
      for (Fault fault : Fault.values()) {
        strike(fault, cluster, relays, lasting);
      }
    } finally {
      say("seconds until a client works again (errors)");
      say(cell("") + Stream.of(Fault.values()).map(f -> cell(f)).collect(Collectors.joining()));
      table.forEach((client, row) -> say(cell(client) + row));
    }
  }

  /** New clients meet each fault in the worst case: their node is also their first Sentinel. */
  private void strike(
      Fault fault, ProcessCluster cluster, RaftRelays relays, WritingClients lasting)
      throws Exception {
    int node = awaitMaster(cluster);
    List<Integer> sentinels = new ArrayList<>(sentinelPorts);
    Collections.rotate(sentinels, -node);
    int proxy = FreePorts.take(1).get(0);
    try (WritingClients clients = new WritingClients(directory, sentinels, proxy)) {
      clients.startProxy(proxyConfiguration(cluster, node, proxy));
      clients.startLibraries();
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
    }
    switch (fault) {
      case KILLED -> cluster.launch(node);
      case FROZEN -> cluster.resume(node);
      case CUT_OFF -> relays.heal();
      case STOPPED -> {
        // It is the last fault.
      }
    }
  }

  private ClusterSpec spec(RaftRelays relays) throws IOException {
    ClusterSpec spec = new ClusterSpec(NODES, 1, SETTINGS, Map.of(), false);
    for (int i = 0; i < NODES; i++) {
      Map<String, String> environment = new HashMap<>(relays.environment(i, directory));
      environment.put("RAFTWOOD_REDIS_PORT", redisPorts.get(i).toString());
      environment.put("RAFTWOOD_REDIS_SENTINEL_PORT", sentinelPorts.get(i).toString());
      spec = spec.withEnvironment(i, environment);
    }
    return spec;
  }

  private void addUsers(ProcessCluster cluster) throws IOException {
    PlainHttp http = new PlainHttp(cluster);
    String put = "/admin/users/put?name=";
    assertThat(http.status(0, "POST", put + "root&roles=admin", "", "root")).isEqualTo(200);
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
  private int awaitMaster(ProcessCluster cluster) {
    for (int i = 0; i < NODES; i++) {
      cluster.awaitReady(i);
    }
    Set<Integer> named = new HashSet<>();
    Await.until(
        "the Sentinels agree",
        LIMIT,
        () -> {
          named.clear();
          for (int port : sentinelPorts) {
            String replicas = RespClient.askOnce(port, "SENTINEL", "REPLICAS", "mymaster");
            if (!replicas.startsWith("*2\r\n") || replicas.contains("s_down")) {
              return false;
            }
            String master =
                RespClient.askOnce(port, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "mymaster");
            named.add(Integer.valueOf(master.lines().toList().get(4)));
          }
          return named.size() == 1;
        },
        cluster::logs);
    return redisPorts.indexOf(named.iterator().next());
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

  private static String cell(Object text) {
    return String.format(Locale.ROOT, "%-22s", text);
  }

  private static void say(String line) {
    TestSettings.say("ClientFailoverIT", line);
  }
}
