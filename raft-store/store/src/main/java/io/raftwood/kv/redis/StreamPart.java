package io.raftwood.kv.redis;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import java.util.ArrayList;
import java.util.List;

/**
 * A part of a stream: its counters, an entry, a group, a consumer or a pending entry. An {@link
 * ElementItem} carries one part as its element and value, specified in {@code
 * docs/internals/formats}. Constructors throw {@link MalformedBytesException} for what no stream
 * can have.
 */
public sealed interface StreamPart {
  /** Most bytes of the name of a group or consumer: rows of pending entries repeat it. */
  int NAME_BYTES_MAX = 1024;

  /** Most fields of an entry. */
  int FIELDS_MAX = 40_000;

  /** Most bytes of an entry as {@link Entry#size} counts: it fits into the reply of a write. */
  int ENTRY_BYTES_MAX = 8_000_000;

  /** For a count of entries that is not known. */
  long UNKNOWN = -1;

  /** In the order in which a stream, and then each group, is archived. Ordinals are format. */
  enum Kind {
    /** {@link Counters}. */
    COUNTERS,
    /** {@link Entry}. */
    ENTRY,
    /** {@link Group}. */
    GROUP,
    /** {@link Consumer}. */
    CONSUMER,
    /** {@link Pending}. */
    PENDING
  }

  /** The part's identity within its stream. */
  Place place();

  /** The encoded fields that are not in {@link #place}. */
  Bytes value();

  /**
   * Where a part stands in its stream.
   *
   * @param group empty for counters and entries
   * @param name an ID, or the name of a consumer; empty for counters and groups
   */
  record Place(Kind kind, Bytes group, Bytes name) {
    /** Reads the element of an item. */
    public static Place decode(Bytes element) {
      ByteReader reader = new ByteReader(element);
      Kind kind = Kind.values()[reader.count(Kind.values().length - 1)];
      return new Place(kind, reader.sized(), reader.rest());
    }

    /** The element of an item. */
    public Bytes encode() {
      return new ByteWriter().u8(kind.ordinal()).sized(group).raw(name).toBytes();
    }

    public StreamId id() {
      return StreamId.read(new ByteReader(name));
    }
  }

  /**
   * A stream's metadata.
   *
   * @param lastId a new entry must have a later one
   * @param maxDeletedId the last that was deleted other than by trimming
   */
  record Counters(StreamId lastId, StreamId maxDeletedId, long entriesAdded) implements StreamPart {
    public static final Counters NONE = new Counters(StreamId.MIN, StreamId.MIN, 0);

    public Counters {
      require(entriesAdded >= 0, "a negative count of entries");
    }

    /** Reads {@link #value}. */
    public static Counters read(ByteReader reader) {
      return new Counters(StreamId.read(reader), StreamId.read(reader), reader.u64());
    }

    @Override
    public Place place() {
      return new Place(Kind.COUNTERS, Bytes.EMPTY, Bytes.EMPTY);
    }

    @Override
    public Bytes value() {
      ByteWriter writer = new ByteWriter(5 * Long.BYTES);
      return writer.raw(lastId.bytes()).raw(maxDeletedId.bytes()).u64(entriesAdded).toBytes();
    }
  }

  /**
   * An entry.
   *
   * @param fields names, each followed by its value
   */
  record Entry(StreamId id, List<Bytes> fields) implements StreamPart {
    private static final int FIELD_OVERHEAD = 8;

    public Entry {
      require(!id.equals(StreamId.MIN), "an entry with the ID 0-0");
      require(!fields.isEmpty() && fields.size() % 2 == 0, "an entry without pairs of fields");
      require(fits(fields), "an entry that is too large");
    }

    /** Whether an entry may have so many and so long {@code fields}. */
    public static boolean fits(List<Bytes> fields) {
      return fields.size() <= 2 * FIELDS_MAX && size(fields) <= ENTRY_BYTES_MAX;
    }

    /** The bytes of names and values, and 8 more for each. */
    public static long size(List<Bytes> fields) {
      long bytes = 0;
      for (Bytes field : fields) {
        bytes += field.length() + FIELD_OVERHEAD;
      }
      return bytes;
    }

    /** Reads {@link #value}. */
    public static Entry read(StreamId id, ByteReader reader) {
      List<Bytes> fields = new ArrayList<>();
      for (int left = reader.count(2 * FIELDS_MAX); left > 0; left--) {
        fields.add(reader.sized());
      }
      return new Entry(id, fields);
    }

    @Override
    public Place place() {
      return new Place(Kind.ENTRY, Bytes.EMPTY, id.bytes());
    }

    @Override
    public Bytes value() {
      ByteWriter writer = new ByteWriter((int) size(fields)).varint(fields.size());
      fields.forEach(writer::sized);
      return writer.toBytes();
    }
  }

  /**
   * A consumer group.
   *
   * @param entriesRead how many entries were ever added up to {@code lastDelivered}, or {@link
   *     #UNKNOWN}
   */
  record Group(Bytes name, StreamId lastDelivered, long entriesRead) implements StreamPart {
    public Group {
      requireName(name);
      require(entriesRead >= UNKNOWN, "a negative count of entries");
    }

    /** Reads {@link #value}. */
    public static Group read(Bytes name, ByteReader reader) {
      return new Group(name, StreamId.read(reader), reader.u64());
    }

    @Override
    public Place place() {
      return new Place(Kind.GROUP, name, Bytes.EMPTY);
    }

    @Override
    public Bytes value() {
      return new ByteWriter(3 * Long.BYTES).raw(lastDelivered.bytes()).u64(entriesRead).toBytes();
    }
  }

  /** A consumer, and when it last read or claimed. */
  record Consumer(Bytes group, Bytes name, long seenMillis) implements StreamPart {
    public Consumer {
      requireName(group);
      requireName(name);
      require(seenMillis >= 0, "a negative time");
    }

    @Override
    public Place place() {
      return new Place(Kind.CONSUMER, group, name);
    }

    @Override
    public Bytes value() {
      return new ByteWriter(Long.BYTES).u64(seenMillis).toBytes();
    }
  }

  /** An entry that was delivered and not yet acknowledged. The entry itself may be gone. */
  record Pending(Bytes group, StreamId id, Bytes consumer, long deliveredMillis, long deliveries)
      implements StreamPart {
    public Pending {
      requireName(group);
      requireName(consumer);
      require(!id.equals(StreamId.MIN), "a pending entry with the ID 0-0");
      require(deliveredMillis >= 0 && deliveries >= 0, "a negative time or count");
    }

    /** Reads {@link #value}. */
    public static Pending read(Bytes group, StreamId id, ByteReader reader) {
      return new Pending(group, id, reader.sized(), reader.varint(), reader.varint());
    }

    /** The time since the last delivery. */
    public long idleMillis(long nowMillis) {
      return Math.max(0, nowMillis - deliveredMillis);
    }

    @Override
    public Place place() {
      return new Place(Kind.PENDING, group, id.bytes());
    }

    @Override
    public Bytes value() {
      return new ByteWriter().sized(consumer).varint(deliveredMillis).varint(deliveries).toBytes();
    }
  }

  /**
   * The part in the element and value of an item.
   *
   * @throws MalformedBytesException when they are none
   */
  static StreamPart decode(Bytes element, Bytes value) {
    Place place = Place.decode(element);
    ByteReader reader = new ByteReader(value);
    StreamPart part =
        switch (place.kind()) {
          case COUNTERS -> Counters.read(reader);
          case ENTRY -> Entry.read(place.id(), reader);
          case GROUP -> Group.read(place.group(), reader);
          case CONSUMER -> new Consumer(place.group(), place.name(), reader.u64());
          case PENDING -> Pending.read(place.group(), place.id(), reader);
        };
    reader.expectEnd();
    require(part.place().equals(place), "a part of a stream with a name that it cannot have");
    return part;
  }

  /** {@code count + 1}, unless a client has set it to the largest number. */
  static long increment(long count) {
    return count == Long.MAX_VALUE ? count : count + 1;
  }

  private static void requireName(Bytes name) {
    require(name.length() <= NAME_BYTES_MAX, "a group or consumer with too long a name");
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw new MalformedBytesException(otherwise);
    }
  }
}
