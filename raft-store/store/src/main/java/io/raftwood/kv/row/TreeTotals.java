package io.raftwood.kv.row;

import io.raftwood.bytes.Layout;

/**
 * What some trees hold.
 *
 * @param bytes of the trees' names, and of the names and values of their entries and properties
 */
public record TreeTotals(long count, long entries, long bytes) {
  public static final TreeTotals NONE = new TreeTotals(0, 0, 0);

  static final Layout<TreeTotals> LAYOUT =
      f ->
          new TreeTotals(
              f.varint(TreeTotals::count),
              f.varint(TreeTotals::entries),
              f.varint(TreeTotals::bytes));

  public TreeTotals plus(TreeTotals other) {
    return new TreeTotals(count + other.count, entries + other.entries, bytes + other.bytes);
  }
}
