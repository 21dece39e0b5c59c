package io.raftwood.kv;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;

/** Field layouts shared by listings and their results. */
final class RecordLayouts {
  static final Layout<Bytes> BYTES = Layout.sized(0, Integer.MAX_VALUE);

  static final Layout<Bytes> TABLE =
      f -> {
        Bytes table = f.sized(bytes -> bytes);
        f.require(RecordFields.isTable(table), "table");
        return table;
      };

  /** A table, or empty for keys. */
  static final Layout<Bytes> TABLE_OR_KEYS =
      f -> f.flag(table -> !table.isEmpty()) ? f.field(table -> table, TABLE) : Bytes.EMPTY;

  static final Layout<NameRange> NAMES =
      f -> new NameRange(f.sized(NameRange::from), f.optional(NameRange::to, BYTES));

  static final Layout<RecordKind> KIND = kindFrom(RecordKind.KEY);
  static final Layout<RecordKind> TABLE_KIND = kindFrom(RecordKind.HASH_FIELD);

  private static final Layout<Bytes> NO_TABLE = f -> f.raw(bytes -> bytes, 0);

  private RecordLayouts() {}

  /** The table of records of {@code kind}. Keys have none, which takes no bytes. */
  static Layout<Bytes> tableOf(RecordKind kind) {
    return kind.inTable() ? TABLE : NO_TABLE;
  }

  private static Layout<RecordKind> kindFrom(RecordKind first) {
    int last = RecordKind.values().length - 1;
    return f -> {
      int number = f.u8(RecordKind::number);
      f.require(number >= first.number() && number <= last, "kind of record");
      return RecordKind.of(number);
    };
  }
}
