package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeResult;
import java.util.List;
import java.util.Optional;

/**
 * The incremental purge of dropped trees' rows and dead nodes' properties. Nothing reads these rows
 * any more: their numbers are never used again. Pure functions.
 */
public final class TreePurge {
  /** The node number that stands for a whole tree; no node has it. */
  static final long WHOLE_TREE = 0;

  private TreePurge() {}

  /** Schedules the purge of a dead node's properties, or of a whole tree's rows. */
  static void ask(StorageBatch batch, NodeId id) {
    batch.put(TreeRowKeys.purge(id), RowFormat.start(1).toBytes());
  }

  /** Whether there is something to purge. Costs a seek. */
  public static boolean isDue(StorageView view) {
    try (StorageCursor cursor = view.scan(TreeRowKeys.purges())) {
      return cursor.next();
    }
  }

  /**
   * Removes at most {@code limit} rows, or as many as hold {@link TreeLimits#PURGE_BYTES_MAX}, then
   * stores its progress: otherwise every purge would scan the tombstones again.
   */
  public static TreeResult.Purged run(ApplyContext context, int limit) {
    StorageBatch batch = context.batch();
    int removed = 0;
    try (StorageCursor cursor = batch.scan(TreeRowKeys.purges())) {
      while (cursor.next()) {
        if (removed == limit) {
          return new TreeResult.Purged(removed, true);
        }
        Progress progress = purge(context, cursor.key(), doneTo(cursor.value()), limit - removed);
        removed += progress.removed;
        if (progress.lastRemoved.isPresent()) {
          Bytes last = progress.lastRemoved.get();
          batch.put(cursor.key(), RowFormat.start(1 + last.length()).raw(last).toBytes());
          return new TreeResult.Purged(removed, true);
        }
        batch.delete(cursor.key());
      }
    }
    return new TreeResult.Purged(removed, false);
  }

  /**
   * How far one purge came.
   *
   * @param removed number of rows
   * @param lastRemoved the last row if there may be more
   */
  private record Progress(int removed, Optional<Bytes> lastRemoved) {}

  private static Progress purge(ApplyContext context, Bytes purgeKey, Bytes doneTo, int limit) {
    StorageBatch batch = context.batch();
    NodeId purged = TreeRowKeys.purgedOf(purgeKey);
    int removed = 0;
    long bytes = 0;
    for (KeyRange rows : rowsOf(purged)) {
      try (StorageCursor cursor = batch.scan(behind(doneTo, rows))) {
        while (cursor.next()) {
          if (purged.node() != WHOLE_TREE) {
            TreeSize.change(
                context, purged.tree(), 0, -NodeProperties.bytes(cursor.key(), cursor.value()));
          }
          batch.delete(cursor.key());
          removed++;
          bytes += cursor.value().length();
          if (removed == limit || bytes >= TreeLimits.PURGE_BYTES_MAX) {
            return new Progress(removed, Optional.of(cursor.key()));
          }
        }
      }
    }
    return new Progress(removed, Optional.empty());
  }

  /** In ascending order, so that a single key says how far a purge has come. */
  private static List<KeyRange> rowsOf(NodeId id) {
    return id.node() == WHOLE_TREE
        ? List.of(
            TreeRowKeys.nodes(id.tree()),
            TreeRowKeys.entries(id.tree()),
            TreeRowKeys.properties(id.tree()))
        : List.of(TreeRowKeys.properties(id));
  }

  private static KeyRange behind(Bytes doneTo, KeyRange rows) {
    return doneTo.compareTo(rows.from()) < 0
        ? rows
        : new KeyRange(doneTo.concat(Bytes.of(0)), rows.to());
  }

  private static Bytes doneTo(Bytes row) {
    return RowFormat.read("purge", row, reader -> reader.rest());
  }
}
