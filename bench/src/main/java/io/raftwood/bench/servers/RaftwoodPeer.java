package io.raftwood.bench.servers;

import io.raftwood.bench.load.ServerProcesses;
import io.raftwood.bench.wire.Dialect;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Nodes of this program, by {@code raftwood dev}. */
public final class RaftwoodPeer implements Peer {
  private static final String MAIN_CLASS = "io.raftwood.cli.RaftwoodMain";

  private final String name;
  private final List<String> program;
  private final Path data;
  private final Map<String, String> environment;
  private final EndWithProgram end;
  private final List<InetSocketAddress> endpoints;

  /**
   * Where and how a cluster runs.
   *
   * @param environment variables that its nodes get beside those of this process
   * @param distance between its nodes
   */
  public record Setup(
      Path directory, int nodes, Map<String, String> environment, Distance distance) {}

  private RaftwoodPeer(String name, List<String> program, Setup setup) throws IOException {
    this.name = name;
    this.program = program;
    this.data = setup.directory().resolve(name);
    this.endpoints = FreePorts.endpoints(FreePorts.consecutive(3 * setup.nodes()), setup.nodes());
    this.environment = new HashMap<>(setup.environment());
    environment.putAll(setup.distance().environment(firstPort(1), setup.nodes()));
    // The launcher of another build would have that made during the measurement.
    environment.put("RAFTWOOD_CLASS_DATA", "manual");
    this.end = EndWithProgram.processes(() -> processes().pids());
  }

  /**
   * Starts a fresh cluster in {@code directory} and waits until it is ready.
   *
   * @param groups of data
   */
  public static RaftwoodPeer start(Path directory, int nodes, int groups)
      throws IOException, InterruptedException {
    return start(new Setup(directory, nodes, Map.of(), Distance.NONE), groups);
  }

  private static RaftwoodPeer start(Setup setup, int groups)
      throws IOException, InterruptedException {
    return new RaftwoodPeer("raftwood", thisProgram(), setup)
        .startNodes("--groups=" + groups, "--redis-port=0");
  }

  /** Starts nodes, which are asked over HTTP or else {@code byRedis}. */
  public static Peer startThisBuild(Setup setup, boolean byRedis)
      throws IOException, InterruptedException {
    return byRedis
        ? new RaftwoodPeer("raftwood-redis", thisProgram(), setup).startForRedis()
        : start(setup, 1);
  }

  /** The same by the launcher of another build; for HTTP, with options that every build knows. */
  public static Peer startOtherBuild(Path launcher, Setup setup, boolean byRedis)
      throws IOException, InterruptedException {
    List<String> program = List.of(launcher.toAbsolutePath().toString());
    RaftwoodPeer nodes = new RaftwoodPeer("other-build", program, setup);
    return byRedis ? nodes.startForRedis() : nodes.startNodes();
  }

  private Peer startForRedis() throws IOException, InterruptedException {
    int port = firstPort(2);
    return new RaftwoodRedisPeer(
        startNodes("--redis-port=" + port), FreePorts.endpoints(port, endpoints.size()));
  }

  /** The ports lie in a row: those for HTTP are block 0, for Raft 1, for Redis 2. */
  private int firstPort(int block) {
    return endpoints.get(0).getPort() + block * endpoints.size();
  }

  private RaftwoodPeer startNodes(String... options) throws IOException, InterruptedException {
    List<String> arguments = new ArrayList<>(List.of("--detach", "--nodes=" + endpoints.size()));
    arguments.addAll(List.of("--http-port=" + firstPort(0), "--raft-port=" + firstPort(1)));
    arguments.addAll(List.of(options));
    dev(arguments);
    return this;
  }

  /** As the launcher started it: with its flags, and class data if there are any. */
  private static List<String> thisProgram() {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), MAIN_CLASS));
    return command;
  }

  private void dev(List<String> arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(program);
    command.add("dev");
    command.addAll(arguments);
    command.addAll(List.of("--data", data.toString()));
    ServerGroup.run("raftwood dev", environment, command);
  }

  /** Stops a node gracefully; nodes count from 1. */
  public void stopNode(int node) throws IOException, InterruptedException {
    dev(List.of("stop", Integer.toString(node)));
  }

  /** Starts it again, and waits until it is ready. */
  public void startNode(int node) throws IOException, InterruptedException {
    dev(List.of("start", Integer.toString(node)));
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String durability() {
    return endpoints.size() == 1
        ? "1 node, acknowledged when it has synced its log"
        : endpoints.size() + " nodes, acknowledged when a majority has synced its log";
  }

  @Override
  public List<InetSocketAddress> endpoints() {
    return endpoints;
  }

  @Override
  public ServerProcesses processes() {
    return ServerProcesses.of(data);
  }

  @Override
  public Dialect dialect() {
    return Dialect.HUSTDB;
  }

  @Override
  public boolean compilesItself() {
    return true;
  }

  @Override
  public boolean offers(ComparedWorkload workload) {
    return ComparedWorkload.OF_HTTP.contains(workload);
  }

  @Override
  public Optional<String> consistency(ComparedWorkload workload) {
    return workload.raftwoodConsistency();
  }

  @Override
  public void close() throws IOException {
    end.close();
    try {
      dev(List.of("stop"));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
