package io.raftwood.cli.dev;

import io.raftwood.bench.load.LoadCommand;
import io.raftwood.bench.servers.FreePorts;
import io.raftwood.cli.client.ApiRequest;
import io.raftwood.cli.client.NodeClient;
import io.raftwood.cli.command.ExitCode;
import io.raftwood.cli.node.NodeLaunch;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.warmup.RedisClients;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.Socket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import picocli.CommandLine;

/**
 * A short, typical workload on a node, which its JVM records for the AOT cache.
 *
 * <p>With a second node, each leads one of two data groups and follows in the other, so the
 * recorded node runs the code of both roles.
 */
final class TrainingRun {
  private static final int NODES = 2;
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Duration RESPONSE = Duration.ofSeconds(20);

  /** Typical requests. */
  private static final List<ApiRequest> REQUESTS =
      List.of(
          ApiRequest.of("PUT", "/put?key=k&val=v"),
          ApiRequest.of("GET", "/get?key=k"),
          ApiRequest.of("GET", "/get2?key=k"),
          ApiRequest.of("PUT", "/hset?tb=t&key=k&val=1"),
          ApiRequest.of("GET", "/zadd?tb=z&key=k&score=1"),
          ApiRequest.of("GET", "/keys?offset=0&size=10&file=0"),
          ApiRequest.of("POST", "/dt/create?tree_id=t"),
          ApiRequest.of("GET", "/cache/get?key=k"),
          ApiRequest.of("GET", "/metrics"),
          ApiRequest.of("GET", "/admin/status"));

  private final DevCluster cluster;
  private final Map<String, Integer> redisPorts = new TreeMap<>();

  private TrainingRun(DevCluster cluster, int redisPort) {
    this.cluster = cluster;
    cluster.nodes().forEach(node -> redisPorts.put(node.name(), redisPort + redisPorts.size()));
  }

  /** A run that keeps its files in {@code directory}. */
  static TrainingRun in(Path directory) throws IOException {
    int port = FreePorts.consecutive(3 * NODES);
    return new TrainingRun(
        DevCluster.plan(directory, new DevCluster.Shape(NODES, NODES, port, port + NODES)),
        port + 2 * NODES);
  }

  /**
   * Launches the first node with {@code recorded}, and the second with {@code other}.
   *
   * @param load how long they are under load
   */
  void run(NodeLaunch recorded, NodeLaunch other, Duration load, PrintWriter err)
      throws IOException {
    DevNode first = cluster.nodes().get(0);
    // Without a warm-up the JIT has full priority, and profiles more in the same time.
    cluster.write(
        Map.of(),
        List.of("cache.directory=" + first.dataDir(), "cache.allow-disk=true", "node.warm-up=0s"),
        Map.of(RedisConfig.PORT, redisPorts));
    NodeClient client = new NodeClient();
    ReadyWait wait = new ReadyWait(client, err, false);
    try {
      wait.start(first, DevProcesses.attached(recorded));
      wait.start(cluster.nodes().getLast(), DevProcesses.attached(other));
      wait.await(LIMIT);
      for (ApiRequest request : REQUESTS) {
        client.send(first.node().http().toString(), request, RESPONSE);
      }
      loadRedis(err, 0, 2);
      long part = load.toMillis() / 18;
      // In turns: a method's profile stops growing once it is optimized.
      loadRedis(err, part, 2);
      for (int turn = 0; turn < 2; turn++) {
        load(err, 3 * part, "--mix", "put");
        loadRedis(err, 3 * part, 16);
      }
      load(err, 2 * part, "--mix", "put", "--connections", "256");
      load(err, part, "--mix", "get");
      load(err, part, "--mix", "get", "--consistency", "linearizable");
      load(err, part, "--mix", "get2");
    } finally {
      DevProcesses.stop(cluster.nodes(), LIMIT);
    }
  }

  /** Sends each command at least once, over {@code connections} to each node. */
  private void loadRedis(PrintWriter err, long millis, int connections) throws IOException {
    List<Socket> sockets = new ArrayList<>();
    try {
      for (DevNode node : cluster.nodes()) {
        for (int i = 0; i < connections; i++) {
          Socket socket = new Socket(node.node().http().host(), redisPorts.get(node.name()));
          sockets.add(socket);
          socket.setSoTimeout((int) RESPONSE.toMillis());
        }
      }
      // A new cluster may still be moving its leaders, which must not fail an installation.
      AtomicReference<String> firstError = new AtomicReference<>();
      RedisClients clients =
          new RedisClients(sockets, error -> firstError.compareAndSet(null, error));
      long end = System.nanoTime() + Duration.ofMillis(millis).toNanos();
      while (clients.passes() == 0 || System.nanoTime() - end < 0) {
        clients.round();
      }
      if (firstError.get() != null) {
        err.println("warning: a Redis command of the training run got " + firstError.get());
      }
    } finally {
      for (Socket socket : sockets) {
        socket.close();
      }
    }
  }

  private void load(PrintWriter err, long millis, String... options) {
    String endpoints =
        cluster.nodes().stream()
            .map(node -> node.node().http().toString())
            .collect(Collectors.joining(","));
    List<String> all = new ArrayList<>(List.of("--endpoints", endpoints, "--warmup", "0s"));
    all.addAll(List.of("--duration", millis + "ms"));
    all.addAll(List.of(options));
    int code =
        new CommandLine(new LoadCommand())
            .setOut(new PrintWriter(Writer.nullWriter()))
            .setErr(err)
            .execute(all.toArray(String[]::new));
    if (code != ExitCode.OK) {
      // On a busy machine a short turn can end before its first reply. That only costs profiles.
      err.println(
          "warning: no request of the training load succeeded with " + String.join(" ", options));
    }
  }
}
