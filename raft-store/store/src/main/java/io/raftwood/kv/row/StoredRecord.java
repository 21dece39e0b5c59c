package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageException;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * The writer of one record; also maintains the expiry index, the statistics and its sorted set's
 * score index. Used within one command.
 */
public final class StoredRecord {
  private final ApplyContext context;
  private final StorageBatch batch;
  private final RecordId id;

  /** The row key in slot order. */
  private final Bytes rowKey;

  /** The key of the row that holds the record; {@link #rowKey} if it has no row by name. */
  private final Bytes place;

  private final Optional<RecordRow> row;

  /** Whether the record is already stored at {@link #place}. */
  private final boolean inPlace;

  /** The record {@code id} as it is for the command of {@code context}. */
  public StoredRecord(ApplyContext context, RecordId id) {
    this(context, id, false);
  }

  /** Like the constructor, but a large value may be left unread. */
  public static StoredRecord withoutValue(ApplyContext context, RecordId id) {
    return new StoredRecord(context, id, Feature.RECORD_SUMMARIES.isEnabledAt(context.level()));
  }

  private StoredRecord(ApplyContext context, RecordId id, boolean bySummary) {
    this.context = context;
    this.batch = context.batch();
    this.id = id;
    this.rowKey = RowKeys.record(id);
    this.place = RecordLocation.isByName(context.level()) ? RowKeys.named(id) : rowKey;
    Optional<Optional<RecordRow>> known = RecordLocation.recall(batch, id);
    if (known.isPresent()) {
      this.row = known.get();
      this.inPlace = row.isPresent();
      return;
    }
    if (bySummary) {
      Optional<Bytes> bySlot = batch.get(rowKey);
      this.inPlace = bySlot.filter(RecordLocation::isPointer).isPresent();
      this.row = bySlot.map(found -> RecordLocation.withoutValue(batch, id, found));
    } else {
      Optional<RecordRow> placed = RecordLocation.row(batch, place);
      this.inPlace = placed.isPresent();
      boolean elsewhere = !inPlace && !place.equals(rowKey) && RecordMove.isInProgress(batch);
      this.row = elsewhere ? RecordLocation.row(batch, rowKey) : placed;
    }
    if (inPlace || row.isEmpty()) {
      RecordLocation.note(batch, id, row);
    }
  }

  /** The row unless it has expired at {@code clockMillis}. */
  public Optional<RecordRow> liveAt(long clockMillis) {
    return row.isPresent() && row.get().liveAt(clockMillis) ? row : Optional.empty();
  }

  /** The row, expired or not. */
  public Optional<RecordRow> row() {
    return row;
  }

  /** Whether there is a row, expired or not. */
  public boolean exists() {
    return row.isPresent();
  }

  /**
   * Writes the record.
   *
   * @param newKey is given the name if this creates a key, to remove whatever else has that name
   */
  public void write(RecordRow next, BiConsumer<ApplyContext, Bytes> newKey) {
    checkLimit(next);
    boolean indexed =
        row.isPresent()
            && row.get().expiryMillis() == next.expiryMillis()
            && Feature.FEWER_LOOKUPS.isEnabledAt(context.level());
    if (row.isEmpty()) {
      Catalogues.change(context, id, Catalogue.figures(context.database(), id, next));
      if (id.kind() == RecordKind.KEY) {
        newKey.accept(context, id.name());
      }
    } else {
      Catalogues.change(
          context,
          id,
          Catalogue.figures(context.database(), id, next)
              .minus(Catalogue.figures(context.database(), id, row.get())));
      if (!indexed) {
        forgetExpiry(row.get());
      }
      if (!row.get().liveAt(context.clockMillis())) {
        reportRemoved(row.get(), ChangeType.EXPIRED);
      }
    }
    reportWritten(next);
    if (next.expiryMillis() != 0 && !indexed) {
      context.budget().notePurgeable(1);
      batch.put(RowKeys.expiry(next.expiryMillis(), rowKey), Bytes.EMPTY);
    }
    batch.put(place, next.encoded());
    RecordLocation.note(batch, id, Optional.of(next));
    if (!place.equals(rowKey)) {
      writePointer(next);
    }
    if (id.kind() == RecordKind.SORTED_SET_MEMBER) {
      writeScore(next);
    }
  }

  /**
   * Writes {@code part} into the value of the record, which is live. A large value may be changed
   * in place, so the old {@link #row} is void afterwards.
   */
  public void overwrite(int offset, Bytes part) {
    RecordRow old = row.orElseThrow();
    long version = KvLimits.versionAfter(old.version());
    boolean summed = !RecordLocation.pointer(old, context.level()).isEmpty();
    if (!inPlace || !summed || offset + part.length() > old.valueLength()) {
      write(old.with(version, context.revision(), offset, part), (unused, name) -> {});
      return;
    }
    RecordRow next = old.overwrite(batch, place, version, context.revision(), offset, part);
    reportWritten(next);
    batch.put(rowKey, next.summary());
  }

  private void checkLimit(RecordRow next) {
    if (id.kind() == RecordKind.KEY && !context.limits().isNone()) {
      context.limits().check(liveAt(context.clockMillis()).map(this::size).orElse(0L), size(next));
    }
  }

  private long size(RecordRow of) {
    return Catalogue.figures(context.database(), id, of).size();
  }

  private void writePointer(RecordRow next) {
    Bytes pointer = RecordLocation.pointer(next, context.level());
    if (!inPlace || !pointer.equals(RecordLocation.pointer(row.orElseThrow(), context.level()))) {
      batch.put(rowKey, pointer);
    }
  }

  /** Removes the record, which exists. */
  public void remove() {
    remove(ChangeType.DELETED);
  }

  /** Like {@link #remove()}; watchers are told {@code why}, unless the record has expired. */
  public void remove(ChangeType why) {
    RecordRow stored = row.orElseThrow(() -> new StorageException("no row at " + rowKey));
    Catalogues.change(
        context, id, KvStats.ZERO.minus(Catalogue.figures(context.database(), id, stored)));
    forgetExpiry(stored);
    reportRemoved(stored, why);
    batch.delete(rowKey);
    RecordLocation.note(batch, id, Optional.empty());
    if (inPlace && !place.equals(rowKey)) {
      batch.delete(place);
    }
    if (id.kind() == RecordKind.SORTED_SET_MEMBER) {
      new ScoreIndex(id.table()).remove(batch, scoreOf(stored), id.name());
    }
  }

  private void reportWritten(RecordRow next) {
    if (id.kind() == RecordKind.SORTED_SET_MEMBER) {
      Bytes score = DecimalText.format(scoreOf(next));
      context.changes().put(subject(id), next.version(), next.expiryMillis(), score);
    } else {
      next.report(context.changes(), subject(id));
    }
  }

  private void reportRemoved(RecordRow stored, ChangeType why) {
    boolean live = stored.liveAt(context.clockMillis());
    ChangeType how = live ? why : ChangeType.EXPIRED;
    context.changes().removed(subject(id), how, stored.version());
    if (!live) {
      report(EventName.EXPIRED);
    }
  }

  /** Reports {@code event} if the record is a key: Redis clients see no others. */
  public void report(EventName event) {
    if (id.kind() == RecordKind.KEY) {
      context.changes().event(event, KeyEvent.STRING, id.name());
    }
  }

  public static ChangeTarget subject(RecordId id) {
    return new ChangeTarget(ChangeKind.of(id.kind().number()), id.table(), id.name());
  }

  /** The score in the row of a sorted set's member. */
  public static long scoreOf(RecordRow row) {
    if (row.value().length() != Long.BYTES) {
      throw new StorageException("not a score: " + row.value());
    }
    return new ByteReader(row.value()).u64();
  }

  /** The value of the row of a sorted set's member. */
  public static Bytes scoreValue(long score) {
    return new ByteWriter(Long.BYTES).u64(score).toBytes();
  }

  private void writeScore(RecordRow next) {
    ScoreIndex index = new ScoreIndex(id.table());
    long score = scoreOf(next);
    Bytes indexed = next.encoded();
    if (row.isPresent() && scoreOf(row.get()) == score) {
      index.replace(batch, score, id.name(), indexed);
      return;
    }
    if (row.isPresent()) {
      index.remove(batch, scoreOf(row.get()), id.name());
    }
    index.insert(batch, score, id.name(), indexed);
  }

  private void forgetExpiry(RecordRow stored) {
    if (stored.expiryMillis() != 0) {
      batch.delete(RowKeys.expiry(stored.expiryMillis(), rowKey));
    }
  }
}
