package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.Ranged;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageCursor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The builder of one page of a range. For one thread, within one query. */
final class RangePage {
  private final KvQuery.Range query;
  private final QueryClock clock;
  private final ForeignRows foreign;
  private final boolean valued;
  private final List<Ranged> records = new ArrayList<>();
  private long bytes;
  private boolean full;
  private Optional<Bytes> skippedTo = Optional.empty();

  /** A page of the records that are unexpired for {@code context}. */
  RangePage(KvQuery.Range query, QueryContext context) {
    this.query = query;
    clock = context.clock();
    foreign = new ForeignRows(context.ownership());
    valued = query.withValues() && query.kind() != RecordKind.SET_MEMBER;
  }

  /** Whether the current row, that of {@code name}, is foreign. Many of those end the page. */
  boolean skips(StorageCursor rows, Bytes name) {
    boolean skips = foreign.skips(rows);
    if (skips && foreign.isExhausted()) {
      full = true;
      skippedTo = Optional.of(name);
    }
    return skips;
  }

  /** Takes the next record, unless it has expired or the page is full. */
  void take(Bytes name, RecordRow row) {
    if (full || !row.liveAt(clock)) {
      return;
    }
    full = records.size() == query.limit();
    if (full) {
      return;
    }
    Ranged next = ranged(name, row);
    bytes += next.bytes();
    full = bytes > KvLimits.RANGE_BYTES_MAX && !records.isEmpty();
    if (!full) {
      records.add(next);
    }
  }

  /** Whether the page is complete: a record did not fit, or too many rows were foreign. */
  boolean isFull() {
    return full;
  }

  private Ranged ranged(Bytes name, RecordRow row) {
    Optional<Bytes> folder = query.folderOf(name);
    if (folder.isPresent()) {
      return new Ranged(folder.get(), 0, 0, 0, Optional.empty());
    }
    long expiry = row.expiryMillis();
    return new Ranged(
        name,
        row.version(),
        row.modRevision(),
        expiry == 0 ? 0 : clock.millisLeft(expiry),
        valued ? Optional.of(RecordReader.shownValue(query.kind(), row)) : Optional.empty());
  }

  /** The page, when it is full or nothing is left to take. */
  KvResult result() {
    return new KvResult.Range(
        records, full && skippedTo.isEmpty() ? Optional.of(records.getLast().name()) : skippedTo);
  }
}
