package io.raftwood.bench.servers;

import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** One server of Kvrocks, with synced writes and a block cache of 256 MiB. */
final class KvrocksServer {
  private static final String NAME = "kvrocks";
  private static final String SETTINGS =
      "--workers 8 --rocksdb.write_options.sync yes --rocksdb.block_cache_size 256";

  private KvrocksServer() {}

  static List<Peer> start(Path program, Path directory, ServerGroup servers)
      throws IOException, InterruptedException {
    int port = FreePorts.consecutive(1);
    Path home = Files.createDirectories(directory.resolve(NAME));
    List<String> command = new ArrayList<>(List.of(program.toString(), "--dir", home.toString()));
    command.addAll(List.of("--bind", "127.0.0.1", "--port", String.valueOf(port)));
    command.addAll(List.of(SETTINGS.split(" ")));
    servers.start(command, home.resolve("log"));
    List<InetSocketAddress> endpoints = FreePorts.endpoints(port, 1);
    Probe.await(NAME, endpoints, Dialect.REDIS_NO_WAIT);
    return List.of(
        new InstalledPeer(
            NAME,
            "1 node, acknowledged when it has synced its log; " + SETTINGS,
            endpoints,
            Dialect.REDIS_NO_WAIT,
            RedisServers.WORKLOADS,
            servers));
  }
}
