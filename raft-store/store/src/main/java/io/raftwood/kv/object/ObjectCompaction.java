package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Keeps scans of an object away from its {@link Tombstones}. An object that has lost many times
 * more elements than it has moves to a new number, as a hash table shrinks, and leaves them behind.
 * A sorted set that is too large for that gets new bounds, which is enough for a queue. The
 * removals pay for both: each adds a constant amount of work.
 *
 * <p>When either happens is part of the format: every replica has to do the same.
 */
record ObjectCompaction(StorageBatch batch, EntryBudget budget) {
  /** An object is examined once per this many removals. */
  private static final int INTERVAL = 64;

  private static final int REMOVALS_MIN = 256;
  private static final int REMOVALS_PER_ELEMENT = 8;
  private static final int COPIED_BYTES_PER_REMOVAL = 512;

  /** The head for {@code row}, which has elements, after so many more {@code removals}. */
  ObjectRow after(ObjectRow row, long removals) {
    long before = row.tombstones().removals();
    long all = before + removals;
    if (before / INTERVAL == all / INTERVAL) {
      return counted(row, all);
    }
    boolean sparse = all >= REMOVALS_MIN + REMOVALS_PER_ELEMENT * row.size();
    if (!sparse || !budget.takeRemoved(row.size())) {
      return bounded(counted(row, all));
    }
    List<Map.Entry<Bytes, Bytes>> rows = rows(row.number(), all * COPIED_BYTES_PER_REMOVAL);
    // The elements are too large; half of the removals pay for this attempt.
    return rows.isEmpty() ? bounded(counted(row, all / 2)) : moved(row, rows);
  }

  private static ObjectRow counted(ObjectRow row, long removals) {
    return row.with(row.tombstones().withRemovals(removals));
  }

  private ObjectRow bounded(ObjectRow row) {
    return row.type() == ObjectType.SORTED_SET ? row.with(new ScoreRows(row).ends(batch)) : row;
  }

  /** All rows of an object; none if they exceed {@code bytesMax} or the entry's budget. */
  private List<Map.Entry<Bytes, Bytes>> rows(long number, long bytesMax) {
    List<Map.Entry<Bytes, Bytes>> rows = new ArrayList<>();
    long left = bytesMax;
    try (StorageCursor cursor = batch.scan(ObjectKeys.rows(number))) {
      while (cursor.next()) {
        long bytes = cursor.key().length() + (long) cursor.value().length();
        left -= bytes;
        if (!budget.takeRemovedBytes(bytes) || left < 0) {
          return List.of();
        }
        rows.add(Map.entry(cursor.key(), cursor.value()));
      }
    }
    return rows;
  }

  private ObjectRow moved(ObjectRow row, List<Map.Entry<Bytes, Bytes>> rows) {
    long number = Heads.nextNumber(batch);
    for (Map.Entry<Bytes, Bytes> old : rows) {
      batch.delete(old.getKey());
      batch.put(ObjectKeys.renumbered(old.getKey(), number), old.getValue());
    }
    return row.renumbered(number);
  }
}
