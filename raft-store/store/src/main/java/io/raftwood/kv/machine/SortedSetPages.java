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
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;

/** Pages of sorted sets, in the order of the scores; O(log n + page) steps anywhere. */
record SortedSetPages(QueryContext context) {
  KvResult byRank(KvQuery.RangeByRank query) {
    return refusal(query.table())
        .orElseGet(() -> {
          PageCollector walk = walk(query.offset(), query.size(), query.withScores());
          return query.reverse()
              ? descending(walk, query.table(), Long.MIN_VALUE, Long.MAX_VALUE)
              : pageFrom(walk, query.table(), 0, Long.MAX_VALUE);
        });
  }

  KvResult byScore(KvQuery.RangeByScore query) {
    return refusal(query.table())
        .orElseGet(() -> {
          PageCollector walk = walk(query.offset(), query.size(), query.withScores());
          if (query.reverse()) {
            return descending(walk, query.table(), query.min(), query.max());
          }
          ScoreIndex index = new ScoreIndex(query.table());
          if (query.offset() == 0) {
            StorageCursor rows = index.fromScore(context.view(), query.min());
            return page(walk, index, rows, score -> score <= query.max(), () -> 0);
          }
          long first = index.rank(context.view(), query.min());
          return pageFrom(walk, query.table(), first, query.max());
        });
  }

  KvResult rank(KvQuery.RankOf query, RecordRow row) {
    long rank =
        new ScoreIndex(query.table())
            .rank(context.view(), StoredRecord.scoreOf(row), query.member());
    return new KvResult.Rank(
        query.reverse() ? behind(query.table(), Long.MAX_VALUE) - 1 - rank : rank, row.version());
  }

  private KvResult descending(PageCollector walk, Bytes table, long min, long max) {
    ScoreIndex index = new ScoreIndex(table);
    long end = behind(table, max);
    StorageCursor rows = index.below(context.view(), Math.max(0, end - walk.toSkip()));
    return page(
        walk,
        index,
        rows,
        score -> score >= min,
        () -> Math.max(0, end - index.rank(context.view(), min)));
  }

  private PageCollector walk(long offset, int size, boolean withScores) {
    return new PageCollector(context, offset, size, withScores);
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

  /** A page of the members that begin at rank {@code first} and end with the score {@code max}. */
  private KvResult pageFrom(PageCollector walk, Bytes table, long first, long max) {
    ScoreIndex index = new ScoreIndex(table);
    StorageCursor rows = index.from(context.view(), first + walk.toSkip());
    return page(
        walk, index, rows, score -> score <= max, () -> Math.max(0, behind(table, max) - first));
  }

  /**
   * A page of {@code rows}, which begin behind the offset.
   *
   * @param length of the listing; asked only if its end is before the offset, since it costs a walk
   *     through the index
   */
  private KvResult page(
      PageCollector walk,
      ScoreIndex index,
      StorageCursor rows,
      LongPredicate listed,
      LongSupplier length) {
    try (rows) {
      boolean more = rows.next() && listed.test(index.score(rows.key()));
      walk.skip(more ? walk.toSkip() : length.getAsLong());
      while (more) {
        RecordId id = RecordId.scored(index.table(), index.member(rows.key()));
        if (walk.isFull() || !walk.take(rows.key(), id, new RecordRow(rows.value()))) {
          return walk.page(false);
        }
        more = rows.next() && listed.test(index.score(rows.key()));
      }
    }
    return walk.page(true);
  }

  /** The rank behind the last member with the score {@code max}. */
  private long behind(Bytes table, long max) {
    return max == Long.MAX_VALUE
        ? Catalogue.table(Catalogues.tables(context), table)
            .map(found -> found.figures().count())
            .orElse(0L)
        : new ScoreIndex(table).rank(context.view(), max + 1);
  }
}
