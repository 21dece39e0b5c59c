package io.raftwood.server;

import io.prometheus.metrics.core.metrics.CounterWithCallback;
import io.prometheus.metrics.core.metrics.GaugeWithCallback;
import io.raftwood.admin.NodeHealth;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.peer.PeerMessageKind;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.pubsub.PubSub;
import io.raftwood.redis.store.LibraryRepair;
import io.raftwood.routing.RequestRouter;
import io.raftwood.server.admin.PasswordSurvey;
import io.raftwood.server.assembly.RedisHost;
import io.raftwood.server.assembly.RedisService;
import io.raftwood.server.client.access.OldPasswords;
import io.raftwood.server.config.ServerConfig;
import io.raftwood.server.export.ClusterRdb;
import io.raftwood.server.gateway.RedisGateway;
import io.raftwood.server.http.HttpEndpoint;
import io.raftwood.server.member.NodeSubscriptions;
import io.raftwood.server.redis.RedisEndpoint;
import io.raftwood.server.redis.cluster.ClusterPort;
import io.raftwood.server.redis.cluster.Voters;
import io.raftwood.server.redis.sentinel.SentinelPort;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.settings.ConfigTranslation;
import io.raftwood.tls.TlsIdentity;
import io.raftwood.watch.EventFeed;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Connects a node's {@link RedisService} to its ports, its HTTP gateway and the other nodes. */
final class NodeRedis {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRedis.class);
  private static final Duration LAST_SETTLEMENT = Duration.ofSeconds(3);

  /** Time for Sentinel's events to reach their subscribers, and for those to reconnect. */
  private static final Duration CLIENTS_MOVE = Duration.ofSeconds(1);

  private final NodeReplication node;
  private final Blocking blocking;
  private final PubSub pubSub;
  private final RedisEndpoint endpoint;
  private final NodeFailover failover;
  private final SentinelPort sentinel;
  private final ClusterPort cluster;
  private final LimitGate limits;
  private final LibraryRepair libraries;

  /** How requests reach the groups, and their events come back. */
  record DataPath(LimitGate limits, RequestRouter router, EventFeed events) {}

  NodeRedis(
      ServerConfig config,
      Optional<TlsIdentity> identity,
      NodeReplication node,
      DataPath data,
      HttpEndpoint http,
      NodeFailover failover) {
    this.limits = data.limits();
    this.failover = failover;
    sentinel = new SentinelPort(failover.election, config.redis().masterName());
    this.node = node;
    RedisService service =
        new RedisService(
            config.redis(),
            ConfigTranslation.redis(config, identity),
            http.shared(),
            host(data.router(), data.events()),
            view(),
            node.registry);
    cluster =
        new ClusterPort(
            failover.election,
            config.node().name(),
            name -> node.cluster.node(name).map(NodeRecord::zone).filter(zone -> !zone.isEmpty()),
            new Voters(service.groups(), this::voters, this::syncedIndex));
    blocking = service.blocking();
    pubSub = service.pubSub();
    endpoint = service.endpoint();
    node.runtime.serve(PeerMessageKind.WAITS, blocking);
    registerMetrics();
    survey(http.shared().access().check().oldPasswords());
    libraries = service.libraryRepair(node.longQueries);
    endpoint.serveSync(
        new ClusterRdb(
            node.runtime.transport(),
            node.cluster::map,
            config.node().name(),
            name -> node.board.report(name, StatusBoard.FRESH).isPresent(),
            config.node().dataDir(),
            node.disks.space()::spareBytes));
    http.serveRedis(new RedisGateway(endpoint));
  }

  /** About every 500 ms; does not block. */
  void tick() {
    endpoint.clients().reviewUsers();
    libraries.tick();
    node.subscriptions.closeIfCutOff(pubSub);
    endpoint.context().metrics().statistics().sample(System.nanoTime());
  }

  private void survey(OldPasswords passwords) {
    PasswordSurvey survey =
        new PasswordSurvey(
            node.subscriptions.self(),
            node.cluster::nodes,
            node.runtime.transport(),
            salts -> passwords.useHere(salts, endpoint.clients().logins()));
    node.runtime.serve(PeerMessageKind.PASSWORD_USE, survey);
    passwords.surveyBy(survey);
  }

  private RedisHost host(RequestRouter router, EventFeed events) {
    return new RedisHost(
        node.subscriptions.self(),
        () -> NodeSubscriptions.life(node.data),
        node.cluster,
        node.board,
        node.replicas::replica,
        router,
        node.runtime.transport(),
        events,
        node.runtime.ticker(),
        () -> !node.membership.meta().users().confirmed());
  }

  private NodeView view() {
    return new NodeView(
        failover.ready,
        failover.contact::isCutOff,
        () ->
            node.board.vitals().stream()
                .filter(NodeHealth::up)
                .map(NodeHealth::node)
                .filter(name -> !failover.election.isStopping(name))
                .collect(Collectors.toSet()),
        node.replicas.machines().expired(),
        limits);
  }

  /** By the leader's report: the cluster map also names replicas that are still being copied. */
  private List<String> voters(String group) {
    List<PeerId> voters =
        node.board
            .leader(group, StatusBoard.FRESH)
            .flatMap(report -> report.replica(group))
            .map(ReplicaStatus::voters)
            .orElse(List.of());
    return node.cluster.nodes().stream()
        .filter(one -> one.registered() && voters.contains(one.peer()))
        .map(NodeRecord::name)
        .toList();
  }

  private long syncedIndex(String name, String group) {
    return node.board
        .report(name, StatusBoard.FRESH)
        .flatMap(report -> report.replica(group))
        .map(ReplicaStatus::lastLogIndex)
        .orElse(0L);
  }

  private void registerMetrics() {
    GaugeWithCallback.builder()
        .name("raftwood_redis_wait_bytes")
        .help("Memory for the waits of blocked clients in the groups that this node leads.")
        .callback(callback -> callback.call(blocking.waitBytes()))
        .register(node.registry);
    CounterWithCallback.builder()
        .name("raftwood_multi_slot_requests_total")
        .help("Atomic requests with keys in several slots, which a split could separate.")
        .callback(callback -> callback.call(node.cluster.crossings().total()))
        .register(node.registry);
  }

  /** Opens the ports, once HTTP has started. */
  void start() throws IOException {
    endpoint.start(sentinel, cluster);
    for (RedisEndpoint.Kind kind : RedisEndpoint.Kind.values()) {
      endpoint
          .port(kind)
          .ifPresent(port -> LOG.info("port {} for {} is open", port, kind.clients()));
    }
    failover.start(endpoint, pubSub);
  }

  /** Blocks until Sentinel names another node; returns when its clients should have followed. */
  Deadline awaitSuccessor(Deadline last) {
    failover.awaitSuccessor(last);
    boolean moving =
        endpoint.clients().size() > 0
            && view().heard().get().stream()
                .anyMatch(name -> !name.equals(node.subscriptions.self()));
    return Deadline.after(moving ? CLIENTS_MOVE : Duration.ZERO);
  }

  /** Closes the ports, before HTTP stops. Blocks. */
  void stop(Duration grace) throws InterruptedException {
    endpoint.stop(grace);
    blocking.close(LAST_SETTLEMENT);
    failover.close();
  }
}
