package io.raftwood.kv.object;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import io.raftwood.kv.redis.StreamPart.Counters;
import io.raftwood.kv.redis.StreamPart.Entry;
import io.raftwood.kv.row.ObjectKeys;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A stream as its view shows it; its rows are described in {@code docs/internals/formats}. A walk
 * goes on while its predicate holds, and returns whether it came to the end.
 */
public sealed class FoundStream permits StoredStream {
  /** The first byte of each of its rows. */
  static final int FORMAT = 1;

  /** The kind of the rows of groups, by name. */
  static final int GROUPS = 1;

  /** The kind of the rows within groups, by the group's serial number. */
  static final int IN_GROUPS = 2;

  /** So few of the newest entries are read where they are buffered. */
  private static final int SHORT_WALK = 128;

  final FoundObject object;
  long length;
  StreamId firstId;
  Counters counters = Counters.NONE;
  long groupCount;

  /** The serial number of the most recently created group. */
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

  /** Wraps {@code object}, which must be a stream. */
  public static FoundStream of(FoundObject object) {
    return new FoundStream(object);
  }

  /** A reader of a stream's row, positioned after the format byte. */
  static ByteReader reader(Bytes row) {
    ByteReader reader = new ByteReader(row);
    if (row.isEmpty() || reader.u8() != FORMAT) {
      throw new StorageException("not a row of a stream in format 1: " + row);
    }
    return reader;
  }

  public long length() {
    return length;
  }

  /** The first entry's ID; {@link StreamId#MIN} if the stream is empty. */
  public StreamId firstId() {
    return firstId;
  }

  public Counters counters() {
    return counters;
  }

  public long groupCount() {
    return groupCount;
  }

  public Optional<Entry> entry(StreamId id) {
    return entryRow(id).map(row -> Entry.read(id, reader(row)));
  }

  /** Like {@link #entry}, but the entry is decoded only on demand. */
  public Optional<Supplier<Entry>> lazyEntry(StreamId id) {
    return entryRow(id).map(row -> () -> Entry.read(id, reader(row)));
  }

  public boolean has(StreamId id) {
    return entryRow(id).isPresent();
  }

  /** Rows before the first entry may be waiting for a purge. */
  Optional<Bytes> entryRow(StreamId id) {
    return length == 0 || id.isBefore(firstId) ? Optional.empty() : object.view().get(key(id));
  }

  /** Whether an entry has a later ID than {@code id}. */
  public boolean hasEntryAfter(StreamId id) {
    return id.next().filter(from -> !ids(from, StreamId.MAX, false, any -> false)).isPresent();
  }

  /** As {@link #hasEntryAfter}, but mostly without a cursor, and so at another price. */
  public boolean endsAfter(StreamId id) {
    return id.isBefore(counters.lastId()) && (has(counters.lastId()) || hasEntryAfter(id));
  }

  /** Walks over the entries after {@code id}. It may end after {@code wanted} of them. */
  public void entriesAfter(StreamId id, long wanted, Predicate<Entry> more) {
    rowsAfter(id, wanted, (found, row) -> more.test(Entry.read(found, reader(row.value()))));
  }

  /** Like {@link #entriesAfter}, but reads only the IDs. */
  public void idsAfter(StreamId id, long wanted, Predicate<StreamId> more) {
    rowsAfter(id, wanted, (found, row) -> more.test(found));
  }

  private void rowsAfter(StreamId id, long wanted, BiPredicate<StreamId, StorageCursor> more) {
    Function<KeyRange, StorageCursor> open =
        wanted <= SHORT_WALK
            ? range -> object.view().first(range, false, (int) wanted)
            : scan(false);
    StreamId last = counters.lastId();
    if (!readsOpenEnded()) {
      id.next().ifPresent(from -> rows(from, StreamId.MAX, open, more));
    } else if (length > 0 && id.isBefore(last)) {
      Bytes from = id.isBefore(firstId) ? key(firstId) : behind(key(id));
      walk(
          open.apply(KeyRange.of(from, behind(key(StreamId.MAX)))),
          (found, row) -> !last.isBefore(found) && more.test(found, row) && found.isBefore(last));
    }
  }

  /**
   * Whether a read begins exactly where the last one ended, and covers entries yet to be added. The
   * window that it leaves at apply then serves the next ones.
   */
  boolean readsOpenEnded() {
    return false;
  }

  private Function<KeyRange, StorageCursor> scan(boolean backward) {
    return backward ? object.view()::scanBackward : object.view()::scan;
  }

  /** Walks over the entries from {@code from} to {@code to}, both included. */
  public boolean entries(StreamId from, StreamId to, boolean backward, Predicate<Entry> more) {
    return rows(
        from, to, scan(backward), (id, row) -> more.test(Entry.read(id, reader(row.value()))));
  }

  /** Like {@link #entries}, but reads only the IDs. */
  public boolean ids(StreamId from, StreamId to, boolean backward, Predicate<StreamId> more) {
    return rows(from, to, scan(backward), (id, row) -> more.test(id));
  }

  /** Walks over the IDs of all entries, each with the bytes that it counts for. */
  public void sizes(boolean backward, BiPredicate<StreamId, Long> more) {
    rows(
        StreamId.MIN,
        StreamId.MAX,
        scan(backward),
        (id, row) -> more.test(id, ElementRows.bytes(object.type(), row.key(), row.value())));
  }

  private boolean rows(
      StreamId from,
      StreamId to,
      Function<KeyRange, StorageCursor> open,
      BiPredicate<StreamId, StorageCursor> more) {
    StreamId least = from.max(firstId);
    StreamId most = to.min(counters.lastId());
    if (length == 0 || most.isBefore(least)) {
      return true;
    }
    return walk(open.apply(KeyRange.of(key(least), behind(key(most)))), more);
  }

  private static boolean walk(StorageCursor rows, BiPredicate<StreamId, StorageCursor> more) {
    try (rows) {
      while (rows.next()) {
        if (!more.test(StreamId.read(new ByteReader(ObjectKeys.suffixOf(rows.key()))), rows)) {
          return false;
        }
      }
    }
    return true;
  }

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

  /** How many entries {@code group} has yet to read; {@link StreamPart#UNKNOWN} if unknown. */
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

  /** A group's new {@code entriesRead} after reading its next entry {@code id}. */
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
