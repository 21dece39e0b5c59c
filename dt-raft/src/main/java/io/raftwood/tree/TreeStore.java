package io.raftwood.tree;

import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.concurrent.CompletableFuture;

/**
 * The client interface to the replicated trees, on any node: requests are routed to the group that
 * owns the tree's slot and forwarded to its leader. Thread-safe; no method blocks.
 *
 * <p>Futures complete on the options' executor, and fail with a {@link
 * io.raftwood.raft.failure.ReplicationException} only. What breaks {@link
 * io.raftwood.tree.model.TreeLimits} is refused with an {@link IllegalArgumentException} at once:
 * the HTTP layer checks it first.
 */
public interface TreeStore {
  /**
   * Executes a command; completes once it is committed on a majority and applied.
   *
   * @throws IllegalArgumentException for {@link TreeCommand.Purge}, which is not routed
   */
  CompletableFuture<Replicated<TreeResult>> execute(TreeCommand command, RequestOptions options);

  /**
   * Evaluates a query about one tree or node with the consistency that the options ask for.
   *
   * @throws IllegalArgumentException for {@link TreeQuery.ListTrees}, see {@link #list}
   */
  CompletableFuture<Replicated<TreeResult>> query(TreeQuery query, RequestOptions options);

  /**
   * Lists the trees of the group that owns {@code slot}. To list the whole cluster, call this with
   * each group's first slot and combine the results with {@link TreeResult.Trees#merge}.
   */
  CompletableFuture<Replicated<TreeResult.Trees>> list(
      int slot, TreeQuery.ListTrees query, RequestOptions options);
}
