package io.raftwood.kv.machine;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.DecimalText;
import io.raftwood.change.EventName;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommand.ScoreChange;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.Ttl;
import io.raftwood.kv.object.ObjectPurge;
import io.raftwood.kv.object.PurgeBudget;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.ForeignRows;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.DryRun;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;

/**
 * Applies one command on records.
 *
 * @param expired is run for each expired key or object that is purged
 */
record RecordWriter(ApplyContext context, Runnable expired) implements KvCommand.Handler<KvResult> {
  /** Scatters revisions (Fibonacci hashing): a steady load adds the same number between purges. */
  private static final long TURN_FACTOR = 0x9e3779b97f4a7c15L;

  @Override
  public KvResult put(KvCommand.Put command) {
    StoredRecord record = stored(command.id(), command.expectedVersion());
    long current = liveVersion(record);
    Optional<KvResult> refusal = refusal(command.id(), record, current, command.expectedVersion());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    markIfKey(command.id());
    return new KvResult.Stored(write(record, current, command.ttl(), command.value()));
  }

  private void markIfKey(RecordId written) {
    if (written.kind() == RecordKind.KEY) {
      SharedMark.set(context);
    }
  }

  @Override
  public KvResult setScore(KvCommand.SetScore command) {
    StoredRecord record = new StoredRecord(context, command.id());
    OptionalLong score = liveScore(record);
    long current = liveVersion(record);
    if (isUnchanged(command, score, current)) {
      return new KvResult.Stored(current);
    }
    Optional<KvResult> refusal = refusal(command.id(), record, current, command.expectedVersion());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    try {
      long next = changed(score.orElse(0), command.change(), command.score());
      Bytes value = StoredRecord.scoreValue(next);
      return new KvResult.Stored(write(record, current, command.ttl(), value));
    } catch (ArithmeticException e) {
      return new KvResult.OutOfRange();
    }
  }

  /** Setting an equal score is not a write, if the expected version is at most the current one. */
  private static boolean isUnchanged(KvCommand.SetScore command, OptionalLong score, long current) {
    return command.change() == ScoreChange.SET
        && score.isPresent()
        && score.getAsLong() == command.score()
        && command.expectedVersion() <= current;
  }

  private static long changed(long score, ScoreChange change, long by) {
    switch (change) {
      case ADD:
        return Math.addExact(score, by);
      case SUBTRACT:
        return Math.subtractExact(score, by);
      default:
        return by;
    }
  }

  @Override
  public KvResult increment(KvCommand.Increment command) {
    StoredRecord record = StoredRecord.withoutValue(context, command.id());
    long current = liveVersion(record);
    Optional<KvResult> refusal = refusal(command.id(), record, current, command.expectedVersion());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    OptionalLong number =
        record.liveAt(context.clockMillis()).map(RecordWriter::number).orElse(OptionalLong.of(0));
    if (number.isEmpty()) {
      return new KvResult.NotANumber();
    }
    try {
      long sum = Math.addExact(number.getAsLong(), command.delta());
      Bytes value = DecimalText.format(sum);
      return new KvResult.Incremented(sum, write(record, current, command.ttl(), value));
    } catch (ArithmeticException e) {
      return new KvResult.OutOfRange();
    }
  }

  private static OptionalLong number(RecordRow row) {
    return row.valueLength() > RecordLocation.SHORT_VALUE_BYTES
        ? OptionalLong.empty()
        : DecimalText.parse(row.value());
  }

  /**
   * A conditional write reads only the summary: if refused, it leaves a large value for each line
   * of a batch to read again. An unconditional write replaces the value and skips that lookup.
   */
  private StoredRecord stored(RecordId id, long expectedVersion) {
    return expectedVersion == 0
        ? new StoredRecord(context, id)
        : StoredRecord.withoutValue(context, id);
  }

  @Override
  public KvResult delete(KvCommand.Delete command) {
    StoredRecord record = stored(command.id(), command.expectedVersion());
    long current = liveVersion(record);
    if (current == 0) {
      return isOtherKind(command.id(), record) ? new KvResult.WrongKind() : new KvResult.Absent();
    }
    if (command.expectedVersion() != 0 && command.expectedVersion() != current) {
      return new KvResult.VersionMismatch(current);
    }
    markIfKey(command.id());
    record.remove();
    record.report(EventName.DEL);
    return new KvResult.Deleted(current);
  }

  @Override
  public KvResult purgeExpired(KvCommand.PurgeExpired command) {
    List<Integer> due = dueDatabases();
    if (due.isEmpty()) {
      return purge(0, command.limit());
    }
    // Database 0 and one other share the limit. The others take turns, so that none starves.
    int turn = due.get((int) ((context.revision() * TURN_FACTOR >>> Integer.SIZE) % due.size()));
    KvResult.Purged first = purge(0, command.limit() / 2);
    KvResult.Purged other = purge(turn, command.limit() - first.removed());
    return new KvResult.Purged(
        first.removed() + other.removed(), first.more() || other.more() || due.size() > 1);
  }

  /** The databases other than 0 that have something to purge. */
  private List<Integer> dueDatabases() {
    if (!Feature.DATABASES.isEnabledAt(context.level())) {
      return List.of();
    }
    return Databases.used(context.batch()).stream()
        .filter(database -> database != 0 && isDue(Databases.in(database, context.batch())))
        .toList();
  }

  private boolean isDue(StorageView database) {
    return ExpiryPurger.due(database, context.clockMillis()).isPresent();
  }

  private KvResult.Purged purge(int database, int limit) {
    return new RecordWriter(Databases.in(database, context), expired)
        .purge(
            limit,
            due ->
                DryRun.eachKey(
                        due,
                        limit,
                        (scratch, key) ->
                            new RecordWriter(scratch, () -> {})
                                .removeExpired(key, new PurgeBudget(limit, scratch.level())))
                    .in(scratch -> Databases.in(database, scratch))
                    .expectIn(context));
  }

  /** Tells {@code begins} what earlier purges, committed or not, have left of the expiry index. */
  private KvResult.Purged purge(int limit, Consumer<KeyRange> begins) {
    PurgeBudget budget = new PurgeBudget(limit, context.level());
    KeyRange due = RowKeys.expiredAt(context.clockMillis());
    try (StorageCursor cursor = context.batch().scan(due)) {
      for (boolean first = true; cursor.next(); first = false) {
        if (first) {
          begins.accept(new KeyRange(cursor.key(), due.to()));
        }
        if (!budget.isLeft() || !removeExpired(cursor.key(), budget)) {
          return new KvResult.Purged(limit - budget.rowsLeft(), true);
        }
      }
    }
    int removed = limit - budget.rowsLeft();
    KvResult.Purged elements = ObjectPurge.run(context.batch(), limit - removed);
    return new KvResult.Purged(removed + elements.removed(), elements.more());
  }

  /** Removes a record, an object or fields; returns false if expired fields may be left. */
  private boolean removeExpired(Bytes expiryKey, PurgeBudget budget) {
    Bytes rowKey = RowKeys.expiringRow(expiryKey);
    if (ForeignRows.isForeign(context.ownership(), rowKey)) {
      // The owning group reports the expiry, and trimming deletes the other rows here.
      context.batch().delete(expiryKey);
      budget.take(rowKey.length());
      return true;
    }
    if (ObjectKeys.isHead(rowKey)) {
      return purgeObject(new StoredObject(context, ObjectKeys.name(rowKey)), budget);
    }
    RecordId id = RowKeys.recordId(rowKey);
    StoredRecord record = new StoredRecord(context, id);
    record.remove();
    if (id.kind() == RecordKind.KEY) {
      expired.run();
    }
    budget.take(
        id.name().length() + record.row().map(RecordRow::valueLength).orElse(0).longValue());
    return true;
  }

  private boolean purgeObject(StoredObject object, PurgeBudget budget) {
    if (object.found().isEmpty()) {
      if (!object.endsByFields()) {
        expired.run();
      }
      object.dropForGood();
      budget.take(0);
      return true;
    }
    int before = budget.rowsLeft();
    object.purgeFields(budget);
    if (budget.rowsLeft() == before) {
      // The field that was due has been renewed or removed. The visit still counts.
      budget.take(0);
    }
    return budget.isLeft();
  }

  @Override
  public KvResult moveRecords(KvCommand.MoveRecords command) {
    return RecordMove.step(context.batch(), command.limit());
  }

  private Optional<KvResult> refusal(
      RecordId id, StoredRecord record, long current, long expectedVersion) {
    if (isOtherKind(id, record)) {
      return Optional.of(new KvResult.WrongKind());
    }
    boolean met = expectedVersion == 0 || expectedVersion == current;
    return met ? Optional.empty() : Optional.of(new KvResult.VersionMismatch(current));
  }

  /** A table is of one kind; a record that exists proves that it is of its own. */
  private boolean isOtherKind(RecordId id, StoredRecord record) {
    if (id.kind() == RecordKind.KEY || record.exists()) {
      return false;
    }
    Optional<RecordKind> kind = Catalogues.kindOf(context.asQuery(), id.table());
    return kind.isPresent() && kind.get() != id.kind();
  }

  private long write(StoredRecord record, long current, Ttl ttl, Bytes value) {
    long version = KvLimits.versionAfter(current);
    long now = context.clockMillis();
    long expiry = ttl.expiryMillis(now, record.liveAt(now).map(RecordRow::expiryMillis).orElse(0L));
    record.write(RecordRow.of(version, context.revision(), expiry, value), StoredObject::giveWay);
    record.report(EventName.SET);
    return version;
  }

  private OptionalLong liveScore(StoredRecord record) {
    Optional<RecordRow> live = record.liveAt(context.clockMillis());
    return live.isPresent()
        ? OptionalLong.of(StoredRecord.scoreOf(live.get()))
        : OptionalLong.empty();
  }

  /** The version of a record that exists now, else 0. */
  private long liveVersion(StoredRecord record) {
    return record.liveAt(context.clockMillis()).map(RecordRow::version).orElse(0L);
  }
}
