package io.raftwood.bench.torture.cluster;

import io.raftwood.bench.torture.disk.Disks;
import io.raftwood.bench.torture.machine.FakeClocks;
import io.raftwood.bench.torture.machine.Preloads;
import io.raftwood.bench.torture.network.Network;
import io.raftwood.bench.torture.timeline.Waits;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A cluster of server processes. Nodes are numbered from 0. Thread-safe. */
public final class TortureCluster implements AutoCloseable {
  /** How long a node may take to get ready on a busy machine. */
  public static final Duration READY_LIMIT = Duration.ofSeconds(90);

  private static final Duration BACKUP_LIMIT = Duration.ofSeconds(40);

  private final ProgramCommand program;
  private final ClusterShape shape;
  private final Path directory;
  private final List<TortureNode> nodes = new ArrayList<>();
  private final List<AdminEndpoints> admin = new ArrayList<>();
  private final Placements placements;
  private final NodeProcesses processes;
  private final NodeCalls calls = new NodeCalls(nodes);
  private final NodeDisks disks;
  private final LargePuts largePuts;
  private final SplitChecks splits = new SplitChecks(this);

  /**
   * A cluster that does not run yet, with its files below {@code directory}.
   *
   * @param preloads inject faults of clocks and calls
   */
  public TortureCluster(
      ProgramCommand command,
      Network network,
      Disks disks,
      Preloads preloads,
      ClusterShape shape,
      Path directory) {
    this.program = command;
    this.shape = shape;
    this.directory = directory;
    for (int i = 0; i < shape.nodes(); i++) {
      String name = "n" + (i + 1);
      nodes.add(
          new TortureNode(name, network.address(i), directory.resolve(name), disks.directory(i)));
      admin.add(new AdminEndpoints(network.address(i)));
    }
    NodeCommands commands = new NodeCommands(command, network, shape.jvmFlags(), nodes);
    this.processes = new NodeProcesses(commands, preloads);
    this.disks = new NodeDisks(disks, processes, calls, nodes);
    this.placements = new Placements(admin, processes::responding);
    this.largePuts = new LargePuts(nodes.stream().map(TortureNode::address).toList(), placements);
  }

  /**
   * Writes all files, starts all nodes and waits until they are ready.
   *
   * @throws IOException with the ends of the logs if they do not get ready
   */
  public void start() throws IOException {
    for (TortureNode node : nodes) {
      node.write(shape, nodes);
      FakeClocks.set(node.clock(), 0);
    }
    if (shape.tls()) {
      Certificates.make(program, nodes, directory);
    }
    for (int i = 0; i < size(); i++) {
      processes.launch(i);
    }
    if (!awaitReady(READY_LIMIT)) {
      throw new IOException("the cluster does not get ready\n" + logs());
    }
    Waits.until(READY_LIMIT, () -> placements.remember(shape.groups() + 1));
  }

  public int size() {
    return nodes.size();
  }

  /** Number of data groups, which splits raise. */
  public int groups() {
    return placements.dataGroups().size();
  }

  public List<String> names() {
    return nodes.stream().map(TortureNode::name).toList();
  }

  public String name(int node) {
    return nodes.get(node).name();
  }

  /** The nodes' HTTP sockets. */
  public List<InetSocketAddress> addresses() {
    return nodes.stream().map(node -> node.address().http()).toList();
  }

  /** Their sockets for Redis clients. */
  public List<InetSocketAddress> redisAddresses() {
    return nodes.stream().map(node -> node.address().redis()).toList();
  }

  public NodeProcesses processes() {
    return processes;
  }

  public NodeDisks disks() {
    return disks;
  }

  public NodeCalls calls() {
    return calls;
  }

  /** Offsets a node's wall clock by {@code seconds}, with effect within about a second. */
  public void setClock(int node, long seconds) throws IOException {
    FakeClocks.set(nodes.get(node).clock(), seconds);
  }

  /**
   * Waits until all nodes are ready; false if they were not within {@code limit}, or as soon as one
   * has exited.
   */
  public boolean awaitReady(Duration limit) {
    return Waits.until(limit, () -> processes.oneEndedByItself() || allReady())
        && !processes.oneEndedByItself();
  }

  private boolean allReady() throws IOException {
    for (AdminEndpoints node : admin) {
      if (!node.ready()) {
        return false;
      }
    }
    return true;
  }

  /** Whether one node says that it is ready. */
  public boolean ready(int node) throws IOException {
    return admin.get(node).ready();
  }

  /** The summary of one node's {@code /health}, if that says that a node may fail. */
  public Optional<String> spare(int node) throws IOException {
    return admin.get(node).spare();
  }

  /**
   * Whether all nodes are ready, all splits finished and all groups have their original voters;
   * requests the latter.
   */
  public boolean whole() throws IOException {
    return awaitReady(Duration.ZERO) && splits.finished() && placements.restored();
  }

  public Placements placements() {
    return placements;
  }

  public SplitChecks splits() {
    return splits;
  }

  /** What a node logs from now on. */
  public NodeLog logFromNow(int node) {
    Path log = nodes.get(node).log();
    return new NodeLog(log, log.toFile().length());
  }

  /** Runs {@code raftwood backup save}, one at a time; the content of its file. */
  public byte[] backup() throws IOException {
    Path file = directory.resolve("last.backup");
    Files.deleteIfExists(file);
    String endpoints =
        nodes.stream().map(node -> node.address().httpText()).collect(Collectors.joining(","));
    List<String> arguments =
        program.arguments(
            List.of("-XX:TieredStopAtLevel=1"),
            List.of("backup", "save", file.toString(), "-e", endpoints));
    NodeProcess save = NodeProcess.start(arguments, directory.resolve("backup.log"), Map.of());
    Waits.until(BACKUP_LIMIT, () -> !save.server().running());
    save.kill();
    // Only a complete backup gets this name.
    return Files.readAllBytes(file);
  }

  /** Gives a Redis database a limit with eviction. */
  public void evictAbove(int database, long bytes) throws IOException {
    admin.get(0).evictAbove(database, bytes);
  }

  public LargePuts largePuts() {
    return largePuts;
  }

  /** What one node says of all replicas. */
  public List<ObservedReplica> replicas(int node) throws IOException {
    return admin.get(node).replicas();
  }

  String metrics(int node) throws IOException {
    return admin.get(node).metrics();
  }

  /** The leader of {@code group}, according to a node that responds. */
  public Optional<Integer> leader(String group) {
    for (int i = 0; i < size(); i++) {
      Optional<Integer> leader = processes.responding(i) ? leader(i, group) : Optional.empty();
      if (leader.isPresent()) {
        return leader;
      }
    }
    return Optional.empty();
  }

  /** Compares all replicas, through one node. */
  public List<GroupHashes> check(int node) throws IOException {
    return admin.get(node).check();
  }

  /** Transfers the leadership of {@code group}, through node {@code asked}. */
  public void transfer(int asked, String group, int leader) throws IOException {
    admin.get(asked).transfer(group, name(leader));
  }

  /** Asks one node to have every replica take a snapshot. */
  public void snapshot(int asked) throws IOException {
    admin.get(asked).snapshot();
  }

  /** The tails of all logs. */
  public String logs() {
    StringBuilder text = new StringBuilder();
    nodes.forEach(node -> text.append(node.logTail()));
    return text.toString();
  }

  /** Kills all nodes; they cannot be started again. May be called more than once. */
  @Override
  public void close() {
    processes.close();
  }

  private Optional<Integer> leader(int asked, String group) {
    try {
      return replicas(asked).stream()
          .filter(replica -> replica.leads() && replica.group().equals(group))
          .max(Comparator.comparingLong(ObservedReplica::term))
          .flatMap(replica -> indexOf(replica.node()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /** The number of the node of this name. */
  public int number(String name) {
    return indexOf(name).orElseThrow();
  }

  private Optional<Integer> indexOf(String name) {
    return IntStream.range(0, size()).filter(i -> name(i).equals(name)).boxed().findFirst();
  }
}
