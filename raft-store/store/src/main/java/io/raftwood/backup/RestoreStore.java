package io.raftwood.backup;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.RequestOptions;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * The client interface for restores and imports, on any node. Thread-safe; no method blocks.
 * Futures fail with a {@link io.raftwood.raft.failure.ReplicationException}; every call is safe to
 * repeat, so an unknown outcome is resolved by a retry.
 */
public interface RestoreStore {
  /**
   * Begins, or goes on with, restore {@code id}: in all groups or, when one of them is not empty,
   * in some, where it is ended again. Raises revisions and replicated times to the floor.
   *
   * @param revision below those of all writes from then on
   * @param clockMillis the latest replicated time in the backup
   */
  CompletableFuture<RestoreResult> begin(
      Bytes id, long revision, long clockMillis, RequestOptions options);

  /** Makes the revisions of all later writes higher than {@code revision}, in every group. */
  CompletableFuture<?> raise(long revision, RequestOptions options);

  /**
   * Puts items, each into the group of its slot. With an idempotency key, which a rule that
   * continues keys needs, they may be at most {@value RestoreCommand#ITEMS_MAX}: it stands for one
   * command in each group.
   *
   * @param redisAlone whether only Redis' clients have written them
   * @throws io.raftwood.bytes.MalformedBytesException when something is no item of the family or
   *     the rule is not for it; then nothing is put
   */
  CompletableFuture<RestoreResult> put(
      Bytes id,
      RestoreRule rule,
      int family,
      List<Bytes> items,
      boolean redisAlone,
      RequestOptions options);

  /** Ends restore {@code id} in all groups. */
  CompletableFuture<RestoreResult> end(Bytes id, RequestOptions options);
}
