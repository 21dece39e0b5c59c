package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.concurrent.CompletableFuture;

/** The {@link KvStore} that encodes requests and routes them by key. */
public final class ReplicatedKvStore implements KvStore {
  private final GroupClient client;

  public ReplicatedKvStore(GroupClient client) {
    this.client = client;
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> execute(
      KvCommand command, RequestOptions options) {
    return client
        .write(command.routingKey(), Family.KV.id(), KvCommandCodec.encode(command), options)
        .thenApply(ReplicatedKvStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> query(KvQuery query, RequestOptions options) {
    return client
        .read(query.routingKey(), new Query(Family.KV.id(), KvQueryCodec.encode(query)), options)
        .thenApply(ReplicatedKvStore::decode);
  }

  static Replicated<KvResult> decode(Replicated<Bytes> reply) {
    return new Replicated<>(
        KvResultCodec.decode(reply.value()), reply.appliedIndex(), reply.stale());
  }
}
