package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * A whole table, read by one walk in name order and then sorted by slot. A small table has nearly a
 * slot for each record, so that reading it in slot order costs a seek and a lookup for each.
 */
record SmallTable(List<Entry> entries) {
  /** A step of a walk costs less than a quarter of a seek and a lookup. */
  private static final int PAGES_MAX = 4;

  private static final int BYTES_MAX = 256 << 10;

  /** A record, and the slot of its name. */
  record Entry(int slot, RecordId id, RecordRow row) {}

  /** The records in the query's slots; empty if the table has to be read in slot order. */
  static Optional<SmallTable> read(QueryContext context, KvQuery.ListTable query, KvStats figures) {
    if (figures.count() > (long) PAGES_MAX * query.size()
        || figures.size() > BYTES_MAX
        || !RecordLocation.isByName(context.level())
        || RecordMove.isInProgress(context.view())) {
      return Optional.empty();
    }
    int count = (int) figures.count();
    KeyRange named = RowKeys.named(query.kind(), query.table(), NameRange.ALL);
    List<Entry> entries = new ArrayList<>(count);
    long bytes = 0;
    try (StorageCursor rows = context.view().first(named, false, count + 1)) {
      for (int seen = 0; rows.next(); seen++) {
        Bytes name = rows.key().slice(named.from().length());
        bytes += name.length();
        RecordId id = new RecordId(query.kind(), query.table(), name);
        int slot = id.slot();
        if (query.slots().contains(slot)) {
          RecordRow row = new RecordRow(rows.value());
          bytes += row.valueLength();
          entries.add(new Entry(slot, id, row));
        }
        // The figures lack the rows that a split has left behind, and the size of some sets.
        if (seen == count || bytes > BYTES_MAX) {
          return Optional.empty();
        }
      }
    }
    // The sort is stable, so the names of one slot stay in their order.
    entries.sort(Comparator.comparingInt(Entry::slot));
    return Optional.of(new SmallTable(entries));
  }

  /** As {@link PageCollector#takeAll}, for a page without a cursor. */
  boolean giveTo(PageCollector walk) {
    int skipped = (int) Math.min(walk.toSkip(), entries.size());
    walk.skip(skipped);
    for (Entry entry : entries.subList(skipped, entries.size())) {
      if (walk.isFull() || !walk.take(Bytes.EMPTY, entry.id(), entry.row())) {
        return true;
      }
    }
    return false;
  }
}
