package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Neighbours;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reads the entries of one tree directly from their rows.
 *
 * @param view the group's state at one moment
 * @param place a tree that lives
 */
public record TreeReader(StorageView view, TreeHandle place) {
  public Optional<EntryRow> entry(Bytes key) {
    return view.get(TreeRowKeys.entry(place.tree(), key)).map(EntryRow::decode);
  }

  /** The leaf whose range holds {@code key}; notes the inner nodes it reads in {@code known}. */
  public NodeId leafOf(Bytes key, InnerRowCache known) {
    return new NodeId(place.tree(), new NodeReader(view, place.tree()).leafOf(key, place, known));
  }

  /** The keys next to a point, which may be empty: then it lies before all keys. */
  public TreeResult.Neighbours neighbours(Bytes point) {
    Neighbours found =
        view.neighbours(TreeRowKeys.entries(place.tree()), TreeRowKeys.entry(place.tree(), point));
    return new TreeResult.Neighbours(key(found.below()), key(found.above()), found.exact());
  }

  private static Bytes key(Optional<Bytes> row) {
    return row.map(TreeRowKeys::keyOf).orElse(Bytes.EMPTY);
  }

  /** A part of a range, bounded in entries and in bytes. */
  public TreeResult.Page page(TreeQuery.Range query) {
    try (StorageCursor cursor = walk(query)) {
      List<TreeEntry> entries = new ArrayList<>();
      long bytes = 0;
      while (cursor.next()) {
        if (entries.size() == query.limit()) {
          return new TreeResult.Page(entries, true);
        }
        Bytes value = EntryRow.decode(cursor.value()).value();
        TreeEntry entry = new TreeEntry(TreeRowKeys.keyOf(cursor.key()), value);
        bytes += entry.bytes();
        if (bytes > TreeLimits.PAGE_BYTES_MAX && !entries.isEmpty()) {
          return new TreeResult.Page(entries, true);
        }
        entries.add(entry);
      }
      return new TreeResult.Page(entries, false);
    }
  }

  /** Counts a part of a range, bounded in entries and in bytes. */
  public TreeResult.Counted count(TreeQuery.Count query) {
    int count = 0;
    long bytes = 0;
    Bytes last = Bytes.EMPTY;
    try (StorageCursor cursor = view.scan(TreeRowKeys.entries(place.tree(), query.bounds()))) {
      long memory = MemoryMeter.mark();
      while (cursor.next()) {
        if (count == query.limit() || bytes >= TreeLimits.COUNT_BYTES_MAX) {
          return new TreeResult.Counted(count, true, last);
        }
        count++;
        last = TreeRowKeys.keyOf(cursor.key());
        bytes += last.length() + cursor.value().length();
        MemoryMeter.reset(memory);
      }
    }
    return new TreeResult.Counted(count, false, last);
  }

  private StorageCursor walk(TreeQuery.Range query) {
    KeyRange all = TreeRowKeys.entries(place.tree());
    Bytes from = query.from();
    Bytes to = query.to();
    int least = query.limit() + 1;
    if (query.reverse()) {
      Optional<Bytes> end =
          from.isEmpty() ? all.to() : Optional.of(TreeRowKeys.entry(place.tree(), from));
      return view.first(new KeyRange(TreeRowKeys.entry(place.tree(), to), end), true, least);
    }
    return view.first(TreeRowKeys.entries(place.tree(), new TreeBounds(from, to)), false, least);
  }
}
