package io.raftwood.server;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.admin.HealthCheck;
import io.raftwood.admin.NodeHealth;
import io.raftwood.membership.report.StatusBoard;
import io.raftwood.pubsub.PubSub;
import io.raftwood.raft.Bundle;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.server.http.HttpEndpoint;
import io.raftwood.server.redis.NodeView;
import io.raftwood.server.redis.RedisEndpoint;
import io.raftwood.server.redis.RedisSettings;
import io.raftwood.server.replica.GroupMachines;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's Redis commands: over HTTP, and on the ports that the configuration has for them. */
final class NodeRedis {
  private static final Logger LOG = LoggerFactory.getLogger(NodeRedis.class);

  private static final Duration LAST_SETTLEMENT = Duration.ofSeconds(3);

  private final RedisEndpoint endpoint;
  private final Optional<Blocking> blocking;

  /** Puts together what {@code settings} ask for; {@code http} has its threads. */
  NodeRedis(
      RedisSettings settings,
      HttpEndpoint http,
      RedisStore store,
      PubSub pubSub,
      Supplier<Bundle> bundles,
      NodeView view,
      PrometheusRegistry registry) {
    endpoint = new RedisEndpoint(settings, http.shared(), store, pubSub, bundles, view, registry);
    blocking = store.blocking();
  }

  /** What the ports have to know of the node. */
  static NodeView view(
      NodeAdmin admin, StatusBoard board, GroupMachines machines, NodeLevels levels) {
    return new NodeView(
        () -> HealthCheck.passWithoutCache(admin.readiness()),
        () ->
            board.vitals().stream()
                .filter(NodeHealth::up)
                .map(NodeHealth::node)
                .collect(Collectors.toSet()),
        machines.expiredKeys()::sum,
        levels::likelyLevel);
  }

  /** Opens the ports, once HTTP has started. */
  void start() throws IOException {
    endpoint.start();
    endpoint.port().ifPresent(port -> LOG.info("port {} for Redis clients is open", port));
    endpoint
        .encryptedPort()
        .ifPresent(port -> LOG.info("port {} for Redis clients over TLS is open", port));
  }

  /** Closes them, before HTTP stops. Blocks. */
  void stop(Duration grace) throws InterruptedException {
    endpoint.stop(grace);
    blocking.ifPresent(calls -> calls.close(LAST_SETTLEMENT));
  }
}
