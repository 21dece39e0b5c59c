package io.raftwood.server.redis.sentinel;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.command.PlacementCommand;
import io.raftwood.peer.PeerService;
import io.raftwood.server.redis.sentinel.Hello.Choice;
import io.raftwood.server.redis.sentinel.Hello.Ports;
import io.raftwood.server.redis.sentinel.Hello.State;
import io.raftwood.server.redis.sentinel.Topology.Instance;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.function.ToIntFunction;
import java.util.function.ToLongFunction;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The nodes' agreement on the master that their Sentinel and cluster ports name. One node decides,
 * and its choice spreads with the {@link Hello}s. Nothing is stored: every node serves every
 * command, so a wrong choice only costs forwarded requests. Thread-safe; no method blocks.
 */
public final class MasterElection implements PeerService {
  private static final Logger LOG = LoggerFactory.getLogger(MasterElection.class);

  /** More than the four kinds of ports that can name a node. */
  private static final int READY_WEIGHT = 5;

  private final String self;
  private final long silenceNanos;
  private final LongSupplier nanoClock;
  private final Map<String, Heard> heard = new TreeMap<>();
  private Choice choice = Choice.NONE;
  private List<String> voters = List.of();
  private ToIntFunction<String> zoneRank = node -> 0;

  /** Since when this node has heard a majority without a break. */
  private OptionalLong majoritySince = OptionalLong.empty();

  private long tickNanos;

  private record Heard(Hello hello, long nanos) {}

  /**
   * The cluster as this node sees it.
   *
   * @param voters a Sentinel that hears no majority of these may have missed a choice
   * @param decides whether this node chooses the master; at most one should
   * @param groupsLed how many data groups a node leads
   * @param zoneRank 0 for a node in the zone that is preferred most
   */
  public record Cluster(
      Set<String> members,
      List<String> voters,
      boolean decides,
      ToLongFunction<String> groupsLed,
      ToIntFunction<String> zoneRank) {}

  /** A node that has sent nothing for {@code silence} counts as down. */
  public MasterElection(String self, Duration silence, LongSupplier nanoClock) {
    this.self = self;
    this.silenceNanos = silence.toNanos();
    this.nanoClock = nanoClock;
  }

  /** Takes this node's state, chooses a master if that is due, and returns the hello to send. */
  public synchronized Hello tick(Hello own, Cluster cluster) {
    long now = nanoClock.getAsLong();
    heard.keySet().retainAll(cluster.members());
    heard.put(self, new Heard(own, now));
    voters = cluster.voters();
    zoneRank = cluster.zoneRank();
    if (!hearsMajority() || now - tickNanos > silenceNanos / 2) {
      majoritySince = OptionalLong.empty();
    } else if (majoritySince.isEmpty()) {
      majoritySince = OptionalLong.of(now);
    }
    tickNanos = now;
    if (cluster.decides() && majoritySince.isPresent()) {
      choose(own, cluster, now - majoritySince.getAsLong());
    }
    return own.with(choice);
  }

  /** Replaces the master by a node that is fitter, preferably one that leads. */
  private void choose(Hello own, Cluster cluster, long listenedNanos) {
    Heard master = heard.get(choice.master());
    // A node that was itself paused, cut off or down first gives the master time to be heard. The
    // first leader of a cluster gives itself time to get ready.
    boolean doubtful =
        choice.equals(Choice.NONE)
            ? own.state() != State.READY
            : master == null || isSilent(master);
    if (doubtful && listenedNanos <= silenceNanos / 2) {
      return;
    }
    int least = master == null ? 0 : fitness(master);
    heard.values().stream()
        .filter(one -> fitness(one) > least)
        .max(
            Comparator.comparingInt(this::fitness)
                .thenComparingLong(one -> cluster.groupsLed().applyAsLong(one.hello().node()))
                .thenComparing(one -> one.hello().node().equals(self)))
        .ifPresent(one -> adopt(new Choice(choice.epoch() + 1, one.hello().node())));
  }

  /**
   * 0 for a node that cannot be the master; more if it is ready, and with each kind of port that
   * can name it. Its zone decides among equals.
   */
  private int fitness(Heard one) {
    Hello hello = one.hello();
    if (isSilent(one) || !hello.isAvailable() || !hello.has(own -> own.redis() + own.cluster())) {
      return 0;
    }
    int named =
        namedBy(hello, Ports::sentinel, Ports::redis)
            + namedBy(hello, Ports::cluster, Ports::cluster);
    int ability = 1 + (hello.state() == State.READY ? READY_WEIGHT : 0) + named;
    return ability * (PlacementCommand.PreferZones.ZONES_MAX + 1)
        - zoneRank.applyAsInt(hello.node());
  }

  /** How many of the plain and the TLS ports that clients {@code ask} find what they name. */
  private int namedBy(Hello hello, ToIntFunction<Ports> ask, ToIntFunction<Ports> named) {
    int count = 0;
    for (boolean tls : List.of(false, true)) {
      boolean asked =
          heard.values().stream().anyMatch(one -> ask.applyAsInt(one.hello().ports(tls)) > 0);
      count += asked && named.applyAsInt(hello.ports(tls)) > 0 ? 1 : 0;
    }
    return count;
  }

  private void adopt(Choice other) {
    if (other.compareTo(choice) > 0) {
      if (!other.master().equals(choice.master()) && isAskedFor()) {
        LOG.info("Sentinel: node '{}' is the master (epoch {})", other.master(), other.epoch());
      }
      choice = other;
    }
  }

  /** Whether any node has a port that names the master. */
  private boolean isAskedFor() {
    return heard.values().stream()
        .anyMatch(one -> one.hello().has(ports -> ports.sentinel() + ports.cluster()));
  }

  private boolean hearsMajority() {
    return 2 * voters.stream().map(heard::get).filter(one -> one != null && !isSilent(one)).count()
        > voters.size();
  }

  private boolean isSilent(Heard one) {
    return !one.hello().node().equals(self) && nanoClock.getAsLong() - one.nanos() > silenceNanos;
  }

  @Override
  public CompletableFuture<Bytes> serve(Bytes request) {
    return serve(Optional.empty(), request);
  }

  @Override
  public CompletableFuture<Bytes> serve(Optional<String> sender, Bytes request) {
    Hello hello = Hello.LAYOUT.decode(request);
    return PeerService.refusal(sender, hello.node()).orElseGet(() -> hear(hello));
  }

  private synchronized CompletableFuture<Bytes> hear(Hello hello) {
    heard.put(hello.node(), new Heard(hello, nanoClock.getAsLong()));
    adopt(hello.choice());
    return CompletableFuture.completedFuture(Bytes.EMPTY);
  }

  /** Takes a report that {@code node} sent {@code age} ago for a repetition of its last hello. */
  public synchronized void reported(String node, Duration age) {
    long nanos = nanoClock.getAsLong() - age.toNanos();
    heard.computeIfPresent(
        node, (name, last) -> nanos - last.nanos() > 0 ? new Heard(last.hello(), nanos) : last);
  }

  /** The last hello of {@code node}. */
  public synchronized Optional<Hello> helloOf(String node) {
    return Optional.ofNullable(heard.get(node)).map(Heard::hello);
  }

  @Override
  public boolean isQuick(Bytes head) {
    return true;
  }

  /** Whether the last that {@code node} has said is that it shuts down. */
  public synchronized boolean isStopping(String node) {
    return heard.containsKey(node) && heard.get(node).hello().state() == State.STOPPING;
  }

  public synchronized boolean isMaster() {
    return choice.master().equals(self);
  }

  /** Whether some ports name this node, and another one could take its place. */
  public synchronized boolean awaitsSuccessor() {
    return isMaster() && isAskedFor() && heard.values().stream().anyMatch(one -> fitness(one) > 0);
  }

  /**
   * What the plain or the {@code encrypted} Sentinel port says; empty if this node does not know
   * the master.
   *
   * @param reached the host at which the client has reached this node
   */
  public synchronized Optional<Topology> topology(boolean encrypted, String reached) {
    return topologyOf(encrypted, reached, Ports::redis);
  }

  /** As {@link #topology}, with the cluster ports of the master and the replicas. */
  public synchronized Optional<Topology> shard(boolean encrypted, String reached) {
    return topologyOf(encrypted, reached, Ports::cluster);
  }

  private Optional<Topology> topologyOf(
      boolean encrypted, String reached, ToIntFunction<Ports> data) {
    Heard master = heard.get(choice.master());
    int port = master == null ? 0 : data.applyAsInt(master.hello().ports(encrypted));
    if (port == 0 || !hearsMajority()) {
      return Optional.empty();
    }
    Instance named = instance("master", master, port, reached);
    List<Instance> replicas = new ArrayList<>();
    List<Instance> sentinels = new ArrayList<>();
    for (Heard one : heard.values()) {
      Ports ports = one.hello().ports(encrypted);
      replicas.add(instance("slave", one, data.applyAsInt(ports), reached));
      sentinels.add(instance("sentinel", one, ports.sentinel(), reached));
    }
    return Optional.of(
        new Topology(
            self,
            choice.epoch(),
            voters.size() / 2 + 1,
            named,
            others(replicas, named.node()),
            others(sentinels, self)));
  }

  /** A master that is stopping serves until it has a successor, so clients may still come. */
  private Instance instance(String type, Heard one, int port, String reached) {
    Hello hello = one.hello();
    boolean up = hello.isAvailable() || type.equals("master") && hello.state() == State.STOPPING;
    String host = hello.host().isEmpty() ? reached : hello.host();
    return new Instance(type, hello.node(), host, port, !up || isSilent(one));
  }

  /** Nodes behind one load balancer have one address, which is listed once. */
  private static List<Instance> others(List<Instance> all, String node) {
    Set<String> listed = new HashSet<>();
    all.stream().filter(one -> one.node().equals(node)).forEach(one -> listed.add(one.address()));
    return all.stream()
        .sorted(Comparator.comparing(Instance::down))
        .filter(one -> one.port() > 0 && listed.add(one.address()))
        .toList();
  }
}
