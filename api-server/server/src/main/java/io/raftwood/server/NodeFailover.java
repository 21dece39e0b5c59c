package io.raftwood.server;

import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.placement.ZoneRule;
import io.raftwood.level.Feature;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.membership.report.WarmingNodes;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskWatch;
import io.raftwood.raft.RaftGroup;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.member.LeaderContact;
import io.raftwood.server.redis.RedisEndpoint;
import io.raftwood.server.redis.sentinel.Hello;
import io.raftwood.server.redis.sentinel.HelloSender;
import io.raftwood.server.redis.sentinel.MasterElection;
import io.raftwood.server.replica.NodeExits;
import io.raftwood.server.replica.NodeTasks;
import io.raftwood.server.settings.ConfigTranslation;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Moves Redis clients off this node when it is cut off or stops, and takes part in the choice of
 * Sentinel's master. Ticks run on the ticker.
 */
final class NodeFailover {
  private static final Logger LOG = LoggerFactory.getLogger(NodeFailover.class);
  private static final long TICK_MILLIS = 250;
  private static final Duration HELLO_TIMEOUT = Duration.ofSeconds(2);

  /** How long a master may fail its readiness checks before it is replaced. */
  private static final Duration UNREADY_MAX = Duration.ofSeconds(10);

  /** The checks cost more than all else in a tick, and failing them matters only much later. */
  private static final Duration RECHECK = Duration.ofSeconds(1);

  private static final Duration SUCCESSOR_AWAITED = Duration.ofSeconds(3);
  private static final String ANY_ADDRESS = "0.0.0.0";

  final LeaderContact contact;
  final MasterElection election;
  final BooleanSupplier ready;
  private final ServerConfig config;
  private final NodeReplication node;

  private final NodeTasks tasks;

  private final HelloSender hellos;

  /** What the settings say of this node, which are too slow to read at each tick. */
  private final Hello configured;

  private Optional<Grace> grace = Optional.empty();
  private Deadline nextCheck = Deadline.after(Duration.ZERO);
  private volatile boolean stopping;

  /** Whether this node leaves the choice of a master to the leader that is about to follow it. */
  private volatile boolean handingOver;

  /** The state that lasts for a while after the node was last ready, or has started. */
  private record Grace(Deadline end, Hello.State state) {}

  NodeFailover(ServerConfig config, NodeReplication node, BooleanSupplier ready, NodeExits exits) {
    this.config = config;
    this.node = node;
    this.ready = ready;
    tasks = new NodeTasks("failover", node.runtime, exits);
    contact = new LeaderContact(config.raft().electionTimeout(), System::nanoTime);
    Duration silence =
        Collections.max(List.of(StatusBoard.FRESH, ConfigTranslation.leaderSilence(config)));
    election = new MasterElection(config.node().name(), silence, System::nanoTime);
    String announced = config.redis().announceHost().orElse("");
    configured = hello(config.node().name(), Hello.State.UNAVAILABLE, announced, config.redis());
    hellos = new HelloSender(node.runtime.transport(), election::helloOf);
    node.runtime.serve(PeerMessageKind.SENTINEL_HELLO, election);
    gauge(
        "raftwood_cut_off",
        "1 while this node has known no leader of any data group for some election timeouts.",
        contact::isCutOff);
    gauge(
        "raftwood_redis_sentinel_master",
        "1 if Sentinel ports name this node as the master.",
        election::isMaster);
  }

  private void gauge(String name, String help, BooleanSupplier value) {
    GaugeWithCallback.builder()
        .name(name)
        .help(help)
        .callback(callback -> callback.call(value.getAsBoolean() ? 1 : 0))
        .register(node.registry);
  }

  void start(RedisEndpoint endpoint, PubSub pubSub) {
    tasks.every(
        TICK_MILLIS,
        () -> {
          watchLeaders(endpoint, pubSub);
          greet();
          repelLeadership();
        });
  }

  private List<GroupRecord> dataGroups() {
    return node.cluster.map().map(ClusterMap::dataGroups).orElse(List.of());
  }

  private void watchLeaders(RedisEndpoint endpoint, PubSub pubSub) {
    boolean before = contact.isCutOff();
    List<String> groups = dataGroups().stream().map(GroupRecord::name).toList();
    boolean stalled = givesWay();
    if (stalled) {
      contact.lose(groups);
    } else {
      contact.tick(groups, this::hasLeader);
    }
    if (!contact.lost().isEmpty()) {
      endpoint.closeBlocked(contact.lost()::contains);
    }
    if (contact.isCutOff()) {
      pubSub.cutOff();
    }
    if (contact.isCutOff() && !before) {
      LOG.warn(
          "cut off: {}",
          stalled ? "the disk has stalled" : "no data group has a leader that this node reaches");
      // Many clients ask for the master again only when their connection closes.
      endpoint.clients().sessions().stream()
          .filter(session -> config.redis().hasSentinel() || session.node().mode().isCluster())
          .forEach(endpoint.clients()::kill);
    } else if (before && !contact.isCutOff()) {
      LOG.info("no longer cut off");
    }
  }

  /** Clients leave a stalled node only if the others can serve some data without it. */
  private boolean givesWay() {
    DiskWatch.Verdict disk = node.runtime.disk().verdict();
    return disk.stalled()
        && dataGroups().stream()
            .map(group -> group.voters().stream().flatMap(name -> node.cluster.node(name).stream()))
            .anyMatch(voters -> disk.hasSounderMajority(voters.map(NodeRecord::peer).toList()));
  }

  /** A learner names a dead leader until there is a new one. */
  private boolean hasLeader(String group) {
    return node.replicas
            .find(group)
            .flatMap(RaftGroup::leader)
            .filter(node.board::mayBeUp)
            .isPresent()
        || node.board.leader(group, StatusBoard.FRESH).isPresent();
  }

  /** The leader of the first data group chooses the master, and so can name itself at once. */
  private void greet() {
    List<NodeRecord> nodes = node.cluster.nodes();
    Optional<GroupRecord> first = node.cluster.groupOfSlot(0);
    if (first.isEmpty()) {
      return;
    }
    Set<String> members = nodes.stream().map(NodeRecord::name).collect(Collectors.toSet());
    members.stream()
        .filter(name -> node.board.report(name, StatusBoard.FRESH).isPresent())
        .forEach(name -> election.reported(name, node.board.silence(name)));
    boolean decides =
        !handingOver && node.replicas.find(first.get().name()).filter(RaftGroup::leads).isPresent();
    Hello hello =
        election.tick(
            own(nodes),
            new MasterElection.Cluster(
                members,
                first.get().voters(),
                decides,
                this::groupsLed,
                new ZoneRule(node.cluster.map().orElseThrow())::leaderRank));
    hellos.send(hello, nodes, Feature.NEWS_BETWEEN_NODES.isEnabledAt(node.levels.level()));
  }

  /** No node prefers one that says it is warming up as a leader. */
  private void repelLeadership() {
    if (stopping) {
      WarmingNodes.tell(
          config.node().name(), node.cluster.nodes(), node.runtime.transport(), HELLO_TIMEOUT);
    }
  }

  private long groupsLed(String name) {
    return dataGroups().stream()
        .map(group -> node.replicas.leaderOf(group.name(), node.board::leaderOf))
        .filter(Optional.of(name)::equals)
        .count();
  }

  private Hello own(List<NodeRecord> nodes) {
    String host = configured.host().isEmpty() ? host(nodes) : configured.host();
    return new Hello(
        configured.node(), state(), host, configured.plain(), configured.tls(), Hello.Choice.NONE);
  }

  static Hello hello(String name, Hello.State state, String host, RedisConfig redis) {
    return new Hello(
        name,
        state,
        host,
        new Hello.Ports(
            redis.announced(RedisConfig.PORT),
            redis.announced(RedisConfig.SENTINEL_PORT),
            redis.announced(RedisConfig.CLUSTER_PORT)),
        new Hello.Ports(
            redis.announced(RedisConfig.TLS_PORT),
            redis.announced(RedisConfig.SENTINEL_TLS_PORT),
            redis.announced(RedisConfig.CLUSTER_TLS_PORT)),
        Hello.Choice.NONE);
  }

  private String host(List<NodeRecord> nodes) {
    return node.cluster
        .node(config.node().name())
        .map(self -> self.http().host())
        .filter(host -> !host.equals(ANY_ADDRESS))
        .orElse(nodes.size() > 1 ? config.raft().host() : "");
  }

  private Hello.State state() {
    if (stopping) {
      return Hello.State.STOPPING;
    }
    boolean isReady = nextCheck.passed() && config.redis().hasDataPort() && ready.getAsBoolean();
    if (isReady) {
      nextCheck = Deadline.after(RECHECK);
    }
    if (isReady || grace.isEmpty()) {
      grace =
          Optional.of(
              new Grace(
                  Deadline.after(UNREADY_MAX),
                  isReady ? Hello.State.READY : Hello.State.UNAVAILABLE));
    }
    // Clients that are sent to a standby would cross the distance with each command.
    if (contact.isCutOff()
        || node.cluster.node(configured.node()).filter(NodeRecord::isStandby).isPresent()) {
      return Hello.State.UNAVAILABLE;
    }
    return grace.get().end().passed() ? Hello.State.DEGRADED : grace.get().state();
  }

  /** Tells the other nodes that this one stops. */
  void beginStop() {
    handingOver = true;
    stopping = true;
    tasks.soon(this::greet);
  }

  /** Blocks until Sentinel names another master, if there can be one. */
  void awaitSuccessor(Deadline last) {
    handingOver = false;
    Deadline.after(SUCCESSOR_AWAITED).await(() -> !election.awaitsSuccessor() || last.passed());
  }

  void close() {
    tasks.close();
  }
}
