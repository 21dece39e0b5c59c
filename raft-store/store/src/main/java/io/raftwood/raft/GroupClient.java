package io.raftwood.raft;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.failure.ReplicationException;
import io.raftwood.slot.RoutingKey;
import java.util.concurrent.CompletableFuture;

/**
 * A client that sends encoded commands and queries to the group that owns a slot (see {@code
 * routing}). Thread-safe; no method blocks. Futures fail with a {@link ReplicationException} only.
 */
public interface GroupClient {
  /** Executes an encoded command of {@code family} in the group that owns {@code key}. */
  CompletableFuture<Replicated<Bytes>> write(
      RoutingKey key, int family, Bytes command, RequestOptions options);

  /** Writes to the group that owns {@code slot}, whatever the slot rule. */
  default CompletableFuture<Replicated<Bytes>> write(
      int slot, int family, Bytes command, RequestOptions options) {
    return write(rule -> slot, family, command, options);
  }

  /** Evaluates a query in the group that owns {@code key}. */
  CompletableFuture<Replicated<Bytes>> read(RoutingKey key, Query query, RequestOptions options);

  /** Reads from the group that owns {@code slot}, whatever the slot rule. */
  default CompletableFuture<Replicated<Bytes>> read(int slot, Query query, RequestOptions options) {
    return read(rule -> slot, query, options);
  }
}
