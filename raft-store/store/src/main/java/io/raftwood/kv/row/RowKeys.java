package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageException;
import java.util.List;
import java.util.Optional;

/**
 * The row keys of records and of the expiry index. There are two orders, by slot and by name. In
 * that of slots a row has key space, slot, then table and NUL for records of tables, then the name.
 * Pure functions.
 */
public final class RowKeys {
  /** Sorted sets have several orders of rows; this byte behind the slot is the one by member. */
  public static final int BY_MEMBER = 0;

  /**
   * Kinds whose records have a row in the order of slots and one in that of names, as their key
   * spaces follow each other.
   */
  static final List<RecordKind> BY_SLOT =
      List.of(RecordKind.KEY, RecordKind.HASH_FIELD, RecordKind.SET_MEMBER);

  /** The rows of the kinds in {@link #BY_SLOT} in slot order. */
  public static final KeyRange POINTERS =
      KeyRange.of(Keyspace.KV.range().from(), Keyspace.SORTED_SET.range().from());

  /** The rows of the kinds in {@link #BY_SLOT} in name order. */
  public static final KeyRange BY_NAME =
      KeyRange.of(Keyspace.KV_BY_NAME.range().from(), Keyspace.OBJECT.range().from());

  private static final int SLOT_END = 3;
  private static final int EXPIRY_HEADER_BYTES = 1 + Long.BYTES;

  private RowKeys() {}

  /** The key of a record's row in the order of slots. */
  public static Bytes record(RecordId id) {
    int table = id.kind().inTable() ? id.table().length() + 2 : 0;
    ByteWriter writer = new ByteWriter(SLOT_END + table + id.name().length());
    head(writer, id.kind(), id.slot());
    if (id.kind().inTable()) {
      writer.raw(id.table()).u8(0);
    }
    return writer.raw(id.name()).toBytes();
  }

  /**
   * The record whose row has the key {@code rowKey}.
   *
   * @throws StorageException when it is not the key of a record's row; a fault
   */
  public static RecordId recordId(Bytes rowKey) {
    RecordKind kind = kindOf(rowKey);
    boolean ordered = kind == RecordKind.SORTED_SET_MEMBER;
    int start = ordered ? SLOT_END + 1 : SLOT_END;
    if (rowKey.length() <= start || ordered && !isByMember(rowKey)) {
      throw notARecord(rowKey);
    }
    return kind.inTable() ? inTable(kind, rowKey, start) : RecordId.key(rowKey.slice(start));
  }

  /**
   * The key of a record's row in the order of names. A sorted set lies in one slot, so its members
   * have one row for both orders.
   */
  public static Bytes named(RecordId id) {
    if (id.kind() == RecordKind.SORTED_SET_MEMBER) {
      return record(id);
    }
    int length = 2 + id.table().length() + id.name().length();
    return named(new ByteWriter(length), id.kind(), id.table()).raw(id.name()).toBytes();
  }

  /** All records of a kind, and of a table unless they are keys, in the order of their names. */
  public static KeyRange named(RecordKind kind, Bytes table, NameRange names) {
    return kind == RecordKind.SORTED_SET_MEMBER
        ? names(kind, Slot.of(table), table, names)
        : within(named(new ByteWriter(2 + table.length()), kind, table).toBytes(), names);
  }

  /** What the keys of {@link #named(RecordKind, Bytes, NameRange)} have before the name. */
  public static Bytes named(RecordKind kind, Bytes table) {
    return named(kind, table, NameRange.ALL).from();
  }

  /**
   * The record whose row, in either order, has the key {@code rowKey}.
   *
   * @throws StorageException when it is not the key of a record's row; a fault
   */
  public static RecordId anyId(Bytes rowKey) {
    int order = rowKey.length() < 2 ? -1 : rowKey.at(0) - Keyspace.KV_BY_NAME.tag();
    if (order < 0 || order >= BY_SLOT.size()) {
      return recordId(rowKey);
    }
    RecordKind kind = BY_SLOT.get(order);
    return kind.inTable() ? inTable(kind, rowKey, 1) : RecordId.key(rowKey.slice(1));
  }

  private static ByteWriter named(ByteWriter writer, RecordKind kind, Bytes table) {
    writer.u8(Keyspace.KV_BY_NAME.tag() + BY_SLOT.indexOf(kind));
    return kind.inTable() ? writer.raw(table).u8(0) : writer;
  }

  private static KeyRange within(Bytes all, NameRange names) {
    Optional<Bytes> to = names.to().map(all::concat);
    return new KeyRange(all.concat(names.from()), to.isPresent() ? to : all.behindPrefix());
  }

  private static RecordId inTable(RecordKind kind, Bytes rowKey, int start) {
    int end = start;
    while (end < rowKey.length() && rowKey.at(end) != 0) {
      end++;
    }
    if (end == start || end + 1 >= rowKey.length()) {
      throw notARecord(rowKey);
    }
    return new RecordId(kind, rowKey.slice(start, end), rowKey.slice(end + 1));
  }

  /** The table of a sorted set's row of any order. */
  public static Bytes sortedSetOf(Bytes rowKey) {
    return inTable(RecordKind.SORTED_SET_MEMBER, rowKey, SLOT_END + 1).table();
  }

  /** Whether such a row is a member's own. */
  public static boolean isByMember(Bytes rowKey) {
    return rowKey.at(SLOT_END) == BY_MEMBER;
  }

  /** All records of {@code kind} in {@code slot}. */
  public static KeyRange slot(RecordKind kind, int slot) {
    return KeyRange.prefix(head(new ByteWriter(4), kind, slot).toBytes());
  }

  /** The records of a table in {@code slot} whose names begin with {@code prefix}. */
  public static KeyRange table(RecordKind kind, int slot, Bytes table, Bytes prefix) {
    ByteWriter writer = new ByteWriter(8 + table.length() + prefix.length());
    return KeyRange.prefix(head(writer, kind, slot).raw(table).u8(0).raw(prefix).toBytes());
  }

  /** The records of {@code kind} in {@code slot}, of a table unless they are keys, by name. */
  static KeyRange names(RecordKind kind, int slot, Bytes table, NameRange names) {
    ByteWriter writer = head(new ByteWriter(8 + table.length()), kind, slot);
    return within((kind.inTable() ? writer.raw(table).u8(0) : writer).toBytes(), names);
  }

  /** All keys (records without a table) in {@code slots}. */
  public static KeyRange keys(SlotRange slots) {
    return KeyRange.of(
        head(new ByteWriter(4), RecordKind.KEY, slots.from()).toBytes(),
        head(new ByteWriter(4), RecordKind.KEY, slots.to()).toBytes());
  }

  /** The keys (records without a table) in {@code slot} that begin with {@code prefix}. */
  public static KeyRange keysWithPrefix(int slot, Bytes prefix) {
    ByteWriter writer = new ByteWriter(4 + prefix.length());
    return KeyRange.prefix(head(writer, RecordKind.KEY, slot).raw(prefix).toBytes());
  }

  /** The key of the expiry index's row for the record at {@code rowKey}; its value is empty. */
  public static Bytes expiry(long expiryMillis, Bytes rowKey) {
    return new ByteWriter(EXPIRY_HEADER_BYTES + rowKey.length())
        .u8(Keyspace.EXPIRY.tag())
        .u64(expiryMillis)
        .raw(rowKey)
        .toBytes();
  }

  /** All rows of the expiry index whose time has come at {@code clockMillis}. */
  public static KeyRange expiredAt(long clockMillis) {
    return KeyRange.of(expiry(0, Bytes.EMPTY), expiry(clockMillis + 1, Bytes.EMPTY));
  }

  /** The time in a key of the expiry index. */
  public static long expiryMillis(Bytes expiryKey) {
    ByteReader reader = new ByteReader(expiryKey);
    reader.u8();
    return reader.u64();
  }

  /** The record's row key in a key of the expiry index. */
  public static Bytes expiringRow(Bytes expiryKey) {
    return expiryKey.slice(EXPIRY_HEADER_BYTES);
  }

  private static ByteWriter head(ByteWriter writer, RecordKind kind, int slot) {
    writer.u8(keyspace(kind).tag()).u16(slot);
    return kind == RecordKind.SORTED_SET_MEMBER ? writer.u8(BY_MEMBER) : writer;
  }

  private static Keyspace keyspace(RecordKind kind) {
    switch (kind) {
      case HASH_FIELD:
        return Keyspace.HASH;
      case SET_MEMBER:
        return Keyspace.SET;
      case SORTED_SET_MEMBER:
        return Keyspace.SORTED_SET;
      default:
        return Keyspace.KV;
    }
  }

  private static RecordKind kindOf(Bytes rowKey) {
    for (RecordKind kind : RecordKind.values()) {
      if (!rowKey.isEmpty() && rowKey.at(0) == keyspace(kind).tag()) {
        return kind;
      }
    }
    throw notARecord(rowKey);
  }

  private static StorageException notARecord(Bytes rowKey) {
    return new StorageException("not the key of a record's row: " + rowKey);
  }
}
