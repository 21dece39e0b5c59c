package io.raftwood.bench.sweep;

import io.raftwood.bench.load.EndpointConverter;
import io.raftwood.bench.servers.Distance;
import io.raftwood.bench.servers.Peer;
import io.raftwood.bench.servers.RaftwoodPeer;
import io.raftwood.bench.servers.RaftwoodRedisPeer;
import io.raftwood.bench.servers.Software;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** The options that choose the servers of a sweep. */
final class SideOptions {
  private static final int NODES_MAX = 9;
  private static final int DATABASE_MAX = 15;

  @Option(names = "--nodes", description = "nodes of Raftwood; requests go to the leader (1)")
  private int nodes = 1;

  @Option(names = "--database", description = "the database that this build uses (0)")
  private int database;

  @Option(
      names = "--peers",
      split = ",",
      paramLabel = "NAME",
      description = "also start and measure kvrocks, or redis (Valkey or Redis)")
  private Set<Software> peers = new TreeSet<>();

  @Option(
      names = "--other-build",
      paramLabel = "LAUNCHER",
      description = "also measure the 'raftwood' of another checkout or installation")
  private Optional<Path> otherBuild = Optional.empty();

  @Option(
      names = "--hustdb",
      paramLabel = "HOST:PORT",
      converter = EndpointConverter.class,
      description =
          "also measure a hustdb on this machine, by its front end; it is filled with data")
  private InetSocketAddress hustdb;

  @Option(names = "--login", paramLabel = "USER:PASSWORD", description = "hustdb's login")
  private Optional<String> login = Optional.empty();

  @Option(
      names = "--pids",
      split = ",",
      paramLabel = "PID",
      description = "hustdb's processes: the front end's workers and the storage nodes")
  private List<Long> pids = new ArrayList<>();

  /** Why this cannot be measured; empty if it can. */
  Optional<String> objection() {
    if (nodes < 1 || nodes > NODES_MAX || database < 0 || database > DATABASE_MAX) {
      return Optional.of("--nodes: 1..9; --database: 0..15");
    }
    if (!Set.of(Software.kvrocks, Software.redis).containsAll(peers)) {
      return Optional.of("--peers: kvrocks or redis");
    }
    if (hustdb == null ? !pids.isEmpty() || login.isPresent() : pids.isEmpty()) {
      return Optional.of("give both --hustdb and --pids");
    }
    return peers.stream()
        .filter(peer -> peer.installed().isEmpty())
        .findFirst()
        .map(Software::absence)
        .or(() ->
            otherBuild
                .filter(file -> Files.isDirectory(file) || !Files.isExecutable(file))
                .map(file -> "--other-build: " + file + " is not executable"));
  }

  /**
   * Starts the servers, this build first.
   *
   * @param started gets each as soon as it runs, so that it is ended if a later one fails
   */
  List<Side> start(Path directory, List<Peer> started) throws IOException, InterruptedException {
    RaftwoodPeer.Setup setup = new RaftwoodPeer.Setup(directory, nodes, Map.of(), Distance.NONE);
    List<Side> sides = new ArrayList<>();
    started.add(RaftwoodPeer.startThisBuild(setup, true));
    sides.add(side("raftwood", started.getLast(), database));
    if (otherBuild.isPresent()) {
      started.add(RaftwoodPeer.startOtherBuild(otherBuild.get(), setup, true));
      sides.add(side("other-build", started.getLast(), 0));
    }
    for (Software peer : peers) {
      started.addAll(
          peer.start(peer.installed().orElseThrow(), directory, Map.of(), Distance.NONE));
      sides.add(side(started.getLast().name(), started.getLast(), 0));
    }
    if (hustdb != null) {
      sides.add(new Side("hustdb", List.of(new Port(true, () -> hustdb, 0, login)), pids));
    }
    return sides;
  }

  private Side side(String name, Peer peer, int used) {
    List<Port> ports = new ArrayList<>();
    ports.add(Port.ofRedis(() -> peer.leader().getFirst(), used));
    if (peer instanceof RaftwoodRedisPeer both) {
      ports.add(Port.ofHttp(() -> both.nodes().leader().getFirst(), used));
    }
    // Redis always has two replicas, which count only as far as Raftwood has followers.
    return new Side(name, ports, peer.processes().pids().stream().limit(nodes).toList());
  }
}
