package io.raftwood.kv.row;

import io.raftwood.bytes.Bytes;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.RowSweep;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageView;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Selects the {@link Catalogue} that counts a row. While a group prepares a split, each half has
 * one more, behind a prefix with its slots. At the split a half takes over its totals, and leaves
 * its tables, of which there may be millions, where they are. So a group's statistics never include
 * foreign rows. Pure functions.
 */
public final class Catalogues {
  private static final Bytes HALVES = Bytes.of(Keyspace.CATALOGUE.tag(), 4);

  /** Deletes the catalogues of all slot ranges but the group's own. */
  public static final RowSweep CLEAR =
      RowSweep.deleting(
          KeyRange.prefix(HALVES), (ownership, key) -> !key.startsWith(prefix(ownership.slots())));

  private Catalogues() {}

  private static Bytes prefix(SlotRange slots) {
    return HALVES.concat(SlotRange.LAYOUT.encode(slots));
  }

  /** Where the rows of the group's own tables are. */
  public static StorageView tables(StorageView view, Ownership ownership) {
    return ownership.hasSplit() ? view.within(prefix(ownership.slots())) : view;
  }

  /** The view with the group's own tables, for a query. */
  public static StorageView tables(QueryContext context) {
    return tables(context.view(), context.ownership());
  }

  /** The kind of the table called {@code table}, if the group has records of it. */
  public static Optional<RecordKind> kindOf(QueryContext context, Bytes table) {
    return Catalogue.table(tables(context), table).map(KvResult.TableStats::kind);
  }

  /** The catalogue of the half that {@code slot} is in, while a split is being prepared. */
  public static StorageBatch half(ApplyContext context, int slot) {
    SlotRange all = context.ownership().slots();
    int cut = context.ownership().cut();
    return context
        .batch()
        .within(prefix(slot < cut ? new SlotRange(all.from(), cut) : new SlotRange(cut, all.to())));
  }

  /** The group has become the half with {@code slots}. */
  public static void adopt(StorageBatch database, SlotRange slots) {
    Catalogue.moveTotals(database.within(prefix(slots)), database);
  }

  /** All keys and objects of the database were removed; its tables stay. */
  public static void clearKeys(ApplyContext context) {
    Catalogue.clearKeys(context.batch());
    Ownership ownership = context.ownership();
    if (ownership.isPreparing()) {
      Catalogue.clearKeys(half(context, ownership.cut() - 1));
      Catalogue.clearKeys(half(context, ownership.cut()));
    }
  }

  /**
   * All tables and trees of the database are being removed, and then its keys. The catalogues of
   * halves go whole: one without rows counts nothing.
   */
  public static void clearTablesAndTrees(StorageBatch database, Consumer<KeyRange> deleter) {
    List.of(Catalogue.TABLES, KeyRange.prefix(HALVES), TreeSize.ROWS).forEach(deleter);
    Catalogue.clearTablesAndTrees(database);
  }

  /** The record {@code id} was added, removed or resized. */
  static void change(ApplyContext context, RecordId id, KvStats change) {
    Ownership ownership = context.ownership();
    if (change.equals(KvStats.ZERO) || ForeignRows.isForeign(ownership, id)) {
      return;
    }
    StorageBatch batch = context.batch();
    boolean prefixed = ownership.hasSplit() && id.kind().inTable();
    Catalogue.change(batch, prefixed ? batch.within(prefix(ownership.slots())) : batch, id, change);
    if (ownership.isPreparing() && SweepRow.hasCounted(batch, RowKeys.named(id))) {
      changeHalf(context, id, change);
    }
  }

  /** Applies {@code change} only to the catalogue of the record's half. */
  public static void changeHalf(ApplyContext context, RecordId id, KvStats change) {
    StorageBatch half = half(context, id.placement(context.ownership().rule()));
    Catalogue.change(half, half, id, change);
  }

  /** Adds to the figures of objects, for the object {@code name}. */
  public static void changeObjects(ApplyContext context, Bytes name, Catalogue.Objects change) {
    if (change.count() != 0
        || change.elements() != 0
        || !Feature.FEWER_LOOKUPS.isEnabledAt(context.level())
        || MeteredBatch.chargesWrites(context.batch())) {
      addObjects(context, name, change);
    } else if (!change.equals(Catalogue.Objects.NONE)) {
      // Only bytes have changed, and counting them must raise no price.
      MeteredBatch.uncharged(context.batch(), () -> addObjects(context, name, change));
    }
  }

  private static void addObjects(ApplyContext context, Bytes name, Catalogue.Objects change) {
    Ownership ownership = context.ownership();
    if (ownership.isForeign(name)) {
      return;
    }
    Catalogue.changeObjects(context.batch(), change);
    if (ownership.isPreparing() && SweepRow.hasCounted(context.batch(), ObjectKeys.head(name))) {
      Catalogue.changeObjects(half(context, ownership.rule().slotOf(name)), change);
    }
  }
}
