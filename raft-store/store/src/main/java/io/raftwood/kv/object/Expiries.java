package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;

/** What the expiry index of a database tells about it. Pure functions. */
public final class Expiries {
  /** The keys and objects with an expiry in the first rows of an index, and whether that is all. */
  record Count(long keys, boolean isWhole) {}

  private Expiries() {}

  /** For how long the oldest expired item has been waiting for its purge; 0 if none waits. */
  public static long lagMillis(int database, StorageView group, long clockMillis) {
    try (StorageCursor due = Databases.in(database, group).scan(RowKeys.expiredAt(clockMillis))) {
      return due.next() ? clockMillis - RowKeys.expiryMillis(due.key()) : 0;
    }
  }

  static Count count(int database, QueryContext group, int rowsMax) {
    Ownership ownership = group.ownership().in(database);
    long count = 0;
    try (StorageCursor index = Databases.in(database, group.view()).scan(Keyspace.EXPIRY.range())) {
      for (int read = 0; index.next(); read++) {
        if (read == rowsMax) {
          return new Count(count, false);
        }
        count += isOfKey(ownership, index.key(), index.value()) ? 1 : 0;
      }
    }
    return new Count(count, true);
  }

  /** Whether a row of the index is for the expiry of a whole key or object of this group. */
  static boolean isOfKey(Ownership ownership, Bytes key, Bytes value) {
    Bytes row = RowKeys.expiringRow(key);
    boolean named =
        row.at(0) == Keyspace.KV.tag()
            || ObjectKeys.isHead(row) && !value.equals(ObjectKeys.ONLY_FIELDS_EXPIRE);
    return named && !ForeignRows.isForeign(ownership, row);
  }

  /** About how many keys and objects have an expiry. */
  static long estimate(int database, QueryContext group) {
    Ownership ownership = group.ownership().in(database);
    StorageView rows = Databases.in(database, group.view());
    double strings =
        new SlotSample(rows, ownership, RowKeys::keys)
            .share((key, row) ->
                RecordLocation.withoutValue(rows, RowKeys.recordId(key), row).expiryMillis() != 0);
    double objects =
        new SlotSample(rows, ownership, ObjectKeys::heads)
            .share((key, head) -> ObjectRow.decode(head).expiryMillis() != 0);
    return Math.round(
        strings * Catalogue.totals(rows).keys().count()
            + objects * Catalogue.objects(rows).count());
  }
}
