package io.raftwood.kv.row;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvResult.TableStats;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.raft.machine.RowMemo;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.Optional;

/**
 * The catalogue: rows that list the tables and count what is stored, exact at every revision
 * ({@code docs/internals/formats}). Counted are the rows of records, expired ones until they are
 * purged. Pure functions over the tablet; {@link Catalogues} has the view with the rows of tables.
 */
public final class Catalogue {
  private static final int FORMAT = 1;

  /** Totals with measured objects. As in a head, varints keep the length and so the price. */
  private static final int WITH_BYTES = 2;

  /** Totals with members of sets or with trees, which only databases 1 to 15 count. */
  private static final int WITH_ALL_TYPES = 3;

  private static final int TOTALS = 0;
  private static final int TABLE = 1;
  private static final int SLOT = 2;
  private static final int FIGURES_BYTES = 3 * Long.BYTES;
  private static final int TOTALS_BYTES = 1 + 2 * FIGURES_BYTES;
  private static final int OBJECTS_BYTES = 2 * Long.BYTES;
  private static final Bytes TOTALS_KEY = Bytes.of(Keyspace.CATALOGUE.tag(), TOTALS);

  /** The rows of all tables and of their slots. */
  public static final KeyRange TABLES =
      KeyRange.of(tableKey(Bytes.EMPTY), Bytes.of(Keyspace.CATALOGUE.tag(), SLOT + 1));

  private static final RowMemo<Sums> MEMO = new RowMemo<>();

  private static final Layout<KvStats> PACKED_FIGURES =
      f ->
          new KvStats(
              f.varint(KvStats::count), f.varint(KvStats::size), f.varint(KvStats::capacity));

  private static final Layout<Objects> PACKED_OBJECTS =
      f ->
          new Objects(
              f.varint(Objects::count),
              f.varint(Objects::elements),
              f.varint(Objects::unmeasured),
              f.varint(Objects::unmeasuredElements),
              f.varint(Objects::bytes));

  private static final Layout<Sums> PACKED =
      f ->
          new Sums(
              f.field(Sums::keys, PACKED_FIGURES),
              f.field(Sums::hashes, PACKED_FIGURES),
              f.field(Sums::objects, PACKED_OBJECTS));

  private static final Layout<Sums> PACKED_WITH_BYTES = Layout.inFormat(WITH_BYTES, PACKED);

  private static final Layout<Sums> PACKED_WITH_ALL_TYPES =
      Layout.inFormat(
          WITH_ALL_TYPES,
          f ->
              PACKED
                  .fields(f)
                  .with(
                      f.field(Sums::members, PACKED_FIGURES),
                      f.field(Sums::trees, TreeTotals.LAYOUT)));

  /** The row of totals. */
  private record Sums(
      KvStats keys, KvStats hashes, Objects objects, KvStats members, TreeTotals trees) {
    static final Sums NONE = new Sums(KvStats.ZERO, KvStats.ZERO, Objects.NONE);

    Sums(KvStats keys, KvStats hashes, Objects objects) {
      this(keys, hashes, objects, KvStats.ZERO, TreeTotals.NONE);
    }

    Sums with(KvStats newKeys, KvStats newHashes, Objects newObjects) {
      return new Sums(
          newKeys, newHashes, newObjects.count() > 0 ? newObjects : Objects.NONE, members, trees);
    }

    Sums with(KvStats newMembers, TreeTotals newTrees) {
      return new Sums(keys, hashes, objects, newMembers, newTrees);
    }
  }

  private Catalogue() {}

  public static Optional<TableStats> table(StorageView view, Bytes table) {
    return view.get(tableKey(table)).map(row -> decodeTable(table, row));
  }

  /** All tables behind {@code after} in byte order of their names. */
  public static KeyRange tablesBehind(Bytes after) {
    // The next key after a name is the name and NUL, which is in no name.
    return tablesFrom(after.isEmpty() ? after : after.concat(Bytes.of(0)));
  }

  /** The same from {@code first} on. */
  public static KeyRange tablesFrom(Bytes first) {
    return new KeyRange(tableKey(first), tableKey(Bytes.EMPTY).behindPrefix());
  }

  public static TableStats readTable(Bytes key, Bytes row) {
    return decodeTable(key.slice(2), row);
  }

  /** Whether anything that the totals count was ever stored: in databases 1 to 15, any data. */
  public static boolean exists(StorageView view) {
    return view.get(TOTALS_KEY).isPresent();
  }

  /** The statistics of the whole group. */
  public static KvResult.Totals totals(StorageView view) {
    Sums sums = sums(view);
    return new KvResult.Totals(sums.keys(), sums.hashes());
  }

  /** The records of all tables. In database 0 this lacks the members of sets and sorted sets. */
  public static KvStats tableRecords(StorageView view) {
    Sums sums = sums(view);
    return sums.hashes().plus(sums.members());
  }

  /** The trees of the whole group. Database 0 counts none. */
  public static TreeTotals trees(StorageView view) {
    return sums(view).trees();
  }

  static void changeTrees(StorageBatch batch, TreeTotals change) {
    Sums old = sums(batch);
    writeTotals(batch, old.with(old.members(), old.trees().plus(change)));
  }

  /**
   * The group's object counts. Writing a new key updates this row anyway, so checking for objects
   * costs no extra read.
   *
   * @param unmeasured how many of the objects have heads that do not know their bytes
   * @param bytes of the names and elements of the others
   */
  public record Objects(
      long count, long elements, long unmeasured, long unmeasuredElements, long bytes) {
    public static final Objects NONE = new Objects(0, 0, 0, 0, 0);

    public Objects plus(Objects other) {
      return plus(other, 1);
    }

    public Objects minus(Objects other) {
      return plus(other, -1);
    }

    private Objects plus(Objects other, int sign) {
      return new Objects(
          count + sign * other.count,
          elements + sign * other.elements,
          unmeasured + sign * other.unmeasured,
          unmeasuredElements + sign * other.unmeasuredElements,
          bytes + sign * other.bytes);
    }
  }

  /** The objects of the whole group, expired ones until they are purged. */
  public static Objects objects(StorageView view) {
    return sums(view).objects();
  }

  /** Adds to the figures of objects. */
  public static void changeObjects(StorageBatch batch, Objects change) {
    Sums old = sums(batch);
    chargeRepeat(batch);
    writeTotals(batch, old.with(old.keys(), old.hashes(), old.objects().plus(change)));
  }

  /** Stands where earlier releases read the totals a second time. */
  public static void chargeRepeat(StorageView view) {
    if (RowMemo.chargesRepeats(view)) {
      view.get(TOTALS_KEY);
    }
  }

  private static Sums sums(StorageView view) {
    return MEMO.recall(view, TOTALS_KEY).orElseGet(() -> readSums(view));
  }

  private static Sums readSums(StorageView view) {
    Optional<Bytes> row = view.get(TOTALS_KEY);
    Sums sums = row.map(Catalogue::decodeSums).orElse(Sums.NONE);
    return MEMO.note(view, TOTALS_KEY, sums, row.orElse(Bytes.EMPTY).length());
  }

  private static Sums decodeSums(Bytes row) {
    if (row.length() > TOTALS_BYTES && row.at(0) == WITH_BYTES) {
      return PACKED_WITH_BYTES.read(new ByteReader(row));
    }
    if (!row.isEmpty() && row.at(0) == WITH_ALL_TYPES) {
      return PACKED_WITH_ALL_TYPES.decode(row);
    }
    boolean longer = row.length() > TOTALS_BYTES;
    ByteReader reader = reader(row, longer ? TOTALS_BYTES + OBJECTS_BYTES : TOTALS_BYTES);
    KvStats keys = readFigures(reader);
    KvStats hashes = readFigures(reader);
    long count = longer ? reader.u64() : 0;
    long elements = longer ? reader.u64() : 0;
    return new Sums(keys, hashes, new Objects(count, elements, count, elements, 0));
  }

  /** Number of records of all kinds and of elements of objects; reads all rows of tables. */
  public static long records(StorageView view, StorageView tables) {
    KvResult.Totals totals = totals(view);
    long records = totals.keys().count() + totals.hashes().count() + objects(view).elements();
    try (StorageCursor rows = tables.scan(tablesBehind(Bytes.EMPTY))) {
      while (rows.next()) {
        TableStats table = readTable(rows.key(), rows.value());
        // Fields of hashes are in the totals already.
        records += table.kind() == RecordKind.HASH_FIELD ? 0 : table.figures().count();
      }
    }
    return records;
  }

  /** The slots where the table has records, each with their number: see {@link #slotOf}. */
  public static KeyRange slotsOf(Bytes table) {
    return KeyRange.prefix(slotPrefix(table, 0).toBytes());
  }

  /** Those of them that are among {@code slots}. */
  public static KeyRange slotsOf(Bytes table, SlotRange slots) {
    return KeyRange.of(
        slotPrefix(table, 2).u16(slots.from()).toBytes(),
        slotPrefix(table, 2).u16(slots.to()).toBytes());
  }

  /** The slot in a key of {@link #slotsOf}. */
  public static int slotOf(Bytes key) {
    return key.at(key.length() - 2) << 8 | key.at(key.length() - 1);
  }

  /** The number of records in a row of {@link #slotsOf}. */
  public static long countOf(Bytes row) {
    return reader(row, 1 + Long.BYTES).u64();
  }

  /** Counts no keys and objects any more. A database that was used keeps its row. */
  static void clearKeys(StorageBatch batch) {
    if (exists(batch)) {
      Sums old = sums(batch);
      writeTotals(batch, old.with(KvStats.ZERO, old.hashes(), Objects.NONE));
    }
  }

  /** Counts only keys and objects any more. */
  static void clearTablesAndTrees(StorageBatch batch) {
    Sums old = sums(batch);
    writeTotals(batch, new Sums(old.keys(), KvStats.ZERO, old.objects()));
  }

  /** Replaces the totals of {@code to}. A database that was used keeps its row. */
  static void moveTotals(StorageBatch from, StorageBatch to) {
    if (exists(to)) {
      writeTotals(to, sums(from));
      from.delete(TOTALS_KEY);
      MEMO.note(from, TOTALS_KEY, Sums.NONE, 0);
    }
  }

  /** A record's contribution to the statistics. In database 0 only keys and fields have a size. */
  public static KvStats figures(int database, RecordId id, RecordRow row) {
    return database != 0 || id.kind() == RecordKind.KEY || id.kind() == RecordKind.HASH_FIELD
        ? KvStats.ofRecord(id.name().length() + (long) row.valueLength())
        : new KvStats(1, 0, 0);
  }

  /** Adds {@code change} to the totals in {@code batch} and to the table in {@code tables}. */
  static void change(StorageBatch batch, StorageBatch tables, RecordId id, KvStats change) {
    if (id.kind() == RecordKind.KEY) {
      Sums old = sums(batch);
      chargeRepeat(batch);
      writeTotals(batch, old.with(old.keys().plus(change), old.hashes(), old.objects()));
      return;
    }
    if (id.kind() == RecordKind.HASH_FIELD) {
      Sums old = sums(batch);
      chargeRepeat(batch);
      writeTotals(batch, old.with(old.keys(), old.hashes().plus(change), old.objects()));
    } else if (change.size() != 0) {
      // The members of database 0 have no size, and are in no totals.
      Sums old = sums(batch);
      writeTotals(batch, old.with(old.members().plus(change), old.trees()));
    }
    changeTable(tables, id, change);
    if (change.count() != 0) {
      count(tables, id, change.count());
    }
  }

  private static void changeTable(StorageBatch batch, RecordId id, KvStats change) {
    Optional<TableStats> stored = table(batch, id.table());
    KvStats figures = stored.map(TableStats::figures).orElse(KvStats.ZERO).plus(change);
    if (figures.count() == 0) {
      batch.delete(tableKey(id.table()));
      return;
    }
    ByteWriter row = new ByteWriter(2 + FIGURES_BYTES).u8(FORMAT).u8(id.kind().number());
    batch.put(tableKey(id.table()), writeFigures(row, figures).toBytes());
  }

  /** A table's records by slot: what lets a listing skip the slots without any. */
  private static void count(StorageBatch batch, RecordId id, long change) {
    Bytes key = slotPrefix(id.table(), 2).u16(id.slot()).toBytes();
    long count = batch.get(key).map(Catalogue::countOf).orElse(0L) + change;
    if (count == 0) {
      batch.delete(key);
    } else {
      batch.put(key, new ByteWriter(1 + Long.BYTES).u8(FORMAT).u64(count).toBytes());
    }
  }

  private static ByteWriter slotPrefix(Bytes table, int moreBytes) {
    return new ByteWriter(3 + table.length() + moreBytes)
        .u8(Keyspace.CATALOGUE.tag())
        .u8(SLOT)
        .raw(table)
        .u8(0);
  }

  private static Bytes tableKey(Bytes table) {
    return new ByteWriter(2 + table.length())
        .u8(Keyspace.CATALOGUE.tag())
        .u8(TABLE)
        .raw(table)
        .toBytes();
  }

  private static TableStats decodeTable(Bytes table, Bytes row) {
    ByteReader reader = reader(row, 2 + FIGURES_BYTES);
    int kind = reader.u8();
    for (RecordKind known : RecordKind.values()) {
      if (known.inTable() && known.number() == kind) {
        return new TableStats(known, table, readFigures(reader));
      }
    }
    throw new StorageException("a table of unknown kind " + kind + ": " + table);
  }

  /** Without objects, or without measured ones, the row is as it was before there were any. */
  private static void writeTotals(StorageBatch batch, Sums sums) {
    Objects objects = sums.objects();
    ByteWriter row = new ByteWriter(TOTALS_BYTES + OBJECTS_BYTES);
    if (sums.members().count() > 0 || sums.trees().count() > 0) {
      row.raw(PACKED_WITH_ALL_TYPES.encode(sums));
    } else if (objects.unmeasured() < objects.count()) {
      row.raw(PACKED_WITH_BYTES.encode(sums)).padTo(TOTALS_BYTES + OBJECTS_BYTES);
    } else {
      writeFigures(writeFigures(row.u8(FORMAT), sums.keys()), sums.hashes());
      if (objects.count() > 0) {
        row.u64(objects.count()).u64(objects.elements());
      }
    }
    Bytes encoded = row.toBytes();
    batch.put(TOTALS_KEY, encoded);
    MEMO.note(batch, TOTALS_KEY, sums, encoded.length());
  }

  private static ByteWriter writeFigures(ByteWriter writer, KvStats figures) {
    return writer.u64(figures.count()).u64(figures.size()).u64(figures.capacity());
  }

  private static KvStats readFigures(ByteReader reader) {
    return new KvStats(reader.u64(), reader.u64(), reader.u64());
  }

  private static ByteReader reader(Bytes row, int bytes) {
    if (row.length() != bytes || row.at(0) != FORMAT) {
      throw new StorageException("not a catalogue row of format " + FORMAT + ": " + row);
    }
    ByteReader reader = new ByteReader(row);
    reader.u8();
    return reader;
  }
}
