package io.raftwood.kv.object;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.EventName;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.RecordLocation;
import io.raftwood.kv.row.RecordRow;
import io.raftwood.kv.row.RowKeys;
import io.raftwood.kv.row.StoredRecord;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.raft.machine.ApplyContext;
import java.util.Optional;

/**
 * One key within a command of another family. It shows what was there when it was made, so a
 * command that has changed a key makes another one to look at it again.
 */
public final class StoredKey {
  private final ApplyContext context;
  private final StoredRecord record;
  private final Optional<FoundKey> found;

  /** The key {@code name} as it is for the command of {@code context}. */
  public StoredKey(ApplyContext context, Bytes name) {
    this(context, new StoredRecord(context, RecordId.key(name)));
  }

  /** Like the constructor, for a command that does not call {@link FoundKey#value}. */
  public static StoredKey withoutValue(ApplyContext context, Bytes name) {
    return new StoredKey(context, StoredRecord.withoutValue(context, RecordId.key(name)));
  }

  private StoredKey(ApplyContext context, StoredRecord record) {
    this.context = context;
    this.record = record;
    this.found = record.liveAt(context.clockMillis()).map(FoundKey::new);
  }

  /** The key of the row that a write to the key {@code name} replaces. */
  public static Bytes row(Bytes name, int level) {
    RecordId id = RecordId.key(name);
    return RecordLocation.isByName(level) ? RowKeys.named(id) : RowKeys.record(id);
  }

  /** The key as the command found it; empty if absent or expired. */
  public Optional<FoundKey> found() {
    return found;
  }

  /**
   * Gives the key a value.
   *
   * @param value 0..{@link KvLimits#VALUE_BYTES_MAX} bytes
   * @param expiryMillis the replicated time from which on it counts as absent; 0 = never
   */
  public void write(Bytes value, long expiryMillis) {
    context.budget().take(value.length());
    long version = KvLimits.versionAfter(found.map(FoundKey::version).orElse(0L));
    record.write(
        RecordRow.of(version, context.revision(), expiryMillis, value), StoredObject::giveWay);
  }

  /**
   * Writes {@code part} at {@code offset} of the value, which is padded with zeros up to there. The
   * key keeps its expiry. {@link #found} is void afterwards.
   *
   * @return the value's length
   */
  public int overwrite(int offset, Bytes part) {
    int length = Math.max(found.map(FoundKey::length).orElse(0), offset + part.length());
    MemoryMeter.useValue(length);
    context.budget().take(length);
    if (found.isPresent()) {
      record.overwrite(offset, part);
    } else {
      RecordRow empty = RecordRow.of(1, 0, 0, Bytes.EMPTY);
      record.write(empty.with(1, context.revision(), offset, part), StoredObject::giveWay);
    }
    return length;
  }

  /** Writes the value and reports {@code event}. */
  public void write(Bytes value, long expiryMillis, EventName event) {
    write(value, expiryMillis);
    report(event);
  }

  /** Gives the key another value and the expiry that it has, and reports {@code event}. */
  public void replace(Bytes value, EventName event) {
    write(value, found.map(FoundKey::expiryMillis).orElse(0L), event);
  }

  public void report(EventName event) {
    record.report(event);
  }

  /** Removes the key, if it was there. */
  public void remove() {
    if (found.isPresent()) {
      record.remove();
    }
  }
}
