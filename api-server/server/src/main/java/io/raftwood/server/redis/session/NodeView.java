package io.raftwood.server.redis.session;

import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.redis.eviction.LimitGate;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The node's state as Sentinel, {@code INFO} and {@code CONFIG} need it. Read on I/O threads, so
 * nothing may block.
 *
 * @param ready whether this node can serve Redis clients, who never use the cache
 * @param cutOff whether it has known no leader of any data group for some election timeouts
 * @param heard the names of the nodes that it hears from, and that are not shutting down
 * @param expired how many expired keys and fields its replicas have purged since it started
 */
public record NodeView(
    BooleanSupplier ready,
    BooleanSupplier cutOff,
    Supplier<Set<String>> heard,
    ExpiryCounts expired,
    LimitGate limits) {
  /** For a node whose databases have no limits. */
  public NodeView(
      BooleanSupplier ready,
      BooleanSupplier cutOff,
      Supplier<Set<String>> heard,
      ExpiryCounts expired) {
    this(ready, cutOff, heard, expired, new LimitGate());
  }
}
