package io.raftwood.server.warmup;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.jraft.JRaftRuntime;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.server.assembly.RedisHost;
import io.raftwood.server.assembly.RedisService;
import io.raftwood.server.client.port.PrivatePort;
import io.raftwood.server.client.port.SharedContext;
import io.raftwood.server.config.RedisConfig;
import io.raftwood.server.redis.RedisSettings;
import io.raftwood.server.redis.session.NodeView;
import io.raftwood.server.route.ReportedHosts;
import io.raftwood.watch.EventFeed;
import io.raftwood.watch.NodeChanges;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * A Redis service for each node of a {@link ScratchGroup}, with clients, scripts and metrics of its
 * own. One thread starts and closes it.
 */
final class ScratchRedis implements AutoCloseable {
  private static final RedisSettings NO_PORTS = RedisSettings.withoutPorts("localhost", "");
  private static final Duration LAST_SETTLEMENT = Duration.ofSeconds(1);

  private final ScratchGroup group;
  private final JRaftRuntime runtime;
  private final Map<NodeAddress, Blocking> blocking = new ConcurrentHashMap<>();
  private Optional<NodeChanges> changes = Optional.empty();

  /** Starts nothing yet. */
  ScratchRedis(ScratchGroup group, JRaftRuntime runtime) {
    this.group = group;
    this.runtime = runtime;
  }

  /** Starts the services on the threads of {@code shared}, once the group runs. */
  List<PrivatePort> start(RedisConfig config, SharedContext shared) {
    changes =
        Optional.of(
            NodeChanges.ofEvents(
                new ReportedHosts(ScratchGroup.LEADER, group.cluster, group.board, name -> true),
                group.cluster::map,
                name -> group.replicaOn(ScratchGroup.LEADER).map(JRaftGroup::events),
                runtime.transport(),
                group.eventBudget));
    NodeView view = new NodeView(() -> true, () -> false, Set::of, group.machines.expired());
    List<PrivatePort> ports = new ArrayList<>();
    for (NodeRecord node : group.cluster.nodes()) {
      RedisService service =
          new RedisService(
              config,
              NO_PORTS,
              shared.isolated(),
              host(node.name()),
              view,
              new PrometheusRegistry());
      blocking.put(node.raft(), service.blocking());
      ports.add(service.endpoint().privatePort());
    }
    return ports;
  }

  private RedisHost host(String node) {
    return new RedisHost(
        node,
        () -> 1,
        group.cluster,
        group.board,
        name -> group.replicaOn(node),
        group.router(node),
        // Over the Raft port, these messages would reach the waits of real clients.
        (address, kind, request, timeout) -> blocking.get(address).serve(request),
        EventFeed.of(changes.orElseThrow()),
        runtime.ticker(),
        () -> false);
  }

  /** Ends the threads, once the clients have left. Blocks. */
  @Override
  public void close() {
    blocking.values().forEach(service -> service.close(LAST_SETTLEMENT));
    changes.ifPresent(NodeChanges::close);
  }
}
