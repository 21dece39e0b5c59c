package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.timeline.Timeline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * Where and how workloads reach the cluster.
 *
 * @param nodes the nodes' HTTP sockets
 * @param redis their sockets for clients of Redis, if these are open
 * @param timeout of one request
 * @param timeline every request is noted there
 * @param seed of all choices
 */
public record Endpoints(
    List<InetSocketAddress> nodes,
    List<InetSocketAddress> redis,
    Duration timeout,
    Timeline timeline,
    long seed) {
  public Endpoints {
    nodes = List.copyOf(nodes);
    redis = List.copyOf(redis);
  }

  /** Without sockets for clients of Redis. */
  public Endpoints(List<InetSocketAddress> nodes, Duration timeout, Timeline timeline, long seed) {
    this(nodes, List.of(), timeout, timeline, seed);
  }

  /** A client's connections. */
  WorkloadClient session(String workload, int client) {
    return new WorkloadClient(this, workload, choices(workload, client));
  }

  /** The same for a client of Redis. */
  RedisSession redisSession(String workload, int client) {
    return new RedisSession(this, workload, choices(workload, client));
  }

  private Random choices(String workload, int client) {
    long own = new SplittableRandom(seed + 31L * workload.hashCode() + client).nextLong();
    return new Random(own);
  }
}
