package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.kv.KvLimits;

/** An item of a backup's trees with its database. Items of database 0 have no header. */
public record DatabaseTreeItem(int database, TreeItem item) {
  /** In the place of an item's tag. */
  private static final int TAG = 8;

  private static final int HEADER_BYTES = 3;

  /** The header of the items of {@code database}. */
  public static Bytes header(int database) {
    return database == 0 ? Bytes.EMPTY : Bytes.of(TreeItem.FORMAT, TAG, database);
  }

  public Bytes encode() {
    return header(database).concat(item.encode());
  }

  /**
   * Reads an item, with a header or without.
   *
   * @throws MalformedBytesException when it is none, or no such database exists
   */
  public static DatabaseTreeItem decode(Bytes bytes) {
    if (bytes.length() < HEADER_BYTES || bytes.at(0) != TreeItem.FORMAT || bytes.at(1) != TAG) {
      return new DatabaseTreeItem(0, TreeItem.decode(bytes));
    }
    int database = bytes.at(2);
    if (database == 0 || database >= KvLimits.DATABASES) {
      throw new MalformedBytesException("a tree item of database " + database);
    }
    return new DatabaseTreeItem(database, TreeItem.decode(bytes.slice(HEADER_BYTES)));
  }

  /** Whether {@code item} begins or ends a tree. A group without trees may have other items. */
  public static boolean isTree(Bytes item) {
    return decode(item).item() instanceof TreeItem.Tree;
  }
}
