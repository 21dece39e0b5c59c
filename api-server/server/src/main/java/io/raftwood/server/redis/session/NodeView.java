package io.raftwood.server.redis.session;

import io.raftwood.kv.ExpiryCounts;
import io.raftwood.redis.RedisVersion;
import io.raftwood.redis.eviction.LimitGate;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * The node's state as Sentinel, {@code INFO} and {@code SELECT} need it. Read on I/O threads, so
 * nothing may block.
 *
 * @param ready whether this node can serve Redis clients, who never use the cache
 * @param cutOff whether it has known no leader of any data group for some election timeouts
 * @param heard the names of the nodes that it hears from, and that are not shutting down
 * @param expired how many expired keys and fields its replicas have purged since it started
 * @param level the cluster's feature level
 */
public record NodeView(
    BooleanSupplier ready,
    BooleanSupplier cutOff,
    Supplier<Set<String>> heard,
    ExpiryCounts expired,
    IntSupplier level,
    LimitGate limits) {
  /** For a node whose databases have no limits. */
  public NodeView(
      BooleanSupplier ready,
      BooleanSupplier cutOff,
      Supplier<Set<String>> heard,
      ExpiryCounts expired,
      IntSupplier level) {
    this(ready, cutOff, heard, expired, level, new LimitGate());
  }

  public String redisVersion() {
    return RedisVersion.at(level.getAsInt()).text();
  }
}
