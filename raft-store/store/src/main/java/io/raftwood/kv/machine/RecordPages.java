package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Listings by slot. What an offset leaves out is walked (a table's whole slots are skipped by their
 * counts), so a page costs O(offset) steps within a file, O(slots + offset within one slot) within
 * a table.
 */
record RecordPages(QueryContext context) {
  KvResult listRecords(KvQuery.ListRecords query) {
    PageCollector walk =
        new PageCollector(context, query.offset(), query.size(), query.withValues());
    for (int slot = query.slots().from(); slot < query.slots().to(); slot++) {
      if (takeSlot(walk, slot)) {
        return walk.page(false);
      }
    }
    return walk.page(true);
  }

  private boolean takeSlot(PageCollector walk, int slot) {
    for (RecordKind kind : RecordKind.values()) {
      if (take(walk, RowKeys.slot(kind, slot))) {
        return true;
      }
    }
    return false;
  }

  KvResult listTable(KvQuery.ListTable query) {
    Optional<TableStats> table = Catalogue.table(Catalogues.tables(context), query.table());
    if (table.isEmpty()) {
      return new KvResult.Absent();
    }
    if (table.get().kind() != query.kind()) {
      return new KvResult.WrongKind();
    }
    PageCollector walk =
        new PageCollector(context, query.offset(), query.size(), query.withValues());
    return walk.page(!takeTable(walk, query));
  }

  private boolean takeTable(PageCollector walk, KvQuery.ListTable query) {
    try (StorageCursor slots = Catalogues.tables(context).scan(Catalogue.slotsOf(query.table()))) {
      while (slots.next()) {
        int slot = Catalogue.slotOf(slots.key());
        long count = Catalogue.countOf(slots.value());
        if (!query.slots().contains(slot)) {
          continue;
        }
        if (count <= walk.toSkip()) {
          walk.skip(count);
        } else if (take(walk, RowKeys.table(query.kind(), slot, query.table(), Bytes.EMPTY))) {
          return true;
        }
      }
    }
    return false;
  }

  /** One page of a scan, after the query's cursor. */
  KvResult scan(KvQuery.Scan query) {
    PageCollector walk = new PageCollector(context, 0, query.size(), query.withValues());
    walk.allowShortPage();
    for (KeyRange range : scanned(query)) {
      KeyRange rest = query.after().isPresent() ? behind(range, query.after().get()) : range;
      rest = query.before().isPresent() ? before(rest, query.before().get()) : rest;
      if (!rest.isEmpty() && take(walk, rest)) {
        return walk.scanPage(false);
      }
    }
    return walk.scanPage(true);
  }

  private List<KeyRange> scanned(KvQuery.Scan query) {
    if (query.table().isEmpty()) {
      return query.prefix().isEmpty() ? List.of(RowKeys.keys(SlotRange.ALL)) : keysBySlot(query);
    }
    List<KeyRange> ranges = new ArrayList<>();
    Optional<RecordKind> kind = Catalogues.kindOf(context, query.table());
    try (StorageCursor slots = Catalogues.tables(context).scan(Catalogue.slotsOf(query.table()))) {
      while (kind.isPresent() && slots.next()) {
        int slot = Catalogue.slotOf(slots.key());
        ranges.add(RowKeys.table(kind.get(), slot, query.table(), query.prefix()));
      }
    }
    return ranges;
  }

  private static List<KeyRange> keysBySlot(KvQuery.Scan query) {
    List<KeyRange> ranges = new ArrayList<>();
    int last = query.before().map(RecordPages::slotAt).orElse(Slot.COUNT - 1);
    for (int slot = query.after().map(RecordPages::slotAt).orElse(0); slot <= last; slot++) {
      ranges.add(RowKeys.keysWithPrefix(slot, query.prefix()));
    }
    return ranges;
  }

  /** The last slot whose keys begin at or before {@code place}, which may be any bytes; else 0. */
  private static int slotAt(Bytes place) {
    int slot = 0;
    for (int step = Slot.COUNT / 2; step > 0; step /= 2) {
      slot += RowKeys.slot(RecordKind.KEY, slot + step).from().compareTo(place) <= 0 ? step : 0;
    }
    return slot;
  }

  private static KeyRange before(KeyRange range, Bytes place) {
    return range.to().orElse(place).compareTo(place) < 0
        ? range
        : new KeyRange(range.from(), Optional.of(place));
  }

  /** The part of {@code range} behind {@code place}, which may be any bytes. */
  private static KeyRange behind(KeyRange range, Bytes place) {
    Bytes next = place.concat(Bytes.of(0));
    return next.compareTo(range.from()) > 0 ? new KeyRange(next, range.to()) : range;
  }

  private boolean take(PageCollector walk, KeyRange range) {
    try (StorageCursor rows = context.view().scan(range)) {
      return walk.takeAll(context.view(), rows);
    }
  }
}
