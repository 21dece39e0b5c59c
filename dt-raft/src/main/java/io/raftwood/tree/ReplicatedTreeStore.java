package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.raft.Family;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.concurrent.CompletableFuture;

/** The {@link TreeStore} that encodes requests and routes them to groups by slot. */
public final class ReplicatedTreeStore implements TreeStore {
  private final GroupClient client;

  public ReplicatedTreeStore(GroupClient client) {
    this.client = client;
  }

  @Override
  public CompletableFuture<Replicated<TreeResult>> execute(
      TreeCommand command, RequestOptions options) {
    return client
        .write(command.slot(), Family.TREE.id(), TreeCommandCodec.encode(command), options)
        .thenApply(ReplicatedTreeStore::decode);
  }

  @Override
  public CompletableFuture<Replicated<TreeResult>> query(TreeQuery query, RequestOptions options) {
    return read(query.slot(), query, options);
  }

  @Override
  public CompletableFuture<Replicated<TreeResult.Trees>> list(
      int slot, TreeQuery.ListTrees query, RequestOptions options) {
    return read(slot, query, options).thenApply(ReplicatedTreeStore::trees);
  }

  private CompletableFuture<Replicated<TreeResult>> read(
      int slot, TreeQuery query, RequestOptions options) {
    return client
        .read(slot, new Query(Family.TREE.id(), TreeQueryCodec.encode(query)), options)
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
