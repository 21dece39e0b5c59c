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
  private final int database;

  /** The entries of database 0. */
  public ReplicatedCacheStore(GroupClient client) {
    this(client, 0);
  }

  private ReplicatedCacheStore(GroupClient client, int database) {
    this.client = client;
    this.database = database;
  }

  @Override
  public CacheStore in(int number) {
    return new ReplicatedCacheStore(client, number);
  }

  @Override
  public CompletableFuture<Replicated<CacheResult>> execute(
      CacheCommand command, RequestOptions options) {
    int slot = command.slot();
    Bytes payload = new CachePayload(database, CacheCommandCodec.encode(command)).encode();
    return CrowdedWrites.resend(
            options,
            CacheResultCodec.CROWDED,
            () -> client.write(slot, Family.CACHE.id(), payload, options))
        .thenApply(ReplicatedCacheStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<CacheResult>> query(
      CacheQuery query, RequestOptions options) {
    Bytes payload = new CachePayload(database, CacheQueryCodec.encode(query)).encode();
    return client
        .read(query.slot(), new Query(Family.CACHE.id(), payload), options)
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
