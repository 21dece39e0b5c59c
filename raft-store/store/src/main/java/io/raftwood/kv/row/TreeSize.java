package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The catalogue's row for a tree of databases 1 to 15. The totals are the sum of these rows, so
 * that a drop or a split reads no entry. Database 0 has trees from before there were such rows, and
 * keeps none.
 *
 * @param bytes as in {@link TreeTotals}
 */
public record TreeSize(Bytes name, long entries, long bytes) {
  private static final Bytes PREFIX = Bytes.of(Keyspace.CATALOGUE.tag(), 5);

  /** The rows of all trees, by number. */
  public static final KeyRange ROWS = KeyRange.prefix(PREFIX);

  /** Counts each tree in its half, while a split is being prepared. */
  public static final RowSweep COUNT =
      new RowSweep(
          ROWS,
          (context, key, value) -> {
            int slot = placement(context.ownership().rule(), key);
            Catalogue.changeTrees(Catalogues.half(context, slot), decode(value).totals());
            return Optional.empty();
          });

  public static final RowSweep TRIM = RowSweep.deleting(ROWS, TreeSize::isForeign);

  private static final Layout<TreeSize> LAYOUT =
      Layout.inFormat(
          1,
          f ->
              new TreeSize(
                  f.sized(TreeSize::name), f.varint(TreeSize::entries), f.varint(TreeSize::bytes)));

  public static TreeSize decode(Bytes row) {
    return LAYOUT.decode(row);
  }

  /** The size of the tree with the number {@code tree}; empty if it has no row. */
  public static Optional<TreeSize> find(StorageView database, long tree) {
    return database.get(key(tree)).map(TreeSize::decode);
  }

  /** The slot that places the tree whose row has {@code key}. A tree's number ends in its slot. */
  public static int placement(SlotRule rule, Bytes key) {
    return rule.placement((int) (new ByteReader(key.slice(PREFIX.length())).u64() % Slot.COUNT));
  }

  /** Whether a split has given the tree whose row has {@code key} to another group. */
  public static boolean isForeign(Ownership ownership, Bytes key) {
    return ownership.hasSplit() && !ownership.slots().contains(placement(ownership.rule(), key));
  }

  /** Begins to count a tree, unless it is counted already. */
  public static void begin(ApplyContext context, long tree, Bytes name) {
    if (context.database() != 0 && find(context.batch(), tree).isEmpty()) {
      TreeSize empty = new TreeSize(name, 0, name.length());
      context.batch().put(key(tree), LAYOUT.encode(empty));
      changeTotals(context, tree, empty.totals());
    }
  }

  /** Adds to the size of a tree, if it is counted. */
  public static void change(ApplyContext context, long tree, long entries, long bytes) {
    counted(context, tree)
        .ifPresent(old -> {
          TreeSize next = new TreeSize(old.name, old.entries + entries, old.bytes + bytes);
          context.batch().put(key(tree), LAYOUT.encode(next));
          changeTotals(context, tree, new TreeTotals(0, entries, bytes));
        });
  }

  /** Stops counting a tree that is dropped. */
  public static void end(ApplyContext context, long tree) {
    counted(context, tree)
        .ifPresent(old -> {
          context.batch().delete(key(tree));
          changeTotals(context, tree, new TreeTotals(-1, -old.entries, -old.bytes));
        });
  }

  private static Optional<TreeSize> counted(ApplyContext context, long tree) {
    return context.database() == 0 ? Optional.empty() : find(context.batch(), tree);
  }

  private static void changeTotals(ApplyContext context, long tree, TreeTotals change) {
    Ownership ownership = context.ownership();
    Bytes key = key(tree);
    if (isForeign(ownership, key)) {
      return;
    }
    Catalogue.changeTrees(context.batch(), change);
    if (ownership.isPreparing() && SweepRow.hasCounted(context.batch(), key)) {
      Catalogue.changeTrees(Catalogues.half(context, placement(ownership.rule(), key)), change);
    }
  }

  private static Bytes key(long tree) {
    return new ByteWriter(PREFIX.length() + Long.BYTES).raw(PREFIX).u64(tree).toBytes();
  }

  private TreeTotals totals() {
    return new TreeTotals(1, entries, bytes);
  }
}
