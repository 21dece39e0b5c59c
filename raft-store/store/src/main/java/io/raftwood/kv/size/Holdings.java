package io.raftwood.kv.size;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.TreeTotals;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The tables and trees of a database, in one group or in several.
 *
 * @param tables counts no tables, since one may lie in several groups
 */
public record Holdings(Sum tables, Sum trees) {
  public static final Holdings NONE = new Holdings(Sum.NONE, Sum.NONE);

  /** Asks a group for the holdings of all databases. */
  public static final Query QUERY = new Query(Family.SWEEP.id(), Bytes.of(8));

  /** So many tables, and as many trees, are looked at in database 0 of one group. */
  static final int WALKED_MAX = 10_000;

  /** So many of them are sampled. */
  static final int SAMPLED_MAX = 32;

  private static final Layout<Sum> SUM =
      f ->
          new Sum(
              f.counter(Sum::count),
              f.counter(Sum::items),
              f.counter(Sum::bytes),
              f.flag(Sum::estimated),
              f.flag(Sum::incomplete));

  private static final Layout<Holdings> ONE =
      f -> new Holdings(f.field(Holdings::tables, SUM), f.field(Holdings::trees, SUM));

  /** The result of {@link #QUERY}, by database. */
  public static final Layout<List<Holdings>> RESULT =
      Layout.inFormat(1, f -> f.list(all -> all, ONE, KvLimits.DATABASES));

  /**
   * Some tables, or some trees.
   *
   * @param items their records or entries
   * @param incomplete whether there were too many to look at, so the figures may be too low
   */
  public record Sum(long count, long items, long bytes, boolean estimated, boolean incomplete) {
    static final Sum NONE = exact(0, 0, 0);

    static Sum exact(long count, long items, long bytes) {
      return new Sum(count, items, bytes, false, false);
    }

    Sum plus(Sum other) {
      return new Sum(
          count + other.count,
          items + other.items,
          bytes + other.bytes,
          estimated || other.estimated,
          incomplete || other.incomplete);
    }
  }

  Holdings plus(Holdings other) {
    return new Holdings(tables.plus(other.tables), trees.plus(other.trees));
  }

  /** What {@code group} has of each database. Only database 0 needs more than its totals. */
  public static List<Holdings> of(StorageView group, Ownership ownership, Inventory trees) {
    List<Holdings> all = new ArrayList<>();
    for (int database = 0; database < KvLimits.DATABASES; database++) {
      StorageView rows = Databases.in(database, group);
      KvStats records = Catalogue.tableRecords(rows);
      TreeTotals counted = Catalogue.trees(rows);
      all.add(
          new Holdings(
              Sum.exact(0, records.count(), records.size()),
              Sum.exact(counted.count(), counted.entries(), counted.bytes())));
    }
    Sum sets = uncounted(group, ownership, Inventory.TABLES);
    Sum members = new Sum(0, sets.items, sets.bytes, sets.estimated, sets.incomplete);
    all.set(0, all.getFirst().plus(new Holdings(members, uncounted(group, ownership, trees))));
    return all;
  }

  /** Samples those with the most items, and some of the others, which stand for the rest. */
  private static Sum uncounted(StorageView group, Ownership ownership, Inventory inventory) {
    List<Inventory.Item> items = new ArrayList<>();
    boolean whole =
        inventory.visit(
            group, ownership, 0, Bytes.EMPTY, item -> items.size() < WALKED_MAX && items.add(item));
    items.removeIf(item -> !item.estimated());
    items.sort(Comparator.comparingLong(Inventory.Item::count).reversed());
    int largest = Math.min(items.size(), SAMPLED_MAX / 2);
    List<Inventory.Item> rest = items.subList(largest, items.size());
    long sampledItems = 0;
    long sampledBytes = 0;
    for (int i = 0; i < rest.size(); i += Math.ceilDiv(rest.size(), SAMPLED_MAX / 2)) {
      sampledItems += rest.get(i).count();
      sampledBytes += rest.get(i).bytes().getAsLong();
    }
    long bytes =
        items.stream().limit(largest).mapToLong(item -> item.bytes().getAsLong()).sum()
            + Math.round((double) sampledBytes / Math.max(1, sampledItems) * itemsOf(rest));
    return new Sum(items.size(), itemsOf(items), bytes, !items.isEmpty(), !whole);
  }

  private static long itemsOf(List<Inventory.Item> all) {
    return all.stream().mapToLong(Inventory.Item::count).sum();
  }
}
