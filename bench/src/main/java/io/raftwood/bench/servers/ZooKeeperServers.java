package io.raftwood.bench.servers;

import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Three ZooKeeper servers, run by this program's Java. */
final class ZooKeeperServers {
  private static final int SERVERS = 3;
  private static final String MAIN_CLASS = "org.apache.zookeeper.server.quorum.QuorumPeerMain";

  private ZooKeeperServers() {}

  /** Starts them from {@code jar}, which names the others that it needs. */
  static List<Peer> start(Path jar, Path directory, ServerGroup servers)
      throws IOException, InterruptedException {
    int firstPort = FreePorts.consecutive(3 * SERVERS);
    StringBuilder all = new StringBuilder();
    for (int server = 0; server < SERVERS; server++) {
      int follow = firstPort + SERVERS + 2 * server;
      all.append("server.%d=127.0.0.1:%d:%d%n".formatted(server + 1, follow, follow + 1));
    }
    for (int server = 0; server < SERVERS; server++) {
      Path home = Files.createDirectories(directory.resolve("zookeeper-" + server));
      Files.writeString(home.resolve("myid"), String.valueOf(server + 1));
      Path settings = home.resolve("zoo.cfg");
      Files.writeString(
          settings,
          "tickTime=2000%ninitLimit=10%nsyncLimit=5%nmaxClientCnxns=0%nadmin.enableServer=false%n"
                  .formatted()
              + "dataDir=%s%nclientPort=%d%nclientPortAddress=127.0.0.1%n"
                  .formatted(home, firstPort + server)
              + all);
      servers.start(
          List.of(
              Path.of(System.getProperty("java.home"), "bin", "java").toString(),
              // As ZooKeeper's own script has it.
              "-Xmx1000m",
              "-cp",
              jar.toString(),
              MAIN_CLASS,
              settings.toString()),
          home.resolve("log"));
    }
    List<InetSocketAddress> endpoints = FreePorts.endpoints(firstPort, SERVERS);
    Probe.await("ZooKeeper", endpoints, Dialect.ZOOKEEPER);
    return List.of(
        new InstalledPeer(
            "zookeeper",
            "3 servers, acknowledged when a majority has synced its log;"
                + " get-linearizable is sync and read, get-plain any server's own state",
            endpoints,
            Dialect.ZOOKEEPER,
            Map.of(
                ComparedWorkload.PUT,
                Optional.empty(),
                ComparedWorkload.GET_LINEARIZABLE,
                Optional.of("linearizable"),
                ComparedWorkload.GET_PLAIN,
                Optional.empty()),
            servers));
  }
}
