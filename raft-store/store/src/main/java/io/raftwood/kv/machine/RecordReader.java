package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.object.FoundObject;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.level.Feature;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.machine.QueryContext;
import java.util.Optional;

/** Evaluates one query on records. */
record RecordReader(QueryContext context) implements KvQuery.Handler<KvResult> {
  @Override
  public KvResult get(KvQuery.Get query) {
    Optional<RecordRow> row = live(query.id());
    if (row.isEmpty()) {
      return absent(query.id());
    }
    RecordRow found = row.get();
    Bytes value = shownValue(query.id().kind(), found);
    return timed(found, new KvResult.Found(found.version(), found.modRevision(), value));
  }

  @Override
  public KvResult exist(KvQuery.Exist query) {
    Optional<RecordRow> row =
        RecordLocation.findWithoutValue(context, query.id())
            .filter(one -> one.liveAt(context.clock()));
    if (row.isEmpty()) {
      return absent(query.id());
    }
    RecordRow found = row.get();
    return timed(found, new KvResult.Exists(found.version(), found.modRevision()));
  }

  /** {@code result} with the time that {@code row} has left, if the feature level allows that. */
  private KvResult timed(RecordRow row, KvResult result) {
    return row.expiryMillis() == 0 || !Feature.TIME_LEFT.isEnabledAt(context.level())
        ? result
        : new KvResult.Expiring(context.clock().millisLeft(row.expiryMillis()), result);
  }

  @Override
  public KvResult observe(KvQuery.Observe query) {
    Position position = Position.read(context.view().unprefixed());
    KvResult found = get(new KvQuery.Get(query.id()));
    // Replicas at different points of the log differ in the time that is left.
    KvResult record = found instanceof KvResult.Expiring expiring ? expiring.record() : found;
    return new KvResult.Observed(position.index(), position.revision(), record);
  }

  @Override
  public KvResult rangeByRank(KvQuery.RangeByRank query) {
    return new SortedSetPages(context).byRank(query);
  }

  @Override
  public KvResult rangeByScore(KvQuery.RangeByScore query) {
    return new SortedSetPages(context).byScore(query);
  }

  @Override
  public KvResult rankOf(KvQuery.RankOf query) {
    RecordId id = RecordId.scored(query.table(), query.member());
    return live(id)
        .map(row -> new SortedSetPages(context).rank(query, row))
        .orElseGet(() -> absent(id));
  }

  @Override
  public KvResult listRecords(KvQuery.ListRecords query) {
    return new RecordPages(context).listRecords(query);
  }

  @Override
  public KvResult listTable(KvQuery.ListTable query) {
    return new RecordPages(context).listTable(query);
  }

  @Override
  public KvResult scan(KvQuery.Scan query) {
    return new RecordPages(context).scan(query);
  }

  @Override
  public KvResult range(KvQuery.Range query) {
    return new NamePages(context).range(query);
  }

  @Override
  public KvResult countRange(KvQuery.CountRange query) {
    return new NamePages(context).count(query);
  }

  @Override
  public KvResult countAll(KvQuery.CountAll query) {
    return Catalogue.totals(context.view());
  }

  @Override
  public KvResult countTable(KvQuery.CountTable query) {
    return new TablePages(Catalogues.tables(context)).one(query.table());
  }

  @Override
  public KvResult countTables(KvQuery.CountTables query) {
    return new TablePages(Catalogues.tables(context)).behind(query.after(), query.size());
  }

  /** A record's value as clients see it. */
  static Bytes shownValue(RecordKind kind, RecordRow row) {
    return kind == RecordKind.SORTED_SET_MEMBER
        ? DecimalText.format(StoredRecord.scoreOf(row))
        : row.value();
  }

  private KvResult absent(RecordId id) {
    if (id.kind() == RecordKind.KEY) {
      return isObject(id.name()) ? new KvResult.WrongKind() : new KvResult.Absent();
    }
    Optional<RecordKind> kind = Catalogues.kindOf(context, id.table());
    boolean other = kind.isPresent() && kind.get() != id.kind();
    return other ? new KvResult.WrongKind() : new KvResult.Absent();
  }

  /** The totals are cached, and spare a group without objects the lookup. */
  private boolean isObject(Bytes name) {
    return Feature.WRONG_KIND_KEYS.isEnabledAt(context.level())
        && Catalogue.objects(context.view()).count() > 0
        && FoundObject.find(context, name).isPresent();
  }

  private Optional<RecordRow> live(RecordId id) {
    Optional<RecordRow> row = RecordLocation.find(context, id);
    return row.isPresent() && row.get().liveAt(context.clock()) ? row : Optional.empty();
  }
}
