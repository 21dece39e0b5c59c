package io.raftwood.cache;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.CrowdedWrites;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.failure.OverloadedException;
import java.util.concurrent.CompletableFuture;

/** The {@link CacheStore} that encodes requests and routes them by cache slot. */
public final class ReplicatedCacheStore implements CacheStore {
  private final GroupClient client;

  public ReplicatedCacheStore(GroupClient client) {
    this.client = client;
  }

  @Override
  public CompletableFuture<Replicated<CacheResult>> execute(
      CacheCommand command, RequestOptions options) {
    int slot = command.slot();
    Bytes payload = CacheCommandCodec.encode(command);
    return CrowdedWrites.resend(
            options,
            CacheResultCodec.CROWDED,
            () -> client.write(slot, Family.CACHE.id(), payload, options))
        .thenApply(ReplicatedCacheStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<CacheResult>> query(
      CacheQuery query, RequestOptions options) {
    return client
        .read(query.slot(), new Query(Family.CACHE.id(), CacheQueryCodec.encode(query)), options)
        .thenApply(ReplicatedCacheStore::decode);
  }

  private static Replicated<CacheResult> decode(Replicated<Bytes> reply) {
    if (reply.value().equals(CacheResultCodec.CROWDED)) {
      throw new OverloadedException("the commands before it have read too many long values");
    }
    return new Replicated<>(
        CacheResultCodec.decode(reply.value()), reply.appliedIndex(), reply.stale());
  }
}
