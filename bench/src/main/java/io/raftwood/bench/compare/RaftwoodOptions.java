package io.raftwood.bench.compare;

import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.LeaderPeer;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.servers.TlsServers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options that choose which Raftwood configurations take part in a comparison. */
final class RaftwoodOptions {
  private static final int NODES = 3;

  @Option(names = "--redis", description = "use Raftwood's Redis port instead of HTTP")
  private boolean byRedis;

  @Option(names = "--single-node", description = "start one node of Raftwood instead of three")
  private boolean singleNode;

  @Option(
      names = "--other-build",
      paramLabel = "LAUNCHER",
      description = "also measure the 'raftwood' of another checkout or installation")
  private Optional<Path> otherBuild = Optional.empty();

  @Option(
      names = "--tls",
      description = "also measure three nodes with TLS between them, over HTTP and HTTPS")
  private boolean tls;

  @Option(
      names = "--also-leader",
      description = "also measure Raftwood with all connections to its leader")
  private boolean alsoLeader;

  /** Why this cannot be measured; empty if it can. */
  Optional<String> objection(List<ComparedWorkload> workloads, boolean toLeader, boolean slowDisk) {
    if (alsoLeader && toLeader) {
      return Optional.of("--also-leader with --to-leader would measure the same twice");
    }
    if (tls && (singleNode || slowDisk)) {
      return Optional.of("--tls cannot be combined with --single-node or --slow-disk");
    }
    if (tls && byRedis) {
      return Optional.of("--tls measures HTTP and HTTPS: leave out --redis");
    }
    return workloads.stream()
        .filter(workload -> workload.needsRedis() && !byRedis)
        .findFirst()
        .map(workload -> workload.token() + " needs --redis")
        .or(() ->
            otherBuild
                .filter(file -> Files.isDirectory(file) || !Files.isExecutable(file))
                .map(file -> "--other-build: " + file + " is not executable"));
  }

  /** Whether all its clusters have several nodes, and can be started at a {@link Distance}. */
  boolean canBeDistant() {
    return !singleNode && !tls;
  }

  /** Whether Raftwood is compared with itself. */
  boolean isBesideItself() {
    return otherBuild.isPresent() || tls || alsoLeader;
  }

  /** Whether empty handlers of plain HTTP explain anything. */
  boolean hasFloors() {
    return !byRedis && otherBuild.isEmpty() && !tls;
  }

  /** Adds each to {@code peers} as soon as it runs, so that it is ended if a later one fails. */
  void start(
      Path directory,
      Map<String, String> environment,
      Distance distance,
      TlsServers tlsServers,
      List<Peer> peers)
      throws IOException, InterruptedException {
    RaftwoodPeer.Setup setup =
        new RaftwoodPeer.Setup(directory, singleNode ? 1 : NODES, environment, distance);
    Peer own = RaftwoodPeer.startThisBuild(setup, byRedis);
    peers.add(own);
    if (alsoLeader) {
      peers.add(new LeaderPeer(own));
    }
    if (otherBuild.isPresent()) {
      peers.add(RaftwoodPeer.startOtherBuild(otherBuild.get(), setup, byRedis));
    }
    if (tls) {
      peers.addAll(tlsServers.start(directory));
    }
  }
}
