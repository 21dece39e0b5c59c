package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.slot.RoutingKey;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.concurrent.CompletableFuture;

/** The {@link TreeStore} that encodes requests and routes them to groups by slot. */
public final class ReplicatedTreeStore implements TreeStore {
  private final GroupClient client;

  private final int database;

  /** The trees of {@code database}. */
  public ReplicatedTreeStore(int database, GroupClient client) {
    this.client = DatabaseGroupClient.of(database, client);
    this.database = database;
  }

  @Override
  public CompletableFuture<Replicated<TreeResult>> execute(
      TreeCommand command, RequestOptions options) {
    return client
        .write(
            routingKey(command.slot(database)),
            Family.TREE.id(),
            TreeCommandCodec.encode(command),
            options)
        .thenApply(ReplicatedTreeStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<TreeResult>> query(TreeQuery query, RequestOptions options) {
    return read(routingKey(query.slot(database)), query, options);
  }

  @Override
  public CompletableFuture<Replicated<TreeResult.Trees>> list(
      int slot, TreeQuery.ListTrees query, RequestOptions options) {
    return read(rule -> slot, query, options).thenApply(ReplicatedTreeStore::trees);
  }

  private static RoutingKey routingKey(int slot) {
    return rule -> rule.placement(slot);
  }

  private CompletableFuture<Replicated<TreeResult>> read(
      RoutingKey key, TreeQuery query, RequestOptions options) {
    return client
        .read(key, new Query(Family.TREE.id(), TreeQueryCodec.encode(query)), options)
        .thenApply(ReplicatedTreeStore::decode);
  }

  private static Replicated<TreeResult> decode(Replicated<Bytes> reply) {
    return new Replicated<>(
        TreeResultCodec.decode(reply.value()), reply.appliedIndex(), reply.stale());
  }

  private static Replicated<TreeResult.Trees> trees(Replicated<TreeResult> reply) {
    if (reply.value() instanceof TreeResult.Trees trees) {
      return new Replicated<>(trees, reply.appliedIndex(), reply.stale());
    }
    throw new MalformedBytesException("a listing was answered with " + reply.value());
  }
}
