package io.raftwood.bench.servers;

import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** A primary of Redis or Valkey and its two replicas; all requests go to the primary. */
final class RedisServers {
  /** The protocol has no choice of consistency. */
  static final Map<ComparedWorkload, Optional<String>> WORKLOADS =
      ComparedWorkload.OF_REDIS.stream()
          .collect(Collectors.toMap(workload -> workload, workload -> Optional.empty()));

  private static final int REPLICAS = 2;

  private RedisServers() {}

  static List<Peer> start(Path program, Path directory, ServerGroup servers)
      throws IOException, InterruptedException {
    int port = FreePorts.consecutive(1 + REPLICAS);
    String name = program.getFileName().toString().replace("-server", "");
    start(program, port, directory.resolve(name + "-primary"), List.of(), servers);
    List<String> follows = List.of("--replicaof", "127.0.0.1 " + servers.advertised(port));
    for (int i = 1; i <= REPLICAS; i++) {
      start(program, port + i, directory.resolve(name + "-replica" + i), follows, servers);
    }
    List<InetSocketAddress> endpoints = FreePorts.endpoints(port, 1);
    Probe.await(name, endpoints, Dialect.REDIS);
    return List.of(
        new InstalledPeer(
            name,
            "primary and 2 replicas, appendfsync always, WAIT 1: acknowledged when the primary has"
                + " synced its log and a replica has the write; no consensus, no failover",
            endpoints,
            Dialect.REDIS,
            WORKLOADS,
            servers));
  }

  private static void start(
      Path program, int port, Path home, List<String> more, ServerGroup servers)
      throws IOException {
    Files.createDirectories(home);
    List<String> command =
        new ArrayList<>(
            List.of(program.toString(), "--bind", "127.0.0.1", "--port", String.valueOf(port)));
    command.addAll(List.of("--dir", home.toString(), "--save", ""));
    command.addAll(List.of("--appendonly", "yes", "--appendfsync", "always"));
    command.addAll(more);
    servers.start(command, home.resolve("log"));
  }
}
