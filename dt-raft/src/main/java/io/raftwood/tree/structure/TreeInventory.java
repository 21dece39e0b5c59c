package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.kv.size.Inventory;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.function.Predicate;

/** Lists trees with their sizes. In database 0 a sample of the entries gives the bytes. */
public final class TreeInventory implements Inventory {
  @Override
  public boolean visit(
      StorageView group, Ownership ownership, int database, Bytes from, Predicate<Item> visitor) {
    StorageView rows = Databases.in(database, group);
    Ownership own = ownership.in(database);
    KeyRange names = new KeyRange(TreeRowKeys.name(from), TreeRowKeys.names().to());
    try (StorageCursor cursor = rows.scan(names)) {
      while (cursor.next()) {
        if (!TreeCatalog.isOutside(own, cursor.key(), cursor.value())
            && !visitor.test(
                item(
                    rows,
                    TreeRowKeys.nameOf(cursor.key()),
                    TreeHandle.decode(cursor.value()).tree()))) {
          return false;
        }
      }
    }
    return true;
  }

  private static Item item(StorageView rows, Bytes name, long tree) {
    return TreeSize.find(rows, tree)
        .map(size -> new Item(name, size.entries(), size::bytes, false))
        .orElseGet(() -> estimated(rows, name, tree));
  }

  private static Item estimated(StorageView rows, Bytes name, long tree) {
    long entries = TreeCatalog.info(rows, tree).entries();
    return new Item(
        name,
        entries,
        () ->
            name.length()
                + Inventory.estimate(
                    rows, TreeRowKeys.entries(tree), entries, TreeInventory::bytesOf),
        true);
  }

  private static long bytesOf(StorageCursor entry) {
    return (long) TreeRowKeys.keyOf(entry.key()).length()
        + EntryRow.decode(entry.value()).value().length();
  }
}
