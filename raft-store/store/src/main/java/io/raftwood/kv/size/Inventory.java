package io.raftwood.kv.size;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/** Lists a group's tables, or its trees, with their sizes. */
@FunctionalInterface
public interface Inventory {
  /** How many rows a sample takes from each end of a table or tree. */
  int SAMPLED_ROWS = 64;

  /** A sample ends once it has so many bytes. */
  int SAMPLED_BYTES = 512 << 10;

  /** Hashes, sets and sorted sets. */
  Inventory TABLES = Inventory::visitTables;

  /**
   * A table or a tree.
   *
   * @param count of its records or entries
   * @param bytes of their names and values; takes a sample if they are {@code estimated}
   */
  record Item(Bytes name, long count, LongSupplier bytes, boolean estimated) {}

  /**
   * Shows {@code visitor} the group's own in the order of their names, from {@code from} on.
   *
   * @return false if the visitor has ended that by returning false
   */
  boolean visit(
      StorageView group, Ownership ownership, int database, Bytes from, Predicate<Item> visitor);

  private static boolean visitTables(
      StorageView group, Ownership ownership, int database, Bytes from, Predicate<Item> visitor) {
    StorageView rows = Databases.in(database, group);
    StorageView tables = Catalogues.tables(rows, ownership.in(database));
    try (StorageCursor cursor = tables.scan(Catalogue.tablesFrom(from))) {
      while (cursor.next()) {
        TableStats table = Catalogue.readTable(cursor.key(), cursor.value());
        boolean counted = database != 0 || table.kind() == RecordKind.HASH_FIELD;
        LongSupplier bytes = counted ? table.figures()::size : () -> ofMembers(rows, table);
        if (!visitor.test(new Item(table.table(), table.figures().count(), bytes, !counted))) {
          return false;
        }
      }
    }
    return true;
  }

  private static long ofMembers(StorageView rows, TableStats table) {
    KeyRange members = RowKeys.named(table.kind(), table.table(), NameRange.ALL);
    int score = table.kind() == RecordKind.SORTED_SET_MEMBER ? Long.BYTES : 0;
    return estimate(
        rows,
        members,
        table.figures().count(),
        row -> (long) row.key().length() - members.from().length() + score);
  }

  /** The sum of {@code size} over the {@code count} rows of {@code range}, by its two ends. */
  static long estimate(
      StorageView rows, KeyRange range, long count, ToLongFunction<StorageCursor> size) {
    long sampled = 0;
    long bytes = 0;
    for (int end = 1; end <= 2 && sampled < count; end++) {
      long most = Math.min(count, sampled + SAMPLED_ROWS);
      try (StorageCursor cursor = end == 1 ? rows.scan(range) : rows.scanBackward(range)) {
        while (sampled < most && bytes < end * SAMPLED_BYTES / 2 && cursor.next()) {
          sampled++;
          bytes += size.applyAsLong(cursor);
        }
      }
    }
    return Math.round((double) bytes / Math.max(1, sampled) * count);
  }
}
