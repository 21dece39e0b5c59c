package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.StreamId;
import io.raftwood.kv.StreamPart;
import io.raftwood.kv.StreamPart.Counters;
import io.raftwood.kv.StreamPart.Entry;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * A stream as its view shows it; its rows are described in {@code docs/internals/formats}. A walk
 * goes on while its predicate holds, and answers whether it came to the end.
 */
public sealed class FoundStream permits StoredStream {
  /** The first byte of each of its rows. */
  static final int FORMAT = 1;

  /** The kind of the rows of groups, by name. */
  static final int GROUPS = 1;

  /** The kind of the rows within groups, by the group's serial number. */
  static final int IN_GROUPS = 2;

  final FoundObject object;
  long length;
  StreamId firstId;
  Counters counters = Counters.NONE;
  long groupCount;

  /** Of the group that was created last. */
  long groupSerial;

  FoundStream(FoundObject object) {
    this.object = object;
    this.length = object.size();
    this.firstId = length == 0 ? StreamId.MIN : StreamId.read(new ByteReader(object.floor()));
    if (!object.detail().isEmpty()) {
      ByteReader detail = new ByteReader(object.detail());
      counters = Counters.read(detail);
      groupCount = detail.varint();
      groupSerial = detail.varint();
    }
  }

  /** {@code object}, which is a stream. */
  public static FoundStream of(FoundObject object) {
    return new FoundStream(object);
  }

  /** What stands behind the format in one of its rows. */
  static ByteReader reader(Bytes row) {
    ByteReader reader = new ByteReader(row);
    if (row.isEmpty() || reader.u8() != FORMAT) {
      throw new StorageException("not a row of a stream in format 1: " + row);
    }
    return reader;
  }

  /** How many entries it has. */
  public long length() {
    return length;
  }

  /** The ID of its first entry; {@link StreamId#MIN} if it has none. */
  public StreamId firstId() {
    return firstId;
  }

  /** What it knows beyond its entries. */
  public Counters counters() {
    return counters;
  }

  /** How many consumer groups it has. */
  public long groupCount() {
    return groupCount;
  }

  /** The entry {@code id}, if there is one. */
  public Optional<Entry> entry(StreamId id) {
    return entryRow(id).map(row -> Entry.read(id, reader(row)));
  }

  /** Whether there is an entry {@code id}. */
  public boolean has(StreamId id) {
    return entryRow(id).isPresent();
  }

  /** Rows before the first entry may be waiting for a purge. */
  private Optional<Bytes> entryRow(StreamId id) {
    return length == 0 || id.isBefore(firstId) ? Optional.empty() : object.view().get(key(id));
  }

  /** Whether an entry has a later ID than {@code id}. */
  public boolean hasEntryAfter(StreamId id) {
    return id.next().filter(from -> !ids(from, StreamId.MAX, false, any -> false)).isPresent();
  }

  /** Walks over the entries from {@code from} to {@code to}, both included. */
  public boolean entries(StreamId from, StreamId to, boolean backward, Predicate<Entry> more) {
    return rows(from, to, backward, (id, row) -> more.test(Entry.read(id, reader(row.value()))));
  }

  /** The same for their IDs. */
  public boolean ids(StreamId from, StreamId to, boolean backward, Predicate<StreamId> more) {
    return rows(from, to, backward, (id, row) -> more.test(id));
  }

  private boolean rows(
      StreamId from, StreamId to, boolean backward, BiPredicate<StreamId, StorageCursor> more) {
    StreamId least = from.max(firstId);
    StreamId most = to.min(counters.lastId());
    if (length == 0 || most.isBefore(least)) {
      return true;
    }
    KeyRange range = KeyRange.of(key(least), behind(key(most)));
    try (StorageCursor rows =
        backward ? object.view().scanBackward(range) : object.view().scan(range)) {
      while (rows.next()) {
        if (!more.test(StreamId.read(new ByteReader(ObjectKeys.suffixOf(rows.key()))), rows)) {
          return false;
        }
      }
    }
    return true;
  }

  /** The group {@code name}, if there is one. */
  public Optional<ConsumerGroup> group(Bytes name) {
    return groupRow(name).map(row -> new ConsumerGroup(object, name, row));
  }

  Optional<Bytes> groupRow(Bytes name) {
    return groupCount == 0 ? Optional.empty() : object.view().get(object.rowKey(GROUPS, name));
  }

  /** Walks over the groups by name, from {@code from} on. */
  public boolean groups(Bytes from, Predicate<ConsumerGroup> more) {
    KeyRange range =
        KeyRange.of(object.rowKey(GROUPS, from), object.rowKey(IN_GROUPS, Bytes.EMPTY));
    try (StorageCursor rows = object.view().scan(range)) {
      while (rows.next()) {
        if (!more.test(new ConsumerGroup(object, ObjectKeys.suffixOf(rows.key()), rows.value()))) {
          return false;
        }
      }
    }
    return true;
  }

  /** How many entries {@code group} has yet to read; {@link StreamPart#UNKNOWN} if that is so. */
  public long lag(ConsumerGroup group) {
    long read =
        group.entriesRead() != StreamPart.UNKNOWN && !mayHaveGapsFrom(group.lastDelivered())
            ? group.entriesRead()
            : addedUpTo(group.lastDelivered());
    if (counters.entriesAdded() == 0) {
      return 0;
    }
    return read == StreamPart.UNKNOWN ? read : Math.max(0, counters.entriesAdded() - read);
  }

  /** What a group that had read {@code entriesRead} has read with its next entry {@code id}. */
  public long readWith(long entriesRead, StreamId id) {
    return entriesRead != StreamPart.UNKNOWN && !mayHaveGapsFrom(id)
        ? StreamPart.increment(entriesRead)
        : addedUpTo(id);
  }

  private boolean mayHaveGapsFrom(StreamId id) {
    return length > 0 && !counters.maxDeletedId().isBefore(id.max(firstId));
  }

  /** How many entries were ever added up to {@code id}. Only near the ends is that known. */
  private long addedUpTo(StreamId id) {
    long added = counters.entriesAdded();
    if (counters.lastId().isBefore(id)) {
      return StreamPart.UNKNOWN;
    }
    if (length == 0 || id.equals(counters.lastId())) {
      return added;
    }
    if (firstId.isBefore(id) || mayHaveGapsFrom(firstId)) {
      return StreamPart.UNKNOWN;
    }
    return added - length + (id.equals(firstId) ? 1 : 0);
  }

  Bytes key(StreamId id) {
    return object.rowKey(ObjectKeys.ELEMENTS, id.bytes());
  }

  /** The first key after {@code key}. */
  static Bytes behind(Bytes key) {
    return key.concat(Bytes.of(0));
  }
}
