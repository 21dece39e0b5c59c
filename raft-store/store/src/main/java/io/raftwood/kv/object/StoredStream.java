package io.raftwood.kv.object;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Counters;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Optional;

/** A stream within a command. Changes are complete with {@link StoredObject#save}. */
public final class StoredStream extends FoundStream {
  private final ApplyContext context;
  private final StorageBatch batch;
  private final StoredObject stored;

  /** Wraps {@code stored}, which must exist and be a stream. */
  public StoredStream(ApplyContext context, StoredObject stored) {
    super(stored.found().orElseThrow());
    this.context = context;
    this.batch = context.batch();
    this.stored = stored;
  }

  public StoredObject head() {
    return stored;
  }

  @Override
  boolean readsOpenEnded() {
    return Feature.FEWER_LOOKUPS.isEnabledAt(context.level());
  }

  /** Adds an entry whose ID is after the last one. */
  public void append(Entry entry) {
    long added = StreamPart.increment(counters.entriesAdded());
    counters = new Counters(entry.id(), counters.maxDeletedId(), added);
    put(entry, Optional.empty());
  }

  /** Writes an entry that the counters cover, in the place of the row {@code old}. */
  void put(Entry entry, Optional<Bytes> old) {
    stored.elements().put(key(entry.id()), old, Bytes.of(FORMAT).concat(entry.value()));
    firstId = length == 0 ? entry.id() : firstId.min(entry.id());
    length += old.isEmpty() ? 1 : 0;
    reshape();
  }

  /** Removes the entry {@code id}; returns whether there was one. */
  public boolean delete(StreamId id) {
    Optional<Bytes> old = entryRow(id);
    if (old.isEmpty()) {
      return false;
    }
    stored.elements().remove(key(id), old.get());
    if (--length == 0) {
      firstId = StreamId.MIN;
    } else if (id.equals(firstId)) {
      idsAfter(id, 1, this::beginAt);
    }
    StreamId deleted = counters.maxDeletedId().max(id);
    count(new Counters(counters.lastId(), deleted, counters.entriesAdded()));
    return true;
  }

  private boolean beginAt(StreamId id) {
    firstId = id;
    return false;
  }

  /**
   * Removes the first {@code count} entries, from 1.
   *
   * @param known their IDs, or only some of them; then a purge removes the rows
   * @param kept the ID of the entry after them, unless they are all
   * @param bytes as {@link #sizes} gives them, of these entries or, if {@code ofRest}, of the
   *     others
   */
  public void trim(
      long count, List<StreamId> known, Optional<StreamId> kept, long bytes, boolean ofRest) {
    if (ofRest) {
      stored.elements().discountAllBut(bytes);
    } else {
      stored.elements().discount(bytes);
    }
    if (known.size() == count && context.budget().takeRemoved(count)) {
      known.forEach(id -> stored.elements().removeDiscounted(key(id)));
    } else {
      Bytes end = kept.map(this::key).orElseGet(() -> behind(key(counters.lastId())));
      ObjectPurge.askPart(batch, object.row().number(), KeyRange.of(key(firstId), end));
    }
    length -= count;
    firstId = kept.orElse(StreamId.MIN);
    reshape();
  }

  /** Whether trimmed entries wait for a purge, which would take a new one among them along. */
  public boolean isBeingPurged() {
    return ObjectPurge.hasPart(
        batch, object.row().number(), object.rowKey(ObjectKeys.ELEMENTS, Bytes.EMPTY));
  }

  /** Sets the counters, which cover all entries. */
  public void count(Counters next) {
    counters = next;
    reshape();
  }

  /** The group {@code name} for changing, if there is one. */
  public Optional<StoredGroup> storedGroup(Bytes name) {
    return groupRow(name).map(row -> new StoredGroup(batch, object, name, row));
  }

  /** Adds a group whose name is new. */
  public void create(StreamPart.Group group) {
    groupCount++;
    groupSerial++;
    Bytes row = StoredGroup.row(group, groupSerial, 0, IdChain.empty(Bytes.EMPTY));
    batch.put(object.rowKey(GROUPS, group.name()), row);
    reshape();
  }

  /** Removes a group. A purge removes its consumers and pending entries. */
  public void destroy(ConsumerGroup group) {
    batch.delete(object.rowKey(GROUPS, group.name()));
    if (group.consumerCount() > 0) {
      ObjectPurge.askPart(batch, object.row().number(), KeyRange.prefix(group.prefix));
    }
    groupCount--;
    reshape();
  }

  private void reshape() {
    ByteWriter detail = new ByteWriter().raw(counters.value());
    stored.reshape(
        length,
        (length == 0 ? StreamId.MAX : firstId).bytes(),
        detail.varint(groupCount).varint(groupSerial).toBytes());
  }
}
