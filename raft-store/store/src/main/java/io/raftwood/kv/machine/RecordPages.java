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
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;

/**
 * Listings by slot. What an offset leaves out is walked (a table's whole slots are skipped by their
 * counts), so a page costs O(offset) steps within a file, O(slots + offset within one slot) within
 * a table.
 */
record RecordPages(QueryContext context) {
  /** A table's counts are read in parts, so that all pages find the same ones in the cache. */
  private static final int COUNTED_SLOTS = 128;

  /** Stepping over fewer rows costs little more than opening a cursor. */
  private static final int CACHED_SKIP_MIN = 64;

  /** About as many rows as the range cache keeps of one range. */
  private static final int CACHED_SKIP_MAX = 4096;

  /** The number of a table's records in a slot. */
  private record SlotCount(int slot, long records) {}

  KvResult listRecords(KvQuery.ListRecords query) {
    PageCollector walk =
        new PageCollector(context, query.offset(), query.size(), query.withValues());
    Map<RecordKind, SeekingScan> scans = new EnumMap<>(RecordKind.class);
    try {
      for (int slot = query.slots().from(); slot < query.slots().to(); slot++) {
        for (RecordKind kind : RecordKind.values()) {
          SeekingScan rows = scans.computeIfAbsent(kind, _ -> scanOf(kind, query.slots()));
          if (takeSlot(walk, rows, RowKeys.slot(kind, slot))) {
            return walk.page(false);
          }
        }
      }
      return walk.page(true);
    } finally {
      scans.values().forEach(SeekingScan::close);
    }
  }

  /**
   * A client that pages through a file has the same rows skipped again and again. So a slot's first
   * rows are skipped by a short scan, which the range cache can serve.
   */
  private boolean takeSlot(PageCollector walk, SeekingScan rows, KeyRange slot) {
    int least = (int) Math.min(walk.toSkip(), CACHED_SKIP_MAX);
    if (least < CACHED_SKIP_MIN || !rows.over(slot).hasNext()) {
      return take(walk, rows, slot);
    }
    try (StorageCursor skipped = context.view().first(slot, false, least)) {
      for (int seen = 1; skipped.next(); seen++) {
        walk.skip(skipped);
        if (seen == least) {
          return take(walk, rows, behind(slot, skipped.key()));
        }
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
    Optional<SmallTable> small = SmallTable.read(context, query, table.get().figures());
    if (small.isPresent()) {
      return walk.page(!small.get().giveTo(walk));
    }
    IntFunction<KeyRange> rowsOf =
        slot -> RowKeys.table(query.kind(), slot, query.table(), Bytes.EMPTY);
    try (SeekingScan rows = scanOf(query.kind(), query.slots())) {
      return walk.page(!takeTable(walk, rows, query.table(), query.slots(), rowsOf));
    }
  }

  private boolean takeTable(
      PageCollector walk,
      SeekingScan rows,
      Bytes table,
      SlotRange slots,
      IntFunction<KeyRange> rowsOf) {
    for (int from = slots.from(); from < slots.to(); from += COUNTED_SLOTS) {
      SlotRange part = new SlotRange(from, Math.min(from + COUNTED_SLOTS, slots.to()));
      for (SlotCount count : counts(table, part)) {
        if (count.records() <= walk.toSkip()) {
          walk.skip(count.records());
        } else if (take(walk, rows, rowsOf.apply(count.slot()))) {
          return true;
        }
      }
    }
    return false;
  }

  private List<SlotCount> counts(Bytes table, SlotRange slots) {
    List<SlotCount> counts = new ArrayList<>();
    KeyRange range = Catalogue.slotsOf(table, slots);
    try (StorageCursor rows = Catalogues.tables(context).first(range, false, COUNTED_SLOTS)) {
      while (rows.next()) {
        counts.add(new SlotCount(Catalogue.slotOf(rows.key()), Catalogue.countOf(rows.value())));
      }
    }
    return counts;
  }

  /** One page of a scan, after the query's cursor. */
  KvResult scan(KvQuery.Scan query) {
    PageCollector walk = new PageCollector(context, 0, query.size(), query.withValues());
    walk.allowShortPage();
    if (query.namesOnly()) {
      walk.takeNamesOnly(DueRecords.read(context, query.size()));
    }
    Optional<RecordKind> kind =
        query.table().isEmpty()
            ? Optional.of(RecordKind.KEY)
            : Catalogues.kindOf(context, query.table());
    return walk.scanPage(kind.isEmpty() || !takeScanned(walk, query, kind.get()));
  }

  private boolean takeScanned(PageCollector walk, KvQuery.Scan query, RecordKind kind) {
    int first = query.after().map(place -> slotAt(kind, place)).orElse(0);
    int last = query.before().map(place -> slotAt(kind, place)).orElse(Slot.COUNT - 1);
    SlotRange slots = new SlotRange(first, Math.max(first, last + 1));
    try (SeekingScan rows = scanOf(kind, slots)) {
      if (kind.inTable()) {
        IntFunction<KeyRange> rowsOf =
            slot -> rest(query, RowKeys.table(kind, slot, query.table(), query.prefix()));
        return takeTable(walk, rows, query.table(), slots, rowsOf);
      }
      if (query.prefix().isEmpty()) {
        return take(walk, rows, rest(query, RowKeys.keys(slots)));
      }
      for (int slot = first; slot <= last; slot++) {
        if (take(walk, rows, rest(query, RowKeys.keysWithPrefix(slot, query.prefix())))) {
          return true;
        }
      }
      return false;
    }
  }

  /** The last slot whose rows begin at or before {@code place}, which may be any bytes; else 0. */
  private static int slotAt(RecordKind kind, Bytes place) {
    int slot = 0;
    for (int step = Slot.COUNT / 2; step > 0; step /= 2) {
      slot += RowKeys.slot(kind, slot + step).from().compareTo(place) <= 0 ? step : 0;
    }
    return slot;
  }

  /** The part of {@code range} within the query's bounds. */
  private static KeyRange rest(KvQuery.Scan query, KeyRange range) {
    KeyRange rest = query.after().isPresent() ? behind(range, query.after().get()) : range;
    return query.before().isPresent() ? before(rest, query.before().get()) : rest;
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

  private SeekingScan scanOf(RecordKind kind, SlotRange slots) {
    return new SeekingScan(context.view(), RowKeys.slot(kind, slots.to()).from());
  }

  private boolean take(PageCollector walk, SeekingScan rows, KeyRange range) {
    return !range.isEmpty() && walk.takeAll(context.view(), rows.over(range));
  }
}
