package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Pending;
import io.raftwood.raft.machine.AscendingLookups;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * A consumer group of a stream, as its view shows it. Each pending entry is in two chains: the
 * group's and its consumer's. Walks are as in {@link FoundStream}.
 */
public sealed class ConsumerGroup permits StoredGroup {
  private static final int CONSUMERS = 0;
  private static final int PENDING = 1;
  private static final int PENDING_BY_CONSUMER = 2;

  private final StorageView view;

  /** Unique among the stream's groups, so that a destroyed group's rows cannot interfere. */
  final long serial;

  /** The key prefix of all rows within the group. */
  final Bytes prefix;

  StreamPart.Group state;
  long consumerCount;
  IdChain pending;

  /** A consumer of the group. */
  public static final class Member {
    final Bytes name;
    final long seenMillis;
    final IdChain pending;

    Member(Bytes name, long seenMillis, IdChain pending) {
      this.name = name;
      this.seenMillis = seenMillis;
      this.pending = pending;
    }

    public Bytes name() {
      return name;
    }

    /** When the consumer last read or claimed. */
    public long seenMillis() {
      return seenMillis;
    }

    /** The number of this consumer's pending entries. */
    public long pendingCount() {
      return pending.size();
    }
  }

  ConsumerGroup(FoundObject stream, Bytes name, Bytes row) {
    ByteReader reader = FoundStream.reader(row);
    this.view = stream.view();
    this.state = StreamPart.Group.read(name, reader);
    this.serial = reader.varint();
    this.prefix = stream.rowKey(FoundStream.IN_GROUPS, new ByteWriter().u64(serial).toBytes());
    this.consumerCount = reader.varint();
    this.pending = IdChain.read(prefix.concat(Bytes.of(PENDING)), reader);
  }

  public Bytes name() {
    return state.name();
  }

  /** Entries after this ID have not been delivered to the group. */
  public StreamId lastDelivered() {
    return state.lastDelivered();
  }

  /** See {@link StreamPart.Group#entriesRead}. */
  public long entriesRead() {
    return state.entriesRead();
  }

  public long consumerCount() {
    return consumerCount;
  }

  public long pendingCount() {
    return pending.size();
  }

  /** The ID of the first pending entry, if there are any. */
  public StreamId firstPending() {
    return pending.first();
  }

  /** The ID of the last pending entry. */
  public StreamId lastPending() {
    return pending.last();
  }

  public Optional<Member> consumer(Bytes name) {
    return view.get(consumerKey(name)).map(row -> member(name, row));
  }

  /** Walks over the consumers by name, from {@code from} on. */
  public boolean consumers(Bytes from, Predicate<Member> more) {
    try (StorageCursor rows = view.scan(KeyRange.of(consumerKey(from), pending.prefix()))) {
      while (rows.next()) {
        if (!more.test(member(rows.key().slice(prefix.length() + 1), rows.value()))) {
          return false;
        }
      }
    }
    return true;
  }

  public Optional<Pending> findPending(StreamId id) {
    return pending.find(view, id).map(this::decode);
  }

  /** Walks over the pending entries from {@code from} on. */
  public boolean pending(StreamId from, Predicate<Pending> more) {
    return pending.walk(view, isDense(pending), from, link -> more.test(decode(link)));
  }

  /** Walks over one consumer's pending entries from {@code from} on. */
  public boolean pending(Member consumer, StreamId from, Predicate<Pending> more) {
    boolean dense = isDense(consumer.pending);
    try (AscendingLookups rows = pending.lookups(view, dense)) {
      return consumer.pending.walk(
          view, dense, from, link -> more.test(decode(pending.get(rows, link.id()))));
    }
  }

  /** Whether {@code chain} has much of what the group has read; the rest may be tombstones. */
  private boolean isDense(IdChain chain) {
    return entriesRead() != StreamPart.UNKNOWN
        && entriesRead() <= chain.size() * AscendingLookups.ROWS_PER_LOOKUP;
  }

  private Pending decode(IdChain.Link link) {
    return Pending.read(name(), link.id(), new ByteReader(link.payload()));
  }

  private Member member(Bytes name, Bytes row) {
    ByteReader reader = FoundStream.reader(row);
    return new Member(name, reader.u64(), IdChain.read(chainPrefix(name), reader));
  }

  Bytes consumerKey(Bytes name) {
    return new ByteWriter().raw(prefix).u8(CONSUMERS).raw(name).toBytes();
  }

  Bytes chainPrefix(Bytes consumer) {
    return new ByteWriter().raw(prefix).u8(PENDING_BY_CONSUMER).sized(consumer).toBytes();
  }
}
