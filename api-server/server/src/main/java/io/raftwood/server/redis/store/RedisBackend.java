package io.raftwood.server.redis.store;

import io.raftwood.raft.Bundle;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.blocking.Blocking;
import io.raftwood.redis.eviction.LimitGate;
import io.raftwood.redis.store.CrossingCounter;
import io.raftwood.redis.store.GroupStore;
import io.raftwood.redis.store.LeaseReads;
import io.raftwood.redis.store.MissingKeys;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * What a Redis endpoint serves its data commands with.
 *
 * @param bundles creates the bundles that batch consecutive requests
 * @param blocking where blocking calls wait; without it they reply at once, as in a transaction
 */
public record RedisBackend(
    GroupStore groups,
    LeaseReads leases,
    Supplier<Bundle> bundles,
    Optional<Blocking> blocking,
    CrossingCounter crossings,
    MissingKeys missing,
    LimitGate limits,
    BooleanSupplier json) {
  /** See {@link Blocking#pushing}. */
  public <T> CompletableFuture<T> pushing(
      List<RedisCommand> commands, Supplier<CompletableFuture<T>> send) {
    return blocking.isPresent() ? blocking.get().pushing(commands, send) : send.get();
  }
}
