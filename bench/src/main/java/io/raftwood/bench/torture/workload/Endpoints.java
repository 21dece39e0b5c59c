package io.raftwood.bench.torture.workload;

import io.raftwood.bench.torture.timeline.Timeline;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/**
 * The cluster's addresses and the settings of workloads' clients.
 *
 * @param nodes the nodes' HTTP sockets
 * @param redis their Redis sockets, if these are open
 * @param timeout of one request
 * @param timeline records every request
 * @param seed of all choices
 * @param database of the HTTP clients
 */
public record Endpoints(
    List<InetSocketAddress> nodes,
    List<InetSocketAddress> redis,
    Duration timeout,
    Timeline timeline,
    long seed,
    int database) {
  public Endpoints {
    nodes = List.copyOf(nodes);
    redis = List.copyOf(redis);
  }

  /** Endpoints of database 0. */
  public Endpoints(
      List<InetSocketAddress> nodes,
      List<InetSocketAddress> redis,
      Duration timeout,
      Timeline timeline,
      long seed) {
    this(nodes, redis, timeout, timeline, seed, 0);
  }

  /** Endpoints without Redis sockets. */
  public Endpoints(List<InetSocketAddress> nodes, Duration timeout, Timeline timeline, long seed) {
    this(nodes, List.of(), timeout, timeline, seed);
  }

  /** The endpoints of another database, whose clients make other choices. */
  Endpoints in(int other) {
    return new Endpoints(nodes, redis, timeout, timeline, seed + ((long) other << 32), other);
  }

  /** The request target for {@code target} in this database. */
  String target(String target) {
    return database == 0 ? target : "/db/" + database + target;
  }

  /** An HTTP client's connections. */
  WorkloadClient session(String workload, int client) {
    return new WorkloadClient(this, workload, choices(workload, client));
  }

  /** A Redis client's connections. */
  RedisSession redisSession(String workload, int client) {
    return new RedisSession(this, workload, choices(workload, client));
  }

  /** A client's random generator. */
  Random choices(String workload, int client) {
    long own = new SplittableRandom(seed + 31L * workload.hashCode() + client).nextLong();
    return new Random(own);
  }
}
