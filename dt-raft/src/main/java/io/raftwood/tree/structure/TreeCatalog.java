package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeNumber;
import io.raftwood.tree.model.TreeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** The catalogue of a group's trees. Pure functions. */
public final class TreeCatalog {
  private TreeCatalog() {}

  /** The number of the tree of that name. */
  public static OptionalLong find(StorageView view, TreeId id) {
    Optional<TreeHandle> place = locate(view, id);
    return place.isPresent() ? OptionalLong.of(place.get().tree()) : OptionalLong.empty();
  }

  public static Optional<TreeHandle> locate(StorageView view, TreeId id) {
    return view.get(TreeRowKeys.name(id.name())).map(TreeHandle::decode);
  }

  public static NodeId rootOf(long tree) {
    return new NodeId(tree, TreeRecord.ROOT);
  }

  /**
   * Creates a tree, empty; there must be none of that name.
   *
   * @return the tree's number, never used before
   */
  public static long create(ApplyContext context, TreeId id, Fanout fanout) {
    StorageBatch batch = context.batch();
    int slot = id.slot(context.database());
    // A slot's sequence would begin again when its database is flushed, or pinned elsewhere.
    long sequence = context.database() == 0 ? nextSequence(batch, slot) : context.revision();
    long tree = TreeNumber.of(sequence, slot);
    TreeSize.begin(context, tree, id.name());
    TreeRecord record = new TreeRecord(id, fanout, context.revision(), TreeCounters.EMPTY);
    batch.put(TreeRowKeys.name(id.name()), new TreeHandle(tree, 0).encode());
    batch.put(TreeRowKeys.tree(tree), record.encode());
    batch.put(TreeRowKeys.node(tree, TreeRecord.ROOT), new LeafRow(Bytes.EMPTY, 0).encode());
    return tree;
  }

  private static long nextSequence(StorageBatch batch, int slot) {
    Bytes key = TreeRowKeys.sequence(slot);
    long last = batch.get(key).map(TreeCatalog::number).orElse(0L);
    if (last < 0 || last >= TreeNumber.SEQUENCE_MAX) {
      throw new StorageException("slot " + slot + " has no tree number after " + last);
    }
    batch.put(key, numberRow(last + 1));
    return last + 1;
  }

  /** Removes a tree from the catalogue and asks for the purge of its rows. */
  public static void drop(ApplyContext context, TreeId id, long tree) {
    StorageBatch batch = context.batch();
    TreeSize.end(context, tree);
    batch.delete(TreeRowKeys.name(id.name()));
    batch.delete(TreeRowKeys.tree(tree));
    TreePurge.ask(batch, new NodeId(tree, TreePurge.WHOLE_TREE));
  }

  /**
   * The group's own trees after {@code from} in byte order of their names.
   *
   * @param from exclusive; empty = from the first
   * @param limit at least 1
   */
  public static TreeResult.Trees list(
      StorageView view, Ownership ownership, Bytes from, int limit) {
    KeyRange all = TreeRowKeys.names();
    KeyRange range =
        from.isEmpty() ? all : new KeyRange(TreeRowKeys.name(from).concat(Bytes.of(0)), all.to());
    List<TreeId> trees = new ArrayList<>();
    try (StorageCursor cursor = view.scan(range)) {
      while (cursor.next()) {
        if (isOutside(ownership, cursor.key(), cursor.value())) {
          continue;
        }
        if (trees.size() == limit) {
          return new TreeResult.Trees(trees, true);
        }
        trees.add(new TreeId(TreeRowKeys.nameOf(cursor.key())));
      }
    }
    return new TreeResult.Trees(trees, false);
  }

  /** Whether a row of any kind belongs to another group. */
  public static boolean isOutside(Ownership ownership, Bytes key, Bytes value) {
    int slot =
        TreeRowKeys.isName(key)
            ? TreeNumber.slotOf(TreeHandle.decode(value).tree())
            : TreeRowKeys.slotOf(key);
    return !owns(ownership, slot);
  }

  /** Whether the trees of {@code slot} are the group's, in the view of their database. */
  static boolean owns(Ownership ownership, int slot) {
    return ownership.slots().contains(ownership.rule().placement(slot));
  }

  public static TreeResult.Info info(StorageView view, long tree) {
    TreeCounters counters = record(view, tree).counters();
    return new TreeResult.Info(
        rootOf(tree), counters.rootLevel() + 1, counters.entries(), counters.nodes());
  }

  /** About how many items a backup of the group has: tree nodes and entries. */
  public static long items(StorageView view, Ownership ownership) {
    long items = 0;
    try (StorageCursor cursor = view.scan(TreeRowKeys.names())) {
      while (cursor.next()) {
        if (isOutside(ownership, cursor.key(), cursor.value())) {
          continue;
        }
        long tree = TreeHandle.decode(cursor.value()).tree();
        TreeCounters counters = record(view, tree).counters();
        items += counters.nodes() + counters.entries();
      }
    }
    return items;
  }

  /** The record of a tree, if it lives. */
  static Optional<TreeRecord> findRecord(StorageView view, long tree) {
    return view.get(TreeRowKeys.tree(tree)).map(TreeRecord::decode);
  }

  /** The record of a tree that the catalogue names. */
  static TreeRecord record(StorageView view, long tree) {
    return findRecord(view, tree)
        .orElseThrow(() -> new StorageException("tree " + tree + " has no row"));
  }

  /** The row of the last sequence of a slot. */
  static Bytes numberRow(long number) {
    return RowFormat.start(1 + Long.BYTES).u64(number).toBytes();
  }

  static long number(Bytes row) {
    return RowFormat.read(
        "tree's number",
        row,
        reader -> {
          long number = reader.u64();
          reader.expectEnd();
          return number;
        });
  }
}
