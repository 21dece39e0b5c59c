package io.raftwood.bench.servers;

import io.raftwood.bench.client.HttpReply;
import io.raftwood.bench.client.HustdbClient;
import io.raftwood.bench.client.TlsAddress;
import io.raftwood.bench.load.TlsOptions;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/**
 * Three nodes of {@code raftwood cluster new}: they speak TLS with each other, and are asked by
 * HTTPS and by plain HTTP. They ask for no password, so that TLS is the only difference.
 *
 * @param program makes the command line that runs this program as a node does, with these arguments
 * @param contexts reads certificates
 */
public record TlsServers(UnaryOperator<List<String>> program, TlsOptions.Contexts contexts) {
  private static final int NODES = 3;
  private static final Duration RESPONSE_TIME = Duration.ofSeconds(3);
  private static final String DURABILITY = "as raftwood, with TLS between the nodes; asked by ";
  private static final Map<ComparedWorkload, Optional<String>> READS =
      ComparedWorkload.OF_HTTP.stream()
          .collect(Collectors.toMap(workload -> workload, ComparedWorkload::raftwoodConsistency));

  /** Starts them in {@code directory}; nothing is left when that fails. */
  public List<Peer> start(Path directory) throws IOException, InterruptedException {
    return ServerGroup.started(
        Map.of(), Distance.NONE, servers -> start(directory.resolve("raftwood-tls"), servers));
  }

  private List<Peer> start(Path files, ServerGroup servers)
      throws IOException, InterruptedException {
    int http = FreePorts.consecutive(3 * NODES);
    int https = http + 2 * NODES;
    String nodes =
        IntStream.range(0, NODES)
            .mapToObj(i -> name(i) + "=127.0.0.1:" + (http + i) + "/" + (http + NODES + i))
            .collect(Collectors.joining(","));
    ServerGroup.run(
        "raftwood cluster new",
        Map.of(),
        program.apply(List.of("cluster", "new", "--nodes=" + nodes, "--out=" + files)));
    for (int i = 0; i < NODES; i++) {
      Path own = files.resolve("nodes").resolve(name(i));
      servers.start(program.apply(server(own, https + i)), own.resolve("log"));
    }
    SSLContext trust =
        contexts.of(
            Optional.of(files.resolve("client").resolve("ca.crt")),
            Optional.empty(),
            Optional.empty());
    List<InetSocketAddress> encrypted =
        IntStream.range(https, https + NODES)
            .<InetSocketAddress>mapToObj(
                port -> new TlsAddress("127.0.0.1", port, Optional.of(trust)))
            .toList();
    List<InetSocketAddress> plain = FreePorts.endpoints(http, NODES);
    for (InetSocketAddress node : plain) {
      Probe.await("raftwood-tls at " + node, () -> isWarm(node));
    }
    return List.of(
        new InstalledPeer(
            "raftwood-tls", DURABILITY + "plain HTTP", plain, Dialect.HUSTDB, READS, servers),
        new InstalledPeer(
            "raftwood-https", DURABILITY + "HTTPS", encrypted, Dialect.HUSTDB, READS, servers));
  }

  private static String name(int node) {
    return "n" + (node + 1);
  }

  private static List<String> server(Path own, int httpsPort) {
    return List.of(
        "server",
        "--config=" + own.resolve("raftwood.yaml"),
        "--set=node.data-dir=" + own.resolve("data"),
        "--set=https.port=" + httpsPort,
        "--set=https.client-certificates=false",
        "--set=auth.enabled=false");
  }

  /** A node of a new cluster calls itself ready while it warms up. */
  private static boolean isWarm(InetSocketAddress node) throws IOException {
    try (HustdbClient client = new HustdbClient(node, RESPONSE_TIME)) {
      HttpReply checks = client.request("GET", "/readyz?verbose", new byte[0]);
      return checks.status() == 200 && !checks.text().contains("warm-up");
    }
  }
}
