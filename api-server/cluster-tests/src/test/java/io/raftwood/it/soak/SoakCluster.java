package io.raftwood.it.soak;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.TlsAddress;
import io.raftwood.bench.torture.machine.CallFaults;
import io.raftwood.fixtures.FreePorts;
import io.raftwood.fixtures.TestCertificates;
import io.raftwood.it.CliProcess;
import io.raftwood.it.Cluster;
import io.raftwood.it.ClusterSpec;
import io.raftwood.it.CommandsHere;
import io.raftwood.it.LaunchedCluster;
import io.raftwood.it.PackagedProgram;
import io.raftwood.it.PlainHttp;
import io.raftwood.it.ProcessCluster;
import io.raftwood.it.TestSettings;
import io.raftwood.tls.ClientContext;
import io.raftwood.tls.TlsFiles;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** The nodes of a soak test, and the addresses and passwords of their clients. */
final class SoakCluster implements AutoCloseable {
  /** The nodes that begin as the previous release. */
  static final int FOUNDERS = 3;

  static final int NODES = 4;

  /** Never restarted after its upgrade, and the preferred leader of {@code data-0}. */
  static final int SURVIVOR = 0;

  /** The preferred leader of {@code data-1}. */
  static final int LEADER = 1;

  /** They share a zone. One has its replicas, and the other is the spare that heals it. */
  static final List<Integer> TWINS = List.of(2, 3);

  static final String USER = "shop";
  static final String FIRST_PASSWORD = "secret";
  static final String ADMIN = "admin:" + FIRST_PASSWORD;

  static final String HOST = "127.0.0.1";
  private static final List<String> ZONES = List.of("a", "b", "c", "c");
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  /** Resident memory depends on these, so they are the launcher's. */
  private static final List<String> MEMORY_FLAGS =
      List.of(
          "-Xms512m",
          "-XX:+UnlockExperimentalVMOptions",
          "-XX:G1MaxNewSizePercent=5",
          "-XX:+ExplicitGCInvokesConcurrent",
          "-XX:G1HeapWastePercent=1",
          "-Dio.netty.allocator.numDirectArenas=1");

  final List<Integer> httpsPorts = FreePorts.take(NODES);
  final List<Integer> redisPorts = FreePorts.take(NODES);
  final List<Integer> sentinelPorts = FreePorts.take(NODES);
  final List<Integer> clusterPorts = FreePorts.take(NODES);
  final Path ca = TestCertificates.node("n1").ca();
  final ProcessCluster nodes;

  /** That of {@link #USER}. */
  volatile String password = FIRST_PASSWORD;

  /** The nodes that have joined are the first so many. */
  volatile int members = FOUNDERS;

  final SSLContext tls = ClientContext.of(Optional.of(ca), Optional.empty(), Optional.empty());

  private final Path passwordFile;
  private final CallFaults faults;

  /** Starts the founders with the program {@code former}. */
  SoakCluster(Path directory, List<String> former) throws IOException {
    passwordFile = Files.writeString(directory.resolve("admin.password"), FIRST_PASSWORD);
    faults = CallFaults.compile(directory);
    ClusterSpec spec =
        ClusterSpec.calm()
            .withDataGroups(2)
            .withFourIoThreads()
            .with("raft.election-timeout", "5s")
            .with("node.warm-up", "0s")
            .with("auth.enabled", "true")
            .with("auth.iterations", "1000")
            .with("auth.admin-password-file", passwordFile.toString())
            .with("storage.block-cache", "8MiB")
            .with("storage.write-buffer", "16MiB")
            .with("storage.memtable", "4MiB")
            .with("watch.memory", "1MiB")
            .with("raft.snapshot-interval", SoakPlan.part(24, 30).toSeconds() + "s")
            .with("raft.snapshot-log-margin", "0");
    for (int node = 0; node < FOUNDERS; node++) {
      spec = spec.withEnvironment(node, environment(node));
    }
    boolean optimized = Boolean.parseBoolean(TestSettings.text("optimized", "false"));
    List<String> present = withFlags(PackagedProgram.javaOptions());
    nodes =
        ProcessCluster.start(
            optimized ? spec.fullyOptimized() : spec, directory, withFlags(former));
    nodes.install(present);
    nodes.prepareNode(directory);
  }

  private Map<String, String> environment(int node) {
    TlsFiles files = TestCertificates.node("n" + (node + 1));
    Map<String, String> environment = new HashMap<>(LaunchedCluster.MALLOC);
    environment.put("RAFTWOOD_TLS_CA", ca.toString());
    environment.put("RAFTWOOD_TLS_CERTIFICATE", files.certificate().toString());
    environment.put("RAFTWOOD_TLS_KEY", files.key().toString());
    environment.put("RAFTWOOD_HTTPS_PORT", httpsPorts.get(node).toString());
    environment.put("RAFTWOOD_REDIS_TLS_PORT", redisPorts.get(node).toString());
    environment.put("RAFTWOOD_REDIS_SENTINEL_TLS_PORT", sentinelPorts.get(node).toString());
    return environment;
  }

  private static List<String> withFlags(List<String> program) {
    List<String> options = new ArrayList<>(MEMORY_FLAGS);
    // Otherwise a full collection leaves some garbage in place, and counts it as live.
    options.add("-XX:MarkSweepDeadRatio=0");
    options.addAll(program);
    return options;
  }

  /** Starts a node with this build and its settings, without waiting. */
  void launch(int node) throws IOException {
    Map<String, String> environment = environment(node);
    environment.put("RAFTWOOD_HISTORY_RETENTION", SoakPlan.HISTORY.toSeconds() + "s");
    environment.put("RAFTWOOD_NODE_ZONE", ZONES.get(node));
    environment.put("RAFTWOOD_REDIS_CLUSTER_TLS_PORT", clusterPorts.get(node).toString());
    setDisk(node, CallFaults.Effect.NONE);
    environment.putAll(faults.environment(nodes.node(node).data(), control(node)));
    nodes.launch(node, environment);
  }

  /** Gives all I/O in the data directory of {@code node} this effect. */
  void setDisk(int node, CallFaults.Effect effect) throws IOException {
    CallFaults.set(control(node), CallFaults.Call.DISK, effect);
  }

  private Path control(int node) {
    return nodes.node(node).directory().resolve("calls");
  }

  /** The admin's command line. It uses the plain ports, to spare the CPU of encrypting backups. */
  CommandsHere commands() {
    return new CommandsHere(
        Map.of(
            "RAFTWOOD_ENDPOINTS",
            CliProcess.endpoints(nodes),
            "RAFTWOOD_USER",
            "admin",
            "RAFTWOOD_PASSWORD_FILE",
            passwordFile.toString(),
            "RAFTWOOD_TIMEOUT",
            "120"));
  }

  /** The body of a successful response on the plain port. */
  String ask(int node, String method, String target, String credentials) throws IOException {
    try (HustdbClient client = nodes.client(node, Cluster.READY_LIMIT)) {
      HttpReply reply = client.request(method, target, PlainHttp.basic(credentials), new byte[0]);
      if (reply.status() != 200) {
        throw new IOException(target + " of " + nodes.node(node).name() + ": " + reply.status());
      }
      return reply.text();
    }
  }

  HttpReply.Header authorization() {
    return PlainHttp.basic(USER + ":" + password).get(0);
  }

  HustdbClient https(int node) {
    return new HustdbClient(new TlsAddress(HOST, httpsPorts.get(node), Optional.of(tls)), TIMEOUT);
  }

  Socket connect(int port) throws IOException {
    Socket socket = tls.getSocketFactory().createSocket(HOST, port);
    socket.setSoTimeout((int) TIMEOUT.toMillis());
    return socket;
  }

  /** Sends a {@code GET} over a new connection, and leaves the response to the caller. */
  Socket stream(int node, String target) throws IOException {
    Socket socket = connect(httpsPorts.get(node));
    String head = "GET %s HTTP/1.1\r\nHost: %s\r\nAuthorization: %s\r\n\r\n";
    socket
        .getOutputStream()
        .write(head.formatted(target, HOST, authorization().value()).getBytes(UTF_8));
    return socket;
  }

  @Override
  public void close() {
    nodes.close();
  }
}
