package io.raftwood.watch;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeFilter;
import io.raftwood.change.ChangePosition;
import io.raftwood.raft.Query;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The change feed of all groups on this node. Thread-safe; no method blocks. Only committed changes
 * are shown. Every replica has the same changes at the same positions, so a client can resume on
 * any node.
 */
public interface ChangeFeed {
  /**
   * The id of this cluster; positions of another one are of no use. Empty while it is not known.
   */
  String cluster();

  /** The groups by the newest cluster map, if one is known. Ask again after a wake. */
  Optional<WatchedGroups> map();

  /**
   * The position after all changes of {@code group} so far. Whatever is written after this call
   * comes after it; it may be a little early, so that the newest changes come once more.
   *
   * <p>Complete on return if this node has a replica. Fails with a {@link
   * io.raftwood.raft.failure.ReplicationException} only, when no node that has one replies.
   */
  CompletableFuture<ChangePosition> end(String group);

  /**
   * Evaluates a query on a snapshot of one replica of {@code group} and returns the snapshot's
   * position, so that the state and the later changes fit together. The snapshot may be slightly
   * stale.
   *
   * <p>Runs on the calling thread if this node has a replica, unless it needs a slow disk. Fails as
   * {@link #end}.
   */
  CompletableFuture<Placed> query(String group, Query query);

  /**
   * Whether {@code filter} takes a change of {@code group} from {@code from} on and before {@code
   * until}. Fails as {@link #end}, also while no replica has come so far. True if they are the
   * first changes after a split and are lost: a watcher learns that only once it has passed the
   * split.
   */
  CompletableFuture<Boolean> hasChanged(
      String group, ChangeFilter filter, ChangePosition from, ChangePosition until);

  /**
   * A query's result with its position.
   *
   * @param result as the machine encoded it
   * @param place all changes before it are in the result, none after it
   * @param slotEpoch the group's; the result has only what lay in its slots then
   */
  record Placed(Bytes result, ChangePosition place, int slotEpoch) {}

  /**
   * Registers a watcher. {@code wake} runs when there may be something new for {@code filter}, and
   * when groups have come or gone. It runs once; the next time after a {@link Watcher#read} that
   * has come to the end. It can also run spuriously. It must be short and not block.
   */
  Watcher watch(ChangeFilter filter, Runnable wake);
}
