package io.raftwood.kv.size;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.kv.KvLimits;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The query for a page of the tables and trees of a database whose names begin with {@code prefix}.
 * Tables come first, and each kind is in the order of its names.
 *
 * @param after the last {@link Entry#position} of the page before; empty for the first page
 */
public record SizeListing(int database, Bytes prefix, Bytes after) {
  private static final int TAG = 9;
  private static final int ENTRIES_MAX = 256;

  public static final Layout<SizeListing> LAYOUT =
      Layout.inFormat(
          TAG,
          f ->
              new SizeListing(
                  f.count(SizeListing::database, 0, KvLimits.DATABASES - 1),
                  f.sized(SizeListing::prefix),
                  f.sized(SizeListing::after)));

  /** A table or a tree, with the number and the bytes of its records or entries. */
  public record Entry(boolean tree, Bytes name, long count, long bytes, boolean estimated) {
    private static final Layout<Entry> LAYOUT =
        f ->
            new Entry(
                f.flag(Entry::tree),
                f.sized(Entry::name),
                f.counter(Entry::count),
                f.counter(Entry::bytes),
                f.flag(Entry::estimated));

    public Bytes position() {
      return kind(tree).concat(name);
    }

    private Entry plus(Entry other) {
      return new Entry(
          tree, name, count + other.count, bytes + other.bytes, estimated || other.estimated);
    }
  }

  /** One with {@code more} is not empty. */
  public record Page(List<Entry> entries, boolean more) {
    public static final Layout<Page> LAYOUT =
        Layout.inFormat(
            1, f -> new Page(f.list(Page::entries, Entry.LAYOUT, ENTRIES_MAX), f.flag(Page::more)));

    /** Adds up the pages of several groups, as far as each of them is complete. */
    static Page merge(List<Page> pages) {
      NavigableMap<Bytes, Entry> all = new TreeMap<>();
      for (Page page : pages) {
        page.entries.forEach(entry -> all.merge(entry.position(), entry, Entry::plus));
      }
      Optional<Bytes> end =
          pages.stream()
              .filter(Page::more)
              .map(page -> page.entries.getLast().position())
              .min(Comparator.naturalOrder());
      end.ifPresent(last -> all.tailMap(last, false).clear());
      return new Page(List.copyOf(all.values()), end.isPresent());
    }
  }

  private static Bytes kind(boolean tree) {
    return Bytes.of(tree ? 1 : 0);
  }

  /** Whether {@code query}, of the family of sweeps, is a listing. */
  public static boolean isOne(Bytes query) {
    return !query.isEmpty() && query.at(0) == TAG;
  }

  public Query toQuery() {
    return new Query(Family.SWEEP.id(), LAYOUT.encode(this));
  }

  /** The page of one group. */
  public Page run(StorageView group, Ownership ownership, Inventory trees) {
    List<Entry> entries = new ArrayList<>();
    for (boolean tree : List.of(false, true)) {
      Bytes from =
          Collections.max(
              List.of(
                  kind(tree).concat(prefix), after.isEmpty() ? after : after.concat(Bytes.of(0))));
      if (from.startsWith(kind(tree))) {
        (tree ? trees : Inventory.TABLES)
            .visit(
                group,
                ownership,
                database,
                from.slice(1),
                item -> item.name().startsWith(prefix) && add(entries, tree, item));
      }
      if (isFull(entries)) {
        return new Page(entries, true);
      }
    }
    return new Page(entries, false);
  }

  /** Returns whether the page has room for more. */
  private static boolean add(List<Entry> page, boolean tree, Inventory.Item item) {
    page.add(
        new Entry(tree, item.name(), item.count(), item.bytes().getAsLong(), item.estimated()));
    return !isFull(page);
  }

  private static boolean isFull(List<Entry> page) {
    return page.size() == ENTRIES_MAX
        || page.stream().filter(Entry::estimated).count() == Holdings.SAMPLED_MAX;
  }
}
