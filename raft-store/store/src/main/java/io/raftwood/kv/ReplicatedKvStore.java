package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.CrowdedWrites;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** The {@link KvStore} that encodes requests and routes them by key. */
public final class ReplicatedKvStore implements KvStore {
  private final GroupClient client;

  public ReplicatedKvStore(GroupClient client) {
    this.client = client;
  }

  @Override
  public CompletableFuture<Replicated<KvResult>> execute(
      KvCommand command, RequestOptions options) {
    Bytes encoded = KvCommandCodec.encode(command);
    Supplier<CompletableFuture<Replicated<Bytes>>> write =
        () -> client.write(command.routingKey(), Family.KV.id(), encoded, options);
    // Other commands are never crowded, and a large value must not be held for a second attempt.
    return (command instanceof KvCommand.Expire
            ? CrowdedWrites.resend(options, KvResultCodec.CROWDED, write)
            : write.get())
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
