package io.raftwood.kv;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;

/**
 * Fields of the formats that name one record, with their bounds. Every put and get passes here, so
 * they are read and written by hand, which is faster than a {@link io.raftwood.bytes.Layout}.
 * Writing throws {@link IllegalArgumentException}, reading {@link MalformedBytesException} when a
 * bound is broken.
 */
public final class RecordFields {
  /** Each kind has the tags from its number times this on. */
  static final int TAGS_PER_KIND = 16;

  private static final Ttl.Rule[] TTL_RULES = Ttl.Rule.values();

  private RecordFields() {}

  /** The kind whose tags {@code tag} is among; {@code tag} is below 64. */
  static RecordKind kindOf(int tag) {
    return RecordKind.of(tag / TAGS_PER_KIND);
  }

  /** The tag of {@code operation} (1..15) for records of {@code kind}. */
  static int tag(RecordKind kind, int operation) {
    return kind.number() * TAGS_PER_KIND + operation;
  }

  /** A writer with capacity for a tag, a record's name, and {@code payloadBytes} more. */
  static ByteWriter start(RecordId id, int format, int tag, int payloadBytes) {
    return new ByteWriter(2 + length(id) + payloadBytes).u8(format).u8(tag);
  }

  /** How many bytes {@link #writeId} writes. */
  static int length(RecordId id) {
    int table = id.kind().inTable() ? ByteWriter.sizedLength(id.table()) : 0;
    return table + ByteWriter.sizedLength(id.name());
  }

  static ByteWriter writeId(ByteWriter writer, RecordId id) {
    require(isName(id.kind(), id.name()), "name length");
    require(id.kind().inTable() || id.table().isEmpty(), "a key in a table");
    return (id.kind().inTable() ? writeTable(writer, id.table()) : writer).sized(id.name());
  }

  static RecordId readId(ByteReader reader, RecordKind kind) {
    Bytes table = kind.inTable() ? readTable(reader) : Bytes.EMPTY;
    Bytes name = reader.sized();
    if (!isName(kind, name)) {
      throw new MalformedBytesException("a name of " + name.length() + " bytes");
    }
    return new RecordId(kind, table, name);
  }

  private static ByteWriter writeTable(ByteWriter writer, Bytes table) {
    require(isTable(table), "table");
    return writer.sized(table);
  }

  private static Bytes readTable(ByteReader reader) {
    Bytes table = reader.sized();
    if (!isTable(table)) {
      throw new MalformedBytesException("a table name of " + table.length() + " bytes or with NUL");
    }
    return table;
  }

  static boolean isName(RecordKind kind, Bytes name) {
    return !name.isEmpty() && name.length() <= KvLimits.nameBytesMax(kind);
  }

  /** NUL ends a table's name in row keys, so it cannot be part of one. */
  static boolean isTable(Bytes table) {
    for (int i = 0; i < table.length(); i++) {
      if (table.at(i) == 0) {
        return false;
      }
    }
    return !table.isEmpty() && table.length() <= KvLimits.TABLE_BYTES_MAX;
  }

  static ByteWriter writeCondition(
      ByteWriter writer, long expectedVersion, Ttl ttl, boolean withRule) {
    require(ttl.isValid(), "time to live");
    writeVersion(writer, expectedVersion).varint(ttl.seconds());
    return withRule ? writer.u8(ttl.rule().ordinal()) : writer;
  }

  static ByteWriter writeVersion(ByteWriter writer, long version) {
    require(version >= 0 && version <= KvLimits.VERSION_MAX, "version");
    return writer.u32((int) version);
  }

  static long readVersion(ByteReader reader) {
    return Integer.toUnsignedLong(reader.u32());
  }

  static Ttl readTtl(ByteReader reader, boolean withRule) {
    long seconds = reader.varint();
    Ttl.Rule rule = withRule ? TTL_RULES[reader.count(TTL_RULES.length - 1)] : Ttl.Rule.CAPPED;
    Ttl ttl = new Ttl(rule, seconds);
    if (!ttl.isValid()) {
      throw new MalformedBytesException("a time to live of " + seconds + " by rule " + rule);
    }
    return ttl;
  }

  static Bytes readValue(ByteReader reader, boolean mayBeEmpty) {
    Bytes value = reader.sized();
    if (value.isEmpty() && !mayBeEmpty || value.length() > KvLimits.VALUE_BYTES_MAX) {
      throw new MalformedBytesException("a value of " + value.length() + " bytes");
    }
    return value;
  }

  /** Refuses what must not be encoded: in the log it would stop every node. */
  public static void require(boolean condition, String what) {
    if (!condition) {
      throw new IllegalArgumentException(what + " is out of bounds");
    }
  }
}
