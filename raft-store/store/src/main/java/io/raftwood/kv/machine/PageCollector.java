package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The builder of one page of a listing. For one thread, within one query. */
final class PageCollector {
  /** A page with a cursor ends after this many expired records. */
  private static final int EXPIRED_MAX = 10_000;

  private final QueryClock clock;
  private final ForeignRows foreign;
  private final long offset;
  private final int size;
  private final boolean withValues;
  private final List<Listed> records = new ArrayList<>();
  private long passed;
  private long bytes;
  private boolean tooLarge;
  private boolean mayBeShort;
  private Bytes last = Bytes.EMPTY;

  /** For a page of names alone: which rows have to be looked up for their expiry. */
  private Optional<Predicate<Bytes>> due = Optional.empty();

  /** A page of {@code size} records behind {@code offset} positions. */
  PageCollector(QueryContext context, long offset, int size, boolean withValues) {
    this.clock = context.clock();
    this.foreign = new ForeignRows(context.ownership());
    this.offset = offset;
    this.size = size;
    this.withValues = withValues;
  }

  /** The page has a cursor, so it may end among foreign or expired rows. */
  void allowShortPage() {
    mayBeShort = true;
  }

  /** The page shows no versions, so only the records that are {@code due} are looked up. */
  void takeNamesOnly(Predicate<Bytes> due) {
    this.due = Optional.of(due);
  }

  /** Positions left to skip. */
  long toSkip() {
    return offset - passed;
  }

  /** Passes by {@code positions} without looking, not more than {@link #toSkip}. */
  void skip(long positions) {
    passed += positions;
  }

  /** Passes by the current one of {@code rows}, while {@link #toSkip} is positive. */
  void skip(StorageCursor rows) {
    passed += foreign.skips(rows) ? 0 : 1;
  }

  boolean isFull() {
    return records.size() == size;
  }

  /**
   * Takes records until the rows or the page end. The rows are those of records, by slot.
   *
   * @param view where {@code rows} are from, at the same position
   * @return whether the page ended first: it is full in records or bytes, and more rows follow
   */
  boolean takeAll(StorageView view, StorageCursor rows) {
    while (rows.next()) {
      if (foreign.skips(rows)) {
        if (mayBeShort && foreign.isExhausted()) {
          last = rows.key();
          return true;
        }
      } else if (toSkip() > 0) {
        passed++;
      } else if (isFull() || hasPassedEnough() || !takeOne(view, rows)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasPassedEnough() {
    return mayBeShort && passed - records.size() >= EXPIRED_MAX && !clock.isOfEntry();
  }

  private boolean takeOne(StorageView view, StorageCursor rows) {
    RecordId id = RowKeys.recordId(rows.key());
    if (due.isPresent()) {
      boolean live =
          !due.get().test(rows.key())
              || RecordLocation.withoutValue(view, id, rows.value()).liveAt(clock);
      return (!live || add(new Listed(id, 0, Optional.empty()))) && pass(rows.key());
    }
    return take(
        rows.key(),
        id,
        withValues
            ? RecordLocation.of(view, id, rows.value())
            : RecordLocation.withoutValue(view, id, rows.value()));
  }

  /**
   * Takes one record, unless it has expired; its position counts in either case.
   *
   * @return whether it fitted into the page; if not, it is not passed
   */
  boolean take(Bytes rowKey, RecordId id, RecordRow row) {
    if (row.liveAt(clock)) {
      boolean valued = withValues && id.kind() != RecordKind.SET_MEMBER;
      Optional<Bytes> value =
          valued ? Optional.of(RecordReader.shownValue(id.kind(), row)) : Optional.empty();
      return add(new Listed(id, row.version(), value)) && pass(rowKey);
    }
    return pass(rowKey);
  }

  private boolean add(Listed listed) {
    bytes += listed.bytes();
    tooLarge = bytes > KvLimits.PAGE_BYTES_MAX && !records.isEmpty();
    return !tooLarge && records.add(listed);
  }

  private boolean pass(Bytes rowKey) {
    passed++;
    last = rowKey;
    return true;
  }

  /** The page, refused if it would have become too large. */
  KvResult page(boolean end) {
    return tooLarge
        ? new KvResult.PageTooLarge()
        : new KvResult.Page(List.copyOf(records), end, passed, Optional.empty());
  }

  /** The page of a scan: never refused, but ended before the record that does not fit. */
  KvResult scanPage(boolean end) {
    Optional<Bytes> place = end ? Optional.empty() : Optional.of(last);
    return new KvResult.Page(List.copyOf(records), end, 0, place);
  }
}
