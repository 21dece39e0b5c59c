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
import io.raftwood.kv.object.StoredObject;
import io.raftwood.kv.row.Catalogues;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordMove;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.SharedMark;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.level.Feature;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntConsumer;

/**
 * Applies one command on records.
 *
 * @param expired is told the database of each expired key or object that is purged
 */
record RecordWriter(ApplyContext context, IntConsumer expired)
    implements KvCommand.Handler<KvResult> {

  @Override
  public KvResult put(KvCommand.Put command) {
    StoredRecord record = stored(command.id(), command.expectedVersion());
    Optional<StoredObject> object = objectInPlaceOf(command.id(), record);
    if (isInTheWay(object)) {
      return new KvResult.WrongKind();
    }
    long current = liveVersion(record);
    Optional<KvResult> refusal = refusal(command.id(), record, current, command.expectedVersion());
    if (refusal.isPresent()) {
      return refusal.get();
    }
    if (!fits(command.id(), command.value())) {
      return new KvResult.AboveLimit();
    }
    markIfKey(command.id());
    return new KvResult.Stored(write(record, current, command.ttl(), command.value(), object));
  }

  /** In database 0 only keys count towards the limit. */
  private boolean fits(RecordId id, Bytes value) {
    long size = (long) id.name().length() + value.length();
    return context.database() == 0
        ? id.kind() != RecordKind.KEY || KeyLimitMachine.limits(context).fits(size)
        : context.limits().fits(size);
  }

  /** The object that has the name of the key {@code id}, expired or not. */
  private Optional<StoredObject> objectInPlaceOf(RecordId id, StoredRecord record) {
    return id.kind() == RecordKind.KEY && !record.exists()
        ? StoredObject.stored(context, id.name())
        : Optional.empty();
  }

  private boolean isInTheWay(Optional<StoredObject> object) {
    return Feature.WRONG_KIND_KEYS.isEnabledAt(context.level())
        && object.flatMap(StoredObject::found).isPresent();
  }

  private void markIfKey(RecordId written) {
    if (written.kind() == RecordKind.KEY && context.database() == 0) {
      SharedMark.set(context);
    }
  }

  @Override
  public KvResult setScore(KvCommand.SetScore command) {
    StoredRecord record = new StoredRecord(context, command.id());
    OptionalLong score = liveScore(record);
    long current = liveVersion(record);
    if (isUnchanged(command, record, score, current)) {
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

  /**
   * Setting an equal score is not a write. hustdb's rule ignores its expiry and a stale version.
   */
  private boolean isUnchanged(
      KvCommand.SetScore command, StoredRecord record, OptionalLong score, long current) {
    if (command.change() != ScoreChange.SET || !score.equals(OptionalLong.of(command.score()))) {
      return false;
    }
    long expected = command.expectedVersion();
    if (!command.renews() || !Feature.RENEWED_SCORES.isEnabledAt(context.level())) {
      return expected <= current;
    }
    long now = context.clockMillis();
    long expiry = record.liveAt(now).orElseThrow().expiryMillis();
    return (expected == 0 || expected == current)
        && command.ttl().expiryMillis(now, expiry) == expiry;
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
      return absent(command.id(), record);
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
  public KvResult expire(KvCommand.Expire command) {
    RecordId id = command.id();
    StoredRecord summary = StoredRecord.withoutValue(context, id);
    Optional<RecordRow> live = summary.liveAt(context.clockMillis());
    if (live.isEmpty()) {
      return absent(id, summary);
    }
    long current = live.get().version();
    if (command.expectedVersion() != 0 && command.expectedVersion() != current) {
      return new KvResult.VersionMismatch(current);
    }
    if (live.get().expiryMillis() == 0 && command.seconds() == 0) {
      return new KvResult.NoExpiry();
    }
    return live.get().expiryMillis() != 0 && command.ifNone()
        ? new KvResult.Stored(current)
        : rewrite(id, live.get(), command.seconds());
  }

  /** The expiry shares a row with the value, which the command does not carry. */
  private KvResult rewrite(RecordId id, RecordRow summary, long seconds) {
    if (!context.budget().isLeft()) {
      return new KvResult.Crowded();
    }
    context.budget().take(summary.valueLength());
    MemoryMeter.useValue(summary.valueLength());
    StoredRecord record = new StoredRecord(context, id);
    long version = KvLimits.versionAfter(summary.version());
    long expiry = Ttl.after(seconds).expiryMillis(context.clockMillis(), 0);
    markIfKey(id);
    record.write(
        RecordRow.of(version, context.revision(), expiry, record.row().orElseThrow().value()),
        (_, _) -> {});
    record.report(seconds == 0 ? EventName.PERSIST : EventName.EXPIRE);
    return new KvResult.Stored(version);
  }

  private KvResult absent(RecordId id, StoredRecord record) {
    boolean other = isOtherKind(id, record) || isInTheWay(objectInPlaceOf(id, record));
    return other ? new KvResult.WrongKind() : new KvResult.Absent();
  }

  @Override
  public KvResult deleteRange(KvCommand.DeleteRange command) {
    return new RangeRemoval(context, expired).run(command);
  }

  @Override
  public KvResult purgeExpired(KvCommand.PurgeExpired command) {
    return new GroupPurge(context, expired).run(command.limit());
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
    return write(record, current, ttl, value, Optional.empty());
  }

  private long write(
      StoredRecord record, long current, Ttl ttl, Bytes value, Optional<StoredObject> replaced) {
    long version = KvLimits.versionAfter(current);
    long now = context.clockMillis();
    long expiry = ttl.expiryMillis(now, record.liveAt(now).map(RecordRow::expiryMillis).orElse(0L));
    record.write(
        RecordRow.of(version, context.revision(), expiry, value),
        (same, name) -> replaced.ifPresent(StoredObject::dropForGood));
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
