package io.raftwood.kv.object;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Pending;
import io.raftwood.storage.StorageBatch;
import java.util.Optional;

/** A consumer group within a command. Each change is in the batch at once. */
public final class StoredGroup extends ConsumerGroup {
  private final StorageBatch batch;
  private final Bytes key;

  StoredGroup(StorageBatch batch, FoundObject stream, Bytes name, Bytes row) {
    super(stream, name, row);
    this.batch = batch;
    this.key = stream.rowKey(FoundStream.GROUPS, name);
  }

  static Bytes row(StreamPart.Group state, long serial, long consumers, IdChain pending) {
    ByteWriter writer = new ByteWriter().u8(FoundStream.FORMAT).raw(state.value());
    return pending.write(writer.varint(serial).varint(consumers)).toBytes();
  }

  /** Sets the group's read position. */
  public void advance(StreamId lastDelivered, long entriesRead) {
    state = new StreamPart.Group(name(), lastDelivered, entriesRead);
    store();
  }

  /** Notes when the consumer {@code name} was seen; returns whether it is new. */
  public boolean see(Bytes name, long millis) {
    Optional<Member> old = consumer(name);
    IdChain own = old.map(one -> one.pending).orElseGet(() -> IdChain.empty(chainPrefix(name)));
    store(name, millis, own);
    if (old.isEmpty()) {
      consumerCount++;
      store();
    }
    return old.isEmpty();
  }

  /** Removes a consumer and its pending entries. */
  public void remove(Member consumer) {
    pending(consumer, StreamId.MIN, entry -> acknowledge(entry.id()));
    batch.delete(consumerKey(consumer.name));
    consumerCount--;
    store();
  }

  /** Makes {@code entry} pending for its consumer, which must exist, replacing any other owner. */
  public void assign(Pending entry) {
    Optional<Pending> old = findPending(entry.id());
    if (old.filter(one -> one.consumer().equals(entry.consumer())).isEmpty()) {
      old.ifPresent(this::release);
      Member owner = consumer(entry.consumer()).orElseThrow();
      store(owner.name, owner.seenMillis, owner.pending.put(batch, entry.id(), Bytes.EMPTY));
    }
    pending = pending.put(batch, entry.id(), entry.value());
    store();
  }

  /** Makes {@code id} pending no longer; returns whether it was. */
  public boolean acknowledge(StreamId id) {
    Optional<Pending> old = findPending(id);
    old.ifPresent(this::removePending);
    return old.isPresent();
  }

  /** Like {@link #acknowledge}, for an entry that has just been read. */
  public void removePending(Pending entry) {
    release(entry);
    pending = pending.remove(batch, entry.id());
    store();
  }

  private void release(Pending entry) {
    Member owner = consumer(entry.consumer()).orElseThrow();
    store(owner.name, owner.seenMillis, owner.pending.remove(batch, entry.id()));
  }

  private void store(Bytes consumer, long seenMillis, IdChain own) {
    ByteWriter writer = new ByteWriter().u8(FoundStream.FORMAT).u64(seenMillis);
    batch.put(consumerKey(consumer), own.write(writer).toBytes());
  }

  private void store() {
    batch.put(key, row(state, serial, consumerCount, pending));
  }
}
