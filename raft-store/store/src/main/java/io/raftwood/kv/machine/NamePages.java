package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Pages of records in name order. A page is one scan, unless some records are still stored by slot
 * only: then each slot is scanned.
 */
record NamePages(QueryContext context) {
  private static final KeyRange NOTHING = KeyRange.of(Bytes.EMPTY, Bytes.EMPTY);

  KvResult range(KvQuery.Range query) {
    if (isOtherKind(query.kind(), query.table())) {
      return new KvResult.WrongKind();
    }
    StorageView view = context.view();
    KeyRange named = RowKeys.named(query.kind(), query.table(), query.names());
    List<KeyRange> left =
        RecordMove.left(view, context.level(), query.kind(), query.table(), query.names());
    if (left.isEmpty()) {
      return query.folders().isPresent() ? level(named, query) : walk(named, query);
    }
    List<KeyRange> ranges = new ArrayList<>(left);
    ranges.add(named);
    return merge(ranges, query);
  }

  private KvResult walk(KeyRange named, KvQuery.Range query) {
    RangePage page = new RangePage(query, context);
    KeyRange rest = named;
    while (!page.isFull() && !rest.isEmpty()) {
      rest = takeFirst(page, rest, query);
    }
    return page.result();
  }

  /** Adds the first rows to the page; returns the part of the range that was not examined. */
  private KeyRange takeFirst(RangePage page, KeyRange range, KvQuery.Range query) {
    int head = RowKeys.named(query.kind(), query.table()).length();
    int least = query.limit() + 1;
    int looked = 0;
    Bytes last = Bytes.EMPTY;
    try (StorageCursor rows = context.view().first(range, query.reverse(), least)) {
      while (!page.isFull() && rows.next()) {
        last = rows.key();
        looked++;
        Bytes name = last.slice(head);
        if (!page.skips(rows, name)) {
          page.take(name, new RecordRow(rows.value()));
        }
      }
    }
    if (looked < least) {
      return NOTHING;
    }
    return query.reverse()
        ? new KeyRange(range.from(), Optional.of(last))
        : new KeyRange(last.concat(Bytes.of(0)), range.to());
  }

  /** Of each folder only the first living record is read, however many it has. */
  private KvResult level(KeyRange named, KvQuery.Range query) {
    RangePage page = new RangePage(query, context);
    if (named.isEmpty()) {
      return page.result();
    }
    int head = RowKeys.named(query.kind(), query.table()).length();
    try (StorageCursor rows = context.view().scan(named)) {
      boolean found = rows.next();
      while (found && !page.isFull()) {
        Bytes name = rows.key().slice(head);
        if (page.skips(rows, name)) {
          found = rows.next();
          continue;
        }
        Bytes row = rows.value();
        page.take(name, new RecordRow(row));
        found = isLive(row) ? moveBehind(rows, name, query) : rows.next();
      }
    }
    return page.result();
  }

  /** Moves from the row whose key ends with {@code name} to the next one outside its folder. */
  private static boolean moveBehind(StorageCursor rows, Bytes name, KvQuery.Range query) {
    Optional<Bytes> folder = query.folderOf(name);
    if (folder.isEmpty()) {
      return rows.next();
    }
    Bytes key = rows.key();
    Bytes common = key.slice(0, key.length() - name.length() + folder.get().length());
    return common.behindPrefix().map(rows::skipTo).orElse(false);
  }

  private StorageCursor scan(KeyRange range, boolean reverse) {
    return reverse ? context.view().scanBackward(range) : context.view().scan(range);
  }

  private KvResult merge(List<KeyRange> ranges, KvQuery.Range query) {
    Comparator<Bytes> order = Comparator.naturalOrder();
    TreeMap<Bytes, Bytes> rowKeys = new TreeMap<>(query.reverse() ? order.reversed() : order);
    ranges.forEach(range -> collect(rowKeys, range, query));
    RangePage page = new RangePage(query, context);
    for (Bytes name : rowKeys.keySet()) {
      if (page.isFull()) {
        break;
      }
      page.take(name, RecordLocation.row(context.view(), rowKeys.get(name)).orElseThrow());
    }
    return page.result();
  }

  /** Keeps the first names of all, one more than the page takes. */
  private void collect(TreeMap<Bytes, Bytes> rowKeys, KeyRange range, KvQuery.Range query) {
    if (range.isEmpty()) {
      return;
    }
    try (StorageCursor rows = scan(range, query.reverse())) {
      boolean found = rows.next();
      while (found) {
        Bytes name = RowKeys.anyId(rows.key()).name();
        boolean full = rowKeys.size() > query.limit();
        if (full && rowKeys.comparator().compare(name, rowKeys.lastKey()) > 0) {
          return;
        }
        boolean live = isLive(rows.value());
        if (live) {
          rowKeys.put(query.folderOf(name).orElse(name), rows.key());
          if (rowKeys.size() > query.limit() + 1) {
            rowKeys.pollLastEntry();
          }
        }
        found = live ? moveBehind(rows, name, query) : rows.next();
      }
    }
  }

  private boolean isLive(Bytes row) {
    return !RecordLocation.isPointer(row) && new RecordRow(row).liveAt(context.clock());
  }

  /** Counts the records of a range. */
  KvResult count(KvQuery.CountRange query) {
    if (isOtherKind(query.kind(), query.table())) {
      return new KvResult.WrongKind();
    }
    List<KeyRange> left =
        RecordMove.left(
            context.view(), context.level(), query.kind(), query.table(), query.names());
    KeyRange named = RowKeys.named(query.kind(), query.table(), query.names());
    // Records still stored by slot are not in name order, so they cannot be counted in parts.
    int most = left.isEmpty() ? KvLimits.COUNTED_RECORDS_MAX : Integer.MAX_VALUE;
    long count = 0;
    for (KeyRange range : left) {
      count += count(range, most).count();
    }
    KvResult.RangeCount counted = count(named, most);
    return new KvResult.RangeCount(count + counted.count(), counted.last());
  }

  private KvResult.RangeCount count(KeyRange range, int most) {
    if (range.isEmpty()) {
      return new KvResult.RangeCount(0, Optional.empty());
    }
    ForeignRows foreign = new ForeignRows(context.ownership());
    long count = 0;
    int looked = 0;
    try (StorageCursor rows = context.view().scan(range)) {
      while (rows.next()) {
        looked++;
        count += !foreign.skips(rows) && isLive(rows.value()) ? 1 : 0;
        if (looked == most) {
          return new KvResult.RangeCount(count, Optional.of(RowKeys.anyId(rows.key()).name()));
        }
      }
    }
    return new KvResult.RangeCount(count, Optional.empty());
  }

  private boolean isOtherKind(RecordKind kind, Bytes table) {
    return kind.inTable() && Catalogues.kindOf(context, table).orElse(kind) != kind;
  }
}
