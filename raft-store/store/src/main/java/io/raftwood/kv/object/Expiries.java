package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.Ownership;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;

/** What the expiry index of a database tells about it. Pure functions. */
public final class Expiries {
  /** The rows of an index that {@link #count} reads at most. */
  private static final int COUNTED_MAX = 10_000;

  private Expiries() {}

  /** For how long the oldest expired item has been waiting for its purge; 0 if none waits. */
  public static long lagMillis(int database, StorageView group, long clockMillis) {
    try (StorageCursor due = Databases.in(database, group).scan(RowKeys.expiredAt(clockMillis))) {
      return due.next() ? clockMillis - RowKeys.expiryMillis(due.key()) : 0;
    }
  }

  /** How many keys and objects have an expiry; an estimate if there are too many to count. */
  public static long count(int database, QueryContext group) {
    Ownership ownership = group.ownership().in(database);
    StorageView rows = Databases.in(database, group.view());
    long count = 0;
    try (StorageCursor index = rows.scan(Keyspace.EXPIRY.range())) {
      for (int read = 0; index.next(); read++) {
        if (read == COUNTED_MAX) {
          return Math.max(count, estimate(rows, ownership));
        }
        Bytes row = RowKeys.expiringRow(index.key());
        boolean named =
            row.at(0) == Keyspace.KV.tag()
                || ObjectKeys.isHead(row) && !index.value().equals(ObjectKeys.ONLY_FIELDS_EXPIRE);
        count += named && !ForeignRows.isForeign(ownership, row) ? 1 : 0;
      }
    }
    return count;
  }

  private static long estimate(StorageView rows, Ownership ownership) {
    double strings =
        new SlotSample(rows, ownership, RowKeys::keys)
            .share(
                (key, row) ->
                    RecordLocation.withoutValue(rows, RowKeys.recordId(key), row).expiryMillis()
                        != 0);
    double objects =
        new SlotSample(rows, ownership, ObjectKeys::heads)
            .share((key, head) -> ObjectRow.decode(head).expiryMillis() != 0);
    return Math.round(
        strings * Catalogue.totals(rows).keys().count()
            + objects * Catalogue.objects(rows).count());
  }
}
