package io.raftwood.redis.store;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.RetryKeys;
import io.raftwood.slot.RoutingKey;
import java.util.concurrent.CompletableFuture;

/**
 * Gives each write a {@link RetryKey}, so that it is sent again if its leader dies. Job libraries
 * take an error there for final, and drop the job. Plain commands in a bundle get none, since the
 * bundle has one for all of them. Thread-safe.
 */
public record KeyedWrites(GroupClient client, RetryKeys keys) implements GroupClient {
  @Override
  public CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options) {
    boolean plain = family != Family.TRANSACTION.id();
    if (options.idempotencyKey().isPresent() || plain && options.bundle().isPresent()) {
      return client.write(key, family, command, options);
    }
    return keys.lend(retryKey -> {
      options.origins().accept(RetryKey.origin(retryKey));
      return client.write(key, family, command, options.withKey(retryKey));
    });
  }

  @Override
  public CompletableFuture<Replicated<Bytes>> read(
      RoutingKey key, Query query, RequestOptions options) {
    return client.read(key, query, options);
  }
}
