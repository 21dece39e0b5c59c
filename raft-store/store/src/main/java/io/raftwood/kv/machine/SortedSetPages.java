package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.ScoreIndex;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageCursor;
import java.util.Optional;

/** Pages of sorted sets, in the order of the scores; O(log n + page) steps anywhere. */
record SortedSetPages(QueryContext context) {
  KvResult byRank(KvQuery.RangeByRank query) {
    return byScore(
        new KvQuery.RangeByScore(
            query.table(),
            Long.MIN_VALUE,
            Long.MAX_VALUE,
            query.offset(),
            query.size(),
            query.withScores(),
            query.reverse()));
  }

  KvResult byScore(KvQuery.RangeByScore query) {
    return refusal(query.table()).orElseGet(() -> page(query));
  }

  KvResult rank(KvQuery.RankOf query, RecordRow row) {
    long rank =
        new ScoreIndex(query.table())
            .rank(context.view(), StoredRecord.scoreOf(row), query.member());
    return new KvResult.Rank(
        query.reverse() ? behind(query.table(), Long.MAX_VALUE) - 1 - rank : rank, row.version());
  }

  private Optional<KvResult> refusal(Bytes table) {
    Optional<RecordKind> kind = Catalogues.kindOf(context, table);
    if (kind.isEmpty()) {
      return Optional.of(new KvResult.Absent());
    }
    return kind.get() == RecordKind.SORTED_SET_MEMBER
        ? Optional.empty()
        : Optional.of(new KvResult.WrongKind());
  }

  private KvResult page(KvQuery.RangeByScore query) {
    ScoreIndex index = new ScoreIndex(query.table());
    PageCollector walk =
        new PageCollector(context, query.offset(), query.size(), query.withScores());
    try (StorageCursor rows = behindOffset(index, query)) {
      boolean more = rows.next();
      walk.skip(more || query.offset() == 0 ? query.offset() : length(query));
      while (more) {
        Bytes key = rows.key();
        RecordId id = RecordId.scored(query.table(), index.member(key));
        if (walk.isFull() || !walk.take(key, id, new RecordRow(rows.value()))) {
          return walk.page(false);
        }
        more = rows.next();
      }
    }
    return walk.page(true);
  }

  /** The rows of the listing from its offset on. A first page needs no counts. */
  private StorageCursor behindOffset(ScoreIndex index, KvQuery.RangeByScore query) {
    // One more row tells whether the listing ends with the page.
    int expected = query.size() + 1;
    if (query.offset() == 0) {
      return index.between(context.view(), query.min(), query.max(), query.reverse(), expected);
    }
    if (query.reverse()) {
      long rank = Math.max(0, behind(query.table(), query.max()) - query.offset());
      return index.below(context.view(), rank, query.min(), expected);
    }
    long rank = before(query.table(), query.min()) + query.offset();
    return index.from(context.view(), rank, query.max(), expected);
  }

  /** The length of the listing, which costs descents through the index. */
  private long length(KvQuery.RangeByScore query) {
    return Math.max(0, behind(query.table(), query.max()) - before(query.table(), query.min()));
  }

  /** The rank of the first member with the score {@code min}. */
  private long before(Bytes table, long min) {
    return min == Long.MIN_VALUE ? 0 : new ScoreIndex(table).rank(context.view(), min);
  }

  /** The rank behind the last member with the score {@code max}. */
  private long behind(Bytes table, long max) {
    return max == Long.MAX_VALUE
        ? Catalogue.table(Catalogues.tables(context), table)
            .map(found -> found.figures().count())
            .orElse(0L)
        : before(table, max + 1);
  }
}
