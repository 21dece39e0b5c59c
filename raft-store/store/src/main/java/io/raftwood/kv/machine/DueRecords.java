package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Tells from the expiry index which records may have expired. Purging keeps them few, so a listing
 * of names need not look up all the others.
 */
final class DueRecords {
  private static final int BYTES_MAX = 256 << 10;

  private DueRecords() {}

  /**
   * A test of row keys in slot order, which holds at least for the records that have expired by the
   * replicated time or by the leader's clock. It holds for all if more than {@code most} are due.
   */
  static Predicate<Bytes> read(QueryContext context, int most) {
    KeyRange range = RowKeys.expiredAt(context.clock().presentMillis());
    Set<Bytes> due = new HashSet<>();
    long bytes = 0;
    try (StorageCursor index = context.view().first(range, false, most + 1)) {
      for (int seen = 0; index.next(); seen++) {
        Bytes row = RowKeys.expiringRow(index.key());
        bytes += row.length();
        if (seen == most || bytes > BYTES_MAX) {
          return _ -> true;
        }
        due.add(row);
      }
    }
    return due.isEmpty() ? _ -> false : due::contains;
  }
}
