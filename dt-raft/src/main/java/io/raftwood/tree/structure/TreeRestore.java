package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageBatch;
import io.raftwood.tree.model.NodeId;
import java.util.Optional;

/**
 * Restores the items of a {@link TreeDump} row by row, so that numbers and structure are equal. A
 * tree can be reached once its end is put; from then on its items change nothing. Pure functions of
 * the batch.
 */
public final class TreeRestore {
  private TreeRestore() {}

  /** The outcome of restoring an item. */
  public enum Outcome {
    WRITTEN,
    /** The tree, or the item's content, already exists. */
    KEPT,
    /** Another tree has the name. */
    NAME_TAKEN,

    /** A flush has removed what was restored of the tree so far. */
    INCOMPLETE
  }

  public static Outcome put(ApplyContext context, TreeItem item) {
    StorageBatch batch = context.batch();
    if (item instanceof TreeItem.Sequence sequence) {
      return put(batch, sequence);
    }
    if (item instanceof TreeItem.Tree tree) {
      return put(context, tree);
    }
    if (item instanceof TreeItem.Entry entry) {
      Bytes row = new EntryRow(entry.version(), entry.value()).encode();
      Bytes key = TreeRowKeys.entry(entry.tree(), entry.key());
      countIfNew(context, entry.tree(), key, 1, entry.key().length() + entry.value().length());
      return put(batch, entry.tree(), key, row);
    }
    if (item instanceof TreeItem.Property property) {
      NodeId node = property.node();
      Bytes key = TreeRowKeys.property(node, property.name());
      countIfNew(
          context, node.tree(), key, 0, property.name().length() + property.value().length());
      return put(batch, node.tree(), key, NodeProperties.row(property.value()));
    }
    return putNode(batch, item);
  }

  /** A restore that is resumed sends some items again. */
  private static void countIfNew(
      ApplyContext context, long tree, Bytes key, int entries, int bytes) {
    StorageBatch batch = context.batch();
    if (context.database() != 0
        && batch.get(TreeRowKeys.tree(tree)).isEmpty()
        && batch.get(key).isEmpty()) {
      TreeSize.change(context, tree, entries, bytes);
    }
  }

  private static Outcome putNode(StorageBatch batch, TreeItem item) {
    if (item instanceof TreeItem.Leaf leaf) {
      NodeId node = leaf.node();
      Bytes row = new LeafRow(leaf.low(), leaf.count()).encode();
      return put(batch, node.tree(), TreeRowKeys.node(node.tree(), node.node()), row);
    }
    TreeItem.Inner inner = (TreeItem.Inner) item;
    NodeId node = inner.node();
    Bytes row =
        InnerRow.of(
                inner.level(),
                inner.children().stream()
                    .map(child -> new InnerRow.Child(child.separator(), child.node()))
                    .toList())
            .encode();
    return put(batch, node.tree(), TreeRowKeys.node(node.tree(), node.node()), row);
  }

  private static Outcome put(StorageBatch batch, long tree, Bytes key, Bytes row) {
    if (batch.get(TreeRowKeys.tree(tree)).isPresent()) {
      return Outcome.KEPT;
    }
    batch.put(key, row);
    return Outcome.WRITTEN;
  }

  private static Outcome put(StorageBatch batch, TreeItem.Sequence sequence) {
    Bytes key = TreeRowKeys.sequence(sequence.slot());
    Optional<Long> present = batch.get(key).map(TreeCatalog::number);
    if (present.isPresent() && present.get() >= sequence.last()) {
      return Outcome.KEPT;
    }
    batch.put(key, TreeCatalog.numberRow(sequence.last()));
    return Outcome.WRITTEN;
  }

  private static Outcome put(ApplyContext context, TreeItem.Tree tree) {
    StorageBatch batch = context.batch();
    long number = tree.root().tree();
    if (batch.get(TreeRowKeys.tree(number)).isPresent()) {
      return Outcome.KEPT;
    }
    if (batch.get(TreeRowKeys.name(tree.id().name())).isPresent()) {
      return Outcome.NAME_TAKEN;
    }
    if (!tree.whole()) {
      TreeSize.begin(context, number, tree.id().name());
    } else if (context.database() != 0 && TreeSize.find(batch, number).isEmpty()) {
      return Outcome.INCOMPLETE;
    } else {
      TreeRecord record = new TreeRecord(tree.id(), tree.fanout(), tree.created(), tree.counters());
      TreeHandle place = new TreeHandle(number, tree.counters().structure());
      batch.put(TreeRowKeys.name(tree.id().name()), place.encode());
      batch.put(TreeRowKeys.tree(number), record.encode());
    }
    return Outcome.WRITTEN;
  }
}
