package io.raftwood.redis.rdb;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.redis.StreamId;
import io.raftwood.kv.redis.StreamPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads one stream. Each newer encoding adds to the one before it. */
final class StreamReader {
  private static final int ID_BYTES = 16;

  /** An ID, the offset of its consumer's name or 0, the time of delivery and the deliveries. */
  private static final int PENDING_BYTES = ID_BYTES + 3 * Long.BYTES;

  private static final String DAMAGED = "a stream is damaged";

  private final RdbInput in;
  private final int encoding;
  private final ValueSink sink;

  /** The current group's pending entries by ID, and then the names of its consumers. */
  private final Spool pending;

  private long pendingCount;
  private long length;
  private StreamId lastId = StreamId.MIN;

  StreamReader(RdbInput in, int encoding, Spool pending, ValueSink sink) {
    this.in = in;
    this.encoding = encoding;
    this.pending = pending;
    this.sink = sink;
  }

  void read() {
    in.repeat(this::node);
    RdbInput.require(in.length() == length || sink.refusal().isPresent(), DAMAGED);
    StreamId last = id();
    if (encoding >= RdbCodes.STREAM_COUNTERS) {
      // The first entry's ID.
      in.skipNumbers(2);
      sink.add(new StreamPart.Counters(last, id(), in.length()));
    } else {
      sink.add(new StreamPart.Counters(last, StreamId.MIN, length));
    }
    in.repeat(this::group);
    if (encoding >= RdbCodes.STREAM_PRODUCERS) {
      ForeignData.skipProducers(in);
    }
  }

  private StreamId id() {
    return new StreamId(in.number(), in.number());
  }

  private static StreamId rawId(RdbInput from) {
    return new StreamId(from.big(Long.BYTES), from.big(Long.BYTES));
  }

  /** A node's entries have their IDs relative to its own, and may share its field names. */
  private void node() {
    Bytes key = in.string(ID_BYTES).orElse(Bytes.EMPTY);
    RdbInput.require(key.length() == ID_BYTES, DAMAGED);
    StreamId base = StreamId.read(new ByteReader(key));
    PackedList list = new PackedList.Listpack(in);
    // The counts of live and deleted entries.
    list.number();
    list.number();
    long shared = list.number();
    List<Bytes> names = strings(list, shared);
    RdbInput.require(list.number() == 0, DAMAGED);
    list.repeat(() -> entry(list, base, shared, names));
  }

  private void entry(PackedList list, StreamId base, long shared, List<Bytes> names) {
    long flags = list.number();
    StreamId id = new StreamId(base.millis() + list.number(), base.sequence() + list.number());
    boolean shares = (flags & RdbCodes.ENTRY_SAME_FIELDS) != 0;
    List<Bytes> own = strings(list, shares ? shared : 2 * list.number());
    // The entry's length, for reading backward.
    list.number();
    if ((flags & RdbCodes.ENTRY_DELETED) != 0) {
      return;
    }
    RdbInput.require(lastId.isBefore(id), DAMAGED);
    lastId = id;
    length++;
    List<Bytes> fields = shares ? paired(names, own) : own;
    if (!fields.isEmpty() && StreamPart.Entry.fits(fields)) {
      sink.add(new StreamPart.Entry(id, fields));
    } else {
      sink.refuse("the stream has an entry that is too large");
    }
  }

  /** The next {@code count} strings; none if they are too large for an entry. */
  private static List<Bytes> strings(PackedList list, long count) {
    RdbInput.require(count >= 0, DAMAGED);
    List<Bytes> strings = new ArrayList<>();
    int room = count > 2 * StreamPart.FIELDS_MAX ? -1 : StreamPart.ENTRY_BYTES_MAX;
    for (long i = 0; i < count; i++) {
      Optional<Bytes> string = list.string(room);
      room = string.isEmpty() || room < 0 ? -1 : room - string.get().length();
      if (room >= 0) {
        strings.add(string.get());
      }
    }
    return room < 0 ? List.of() : strings;
  }

  private static List<Bytes> paired(List<Bytes> names, List<Bytes> values) {
    List<Bytes> fields = new ArrayList<>();
    for (int i = 0; i < Math.min(names.size(), values.size()); i++) {
      fields.add(names.get(i));
      fields.add(values.get(i));
    }
    return fields;
  }

  private Bytes name() {
    Optional<Bytes> name = in.string(StreamPart.NAME_BYTES_MAX);
    if (name.isEmpty()) {
      sink.refuse("the stream has a group or consumer with too long a name");
    }
    return name.orElse(Bytes.EMPTY);
  }

  private void group() {
    Bytes group = name();
    StreamId delivered = id();
    long read = encoding >= RdbCodes.STREAM_COUNTERS ? in.number() : StreamPart.UNKNOWN;
    sink.add(new StreamPart.Group(group, delivered, Math.max(StreamPart.UNKNOWN, read)));
    RdbOutput out = new RdbOutput(pending);
    in.repeat(() -> {
      in.keep(PENDING_BYTES);
      out.raw(rawId(in).bytes()).little(0).little(time()).little(in.length());
    });
    pendingCount = pending.size() / PENDING_BYTES;
    in.repeat(() -> consumer(group));
    if (encoding >= RdbCodes.STREAM_RELEASED) {
      // Entries that XNACK has released have no consumer; Redis shows an empty name.
      assignTo(Bytes.EMPTY);
    }
    addPending(group);
    pending.close();
  }

  private long time() {
    return Math.max(0, in.little(Long.BYTES));
  }

  private void consumer(Bytes group) {
    Bytes name = name();
    sink.add(new StreamPart.Consumer(group, name, time()));
    in.skip(encoding >= RdbCodes.STREAM_ACTIVE_TIMES ? Long.BYTES : 0);
    assignTo(name);
  }

  private void assignTo(Bytes consumer) {
    long owner = pending.size();
    in.keep(Long.BYTES + consumer.length());
    new RdbOutput(pending).little(consumer.length()).raw(consumer);
    in.repeat(() -> pending.overwrite(findUnassigned(rawId(in)) + ID_BYTES, owner));
  }

  /** In the order of their IDs: in any other, the store has to search for the place of each. */
  private void addPending(Bytes group) {
    RdbInput entries = pending.input(0, pendingCount * PENDING_BYTES);
    while (entries.remaining() > 0) {
      StreamId id = rawId(entries);
      long owner = entries.big(Long.BYTES);
      RdbInput.require(owner != 0, DAMAGED);
      int bytes = (int) pending.input(owner, Long.BYTES).little(Long.BYTES);
      Bytes consumer = pending.input(owner + Long.BYTES, bytes).bytes(bytes, bytes).orElseThrow();
      sink.add(
          new StreamPart.Pending(
              group, id, consumer, entries.little(Long.BYTES), entries.little(Long.BYTES)));
    }
  }

  private long findUnassigned(StreamId id) {
    long low = 0;
    long high = pendingCount;
    while (low < high) {
      long middle = (low + high) / 2;
      RdbInput found = pending.input(middle * PENDING_BYTES, PENDING_BYTES);
      int order = rawId(found).compareTo(id);
      if (order == 0) {
        RdbInput.require(found.big(Long.BYTES) == 0, DAMAGED);
        return middle * PENDING_BYTES;
      } else if (order < 0) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    throw new MalformedBytesException(DAMAGED);
  }
}
