package io.raftwood.cache;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.concurrent.CompletableFuture;

/**
 * The client interface to the replicated cache, on any node. Thread-safe; no method blocks.
 *
 * <p>Futures complete on the options' executor, and fail with a {@link
 * io.raftwood.raft.failure.ReplicationException} only.
 */
public interface CacheStore {
  /** Executes a command; completes once it is in the memory of a majority and applied. */
  CompletableFuture<Replicated<CacheResult>> execute(CacheCommand command, RequestOptions options);

  /** Evaluates a query with the consistency that the options ask for. */
  CompletableFuture<Replicated<CacheResult>> query(CacheQuery query, RequestOptions options);

  /** The entries of {@code database}, 0 to 15. All databases share the cache's budget. */
  CacheStore in(int database);
}
