package io.raftwood.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import com.alibaba.fastjson2.JSON;
import com.alibaba.fastjson2.JSONObject;
import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.process.ServerProcess;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.Await;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.RaftRelays;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Three nodes at each of two sites that are 100 ms apart, with TLS between them, and users. The
 * first site has founded the cluster.
 */
final class TwoSites implements AutoCloseable {
  static final List<Integer> FIRST = List.of(0, 1, 2);
  static final List<Integer> SECOND = List.of(3, 4, 5);
  static final int NODES = 6;
  static final String USER = "shop";
  static final String PASSWORD = "secret";
  static final Duration LIMIT = Duration.ofMinutes(3);

  final List<Integer> sentinelPorts = FreePorts.take(NODES);
  final RaftRelays relays;
  final ProcessCluster nodes;

  private final List<Integer> redisPorts = FreePorts.take(NODES);
  private final Path directory;
  private final Path passwordFile;

  TwoSites(Path directory) throws IOException {
    this.directory = directory;
    passwordFile = Files.writeString(directory.resolve("password"), PASSWORD);
    List<Integer> ports = FreePorts.take(2 * NODES);
    relays = new RaftRelays(ports);
    relays.separate(SECOND, Duration.ofMillis(100));
    ClusterSpec spec =
        ClusterSpec.calm()
            .withNodes(NODES)
            .withDataGroups(2)
            .with("node.warm-up", "0s")
            .with("auth.enabled", "true")
            .with("auth.iterations", "1000")
            .with("auth.admin-password-file", passwordFile.toString())
            // A standby that was cut off then needs a snapshot.
            .with("raft.snapshot-interval", "20s")
            .with("raft.snapshot-log-margin", "100");
    nodes = ProcessCluster.stopped(spec, directory, ports);
  }

  void found() throws IOException {
    launch(FIRST, FIRST.size());
    FIRST.forEach(nodes::awaitReady);
  }

  /** Starts the nodes of {@code site}, with the first {@code seeds} nodes as their initial ones. */
  void launch(List<Integer> site, int seeds) throws IOException {
    for (int node : site) {
      nodes.launch(node, environment(node, seeds));
    }
  }

  private Map<String, String> environment(int node, int seeds) throws IOException {
    TlsFiles files = TestCertificates.node(name(node));
    Map<String, String> environment = new HashMap<>(relays.environment(node, directory, seeds));
    environment.put("RAFTWOOD_TLS_CA", files.ca().toString());
    environment.put("RAFTWOOD_TLS_CERTIFICATE", files.certificate().toString());
    environment.put("RAFTWOOD_TLS_KEY", files.key().toString());
    environment.put("RAFTWOOD_REDIS_PORT", redisPorts.get(node).toString());
    environment.put("RAFTWOOD_REDIS_SENTINEL_PORT", sentinelPorts.get(node).toString());
    return environment;
  }

  /** Adds the nodes of {@code site} as standbys, and waits until they have all data. */
  void addStandbys(List<Integer> site) throws IOException {
    startStandbys(site);
    site.forEach(nodes::awaitReady);
    awaitCaughtUp(site);
  }

  void startStandbys(List<Integer> site) throws IOException {
    for (int node : site) {
      run(
          other(site),
          "admin nodes add %s --standby --http 127.0.0.1:%d --raft %s"
              .formatted(name(node), nodes.node(node).httpPort(), relays.raftAddress(node)));
    }
    launch(site, NODES);
  }

  /**
   * Waits until the other site knows that the standbys of {@code site} have what is written now.
   */
  void awaitCaughtUp(List<Integer> site) {
    long began = System.nanoTime();
    Await.until(
        "the standbys have caught up",
        LIMIT,
        () -> {
          double seconds = (System.nanoTime() - began) / 1e9;
          Map<String, Double> lags = lags(other(site).getFirst());
          return site.stream().allMatch(node -> lags.getOrDefault(name(node), seconds) < seconds);
        },
        nodes::logs);
  }

  /** The known lags in the {@code /health} of {@code node}, in seconds by the standby's name. */
  Map<String, Double> lags(int node) throws IOException {
    return JSON.parseObject(get(node, "/health")).getList("nodes", JSONObject.class).stream()
        .filter(one -> one.containsKey("lagSeconds"))
        .collect(
            Collectors.toMap(one -> one.getString("name"), one -> one.getDouble("lagSeconds")));
  }

  String get(int node, String target) throws IOException {
    HttpReply reply = new PlainHttp(nodes).ask(node, "GET", target, "admin:" + PASSWORD, "");
    if (reply.status() != 200) {
      throw new IOException(target + " of " + name(node) + ": " + reply.status());
    }
    return reply.text();
  }

  /** What the admin's command {@code line} prints at {@code site}. */
  String run(List<Integer> site, String line) {
    String endpoints =
        site.stream()
            .map(node -> "127.0.0.1:" + nodes.node(node).httpPort())
            .collect(Collectors.joining(","));
    CommandsHere.Ending ending =
        new CommandsHere(
                Map.of(
                    "RAFTWOOD_ENDPOINTS",
                    endpoints,
                    "RAFTWOOD_USER",
                    "admin",
                    "RAFTWOOD_PASSWORD_FILE",
                    passwordFile.toString(),
                    "RAFTWOOD_TIMEOUT",
                    "120"))
            .run(line, PASSWORD + "\n");
    assertThat(ending.exitCode()).as(() -> line + ": " + ending + "\n" + nodes.logs()).isZero();
    return ending.out();
  }

  ServerProcess recover(int node, String... options) throws IOException {
    return PackagedProgram.command(
        nodes.node(node),
        environment(node, NODES),
        Stream.concat(Stream.of("admin", "unsafe-recover"), Stream.of(options))
            .toArray(String[]::new));
  }

  String name(int node) {
    return nodes.node(node).name();
  }

  String names(List<Integer> site) {
    return site.stream().map(this::name).collect(Collectors.joining(" "));
  }

  static List<Integer> other(List<Integer> site) {
    return site.equals(FIRST) ? SECOND : FIRST;
  }

  @Override
  public void close() throws IOException {
    nodes.close();
    relays.close();
  }
}
