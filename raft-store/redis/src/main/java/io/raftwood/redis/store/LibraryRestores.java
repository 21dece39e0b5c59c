package io.raftwood.redis.store;

import io.raftwood.backup.RestoreResult;
import io.raftwood.backup.RestoreRule;
import io.raftwood.backup.RestoreStore;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Family;
import io.raftwood.raft.RequestOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Restores and imports, whose libraries go on from the first group to all others. */
public record LibraryRestores(RestoreStore store, LibrarySpread spread) implements RestoreStore {
  @Override
  public CompletableFuture<RestoreResult> begin(
      Bytes id, long revision, long clockMillis, RequestOptions options) {
    return store.begin(id, revision, clockMillis, options);
  }

  @Override
  public CompletableFuture<?> raise(long revision, RequestOptions options) {
    return store.raise(revision, options);
  }

  @Override
  public CompletableFuture<RestoreResult> put(
      Bytes id,
      RestoreRule rule,
      int family,
      List<Bytes> items,
      boolean redisAlone,
      RequestOptions options) {
    if (family != Family.REDIS.id()) {
      return store.put(id, rule, family, items, redisAlone, options);
    }
    if (items.size() != 1) {
      // Its top level runs at apply, where a restore has no work limit.
      throw new MalformedBytesException("not one library");
    }
    return spread.after(store.put(id, rule, family, items, redisAlone, options), options);
  }

  @Override
  public CompletableFuture<RestoreResult> end(Bytes id, RequestOptions options) {
    return store.end(id, options);
  }
}
