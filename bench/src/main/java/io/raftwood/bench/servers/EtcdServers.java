package io.raftwood.bench.servers;

import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Three members of etcd, asked through their JSON gateway and over gRPC. */
final class EtcdServers {
  private static final int MEMBERS = 3;
  private static final String DURABILITY =
      "3 members, acknowledged when a majority has synced its log; ";
  private static final Map<ComparedWorkload, Optional<String>> READS =
      Map.of(
          ComparedWorkload.PUT,
          Optional.empty(),
          ComparedWorkload.GET_LINEARIZABLE,
          Optional.empty(),
          ComparedWorkload.GET_PLAIN,
          Optional.of("local"),
          ComparedWorkload.RANGE,
          Optional.empty(),
          ComparedWorkload.RANGE_PLAIN,
          Optional.of("local"),
          ComparedWorkload.PUT_RANGE,
          Optional.of("local"));

  private EtcdServers() {}

  static List<Peer> start(Path program, Path directory, ServerGroup servers)
      throws IOException, InterruptedException {
    int firstPort = FreePorts.consecutive(2 * MEMBERS);
    List<String> advertised = new ArrayList<>();
    for (int member = 0; member < MEMBERS; member++) {
      advertised.add(url(servers.advertised(firstPort + MEMBERS + member)));
    }
    String all =
        IntStream.range(0, MEMBERS)
            .mapToObj(member -> "m" + member + "=" + advertised.get(member))
            .collect(Collectors.joining(","));
    for (int member = 0; member < MEMBERS; member++) {
      String client = url(firstPort + member);
      String peer = url(firstPort + MEMBERS + member);
      servers.start(
          List.of(
              program.toString(),
              "--name=m" + member,
              "--data-dir=" + directory.resolve("etcd-m" + member),
              "--listen-client-urls=" + client,
              "--advertise-client-urls=" + client,
              "--listen-peer-urls=" + peer,
              "--initial-advertise-peer-urls=" + advertised.get(member),
              "--initial-cluster=" + all,
              "--logger=zap"),
          directory.resolve("etcd-m" + member + ".log"));
    }
    List<InetSocketAddress> endpoints = FreePorts.endpoints(firstPort, MEMBERS);
    Probe.await("etcd", endpoints, Dialect.ETCD_JSON);
    return List.of(
        new InstalledPeer(
            "etcd", DURABILITY + "JSON gateway", endpoints, Dialect.ETCD_JSON, READS, servers),
        new InstalledPeer(
            "etcd-grpc", DURABILITY + "gRPC", endpoints, Dialect.ETCD_GRPC, READS, servers));
  }

  private static String url(int port) {
    return "http://127.0.0.1:" + port;
  }
}
