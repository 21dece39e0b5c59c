package io.raftwood.tree.structure;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeNumber;
import java.util.Optional;

/**
 * The row keys of trees. Pure functions. Every key but a name's determines its slot, through the
 * tree's number or directly.
 */
final class TreeRowKeys {
  private static final int NAME = 1;
  private static final int TREE = 2;
  private static final int NODE = 3;
  private static final int ENTRY = 4;
  private static final int PROPERTY = 5;
  private static final int SEQUENCE = 6;
  private static final int PURGE = 7;

  /** Key space, kind of row, tree number. */
  private static final int TREE_PREFIX_BYTES = 2 + Long.BYTES;

  private TreeRowKeys() {}

  /** The row that maps a name to its tree's number. */
  static Bytes name(Bytes name) {
    return start(3 + name.length(), NAME).u8(TreeId.NAMESPACE).raw(name).toBytes();
  }

  static KeyRange names() {
    return KeyRange.prefix(name(Bytes.EMPTY));
  }

  /** Extracts the tree's name from the key of a name's row. */
  static Bytes nameOf(Bytes nameKey) {
    return nameKey.slice(3);
  }

  /** The row of a tree's counters and maxima. */
  static Bytes tree(long tree) {
    return ofTree(TREE, tree, 0).toBytes();
  }

  /** The rows of all trees' counters and maxima. */
  static KeyRange trees() {
    return KeyRange.prefix(start(2, TREE).toBytes());
  }

  static Bytes node(long tree, long node) {
    return ofTree(NODE, tree, Long.BYTES).u64(node).toBytes();
  }

  static KeyRange nodes(long tree) {
    return KeyRange.prefix(ofTree(NODE, tree, 0).toBytes());
  }

  static Bytes entry(long tree, Bytes key) {
    return ofTree(ENTRY, tree, key.length()).raw(key).toBytes();
  }

  /** The smallest row key after an entry's. */
  static Bytes behindEntry(long tree, Bytes key) {
    return ofTree(ENTRY, tree, key.length() + 1).raw(key).u8(0).toBytes();
  }

  /** All entries of a tree, in key order. */
  static KeyRange entries(long tree) {
    return KeyRange.prefix(entry(tree, Bytes.EMPTY));
  }

  /** The entries of a tree within the {@code bounds} of a walk upwards. */
  static KeyRange entries(long tree, TreeBounds bounds) {
    KeyRange all = entries(tree);
    return new KeyRange(
        bounds.from().isEmpty() ? all.from() : behindEntry(tree, bounds.from()),
        bounds.to().isEmpty() ? all.to() : Optional.of(behindEntry(tree, bounds.to())));
  }

  /** The entries of a tree from {@code key} (inclusive) upwards. */
  static KeyRange entriesFrom(long tree, Bytes key) {
    return new KeyRange(entry(tree, key), entries(tree).to());
  }

  /** Extracts the entry's key from its row key. */
  static Bytes keyOf(Bytes entryKey) {
    return entryKey.slice(TREE_PREFIX_BYTES);
  }

  static Bytes property(NodeId id, Bytes name) {
    return ofTree(PROPERTY, id.tree(), Long.BYTES + name.length())
        .u64(id.node())
        .raw(name)
        .toBytes();
  }

  static KeyRange properties(NodeId id) {
    return KeyRange.prefix(property(id, Bytes.EMPTY));
  }

  static KeyRange properties(long tree) {
    return KeyRange.prefix(ofTree(PROPERTY, tree, 0).toBytes());
  }

  /** The row of a slot's last sequence. */
  static Bytes sequence(int slot) {
    return start(4, SEQUENCE).u16(slot).toBytes();
  }

  /** The rows of all slots' last sequences. */
  static KeyRange sequences() {
    return KeyRange.prefix(start(2, SEQUENCE).toBytes());
  }

  static boolean isName(Bytes key) {
    return key.at(1) == NAME;
  }

  /** The slot that a row belongs to, unless it is a name's. */
  static int slotOf(Bytes key) {
    ByteReader reader = new ByteReader(key.slice(2));
    return key.at(1) == SEQUENCE ? reader.u16() : TreeNumber.slotOf(reader.u64());
  }

  /** The node in the key of a node's or property's row. */
  static long nodeOf(Bytes nodeKey) {
    return new ByteReader(nodeKey.slice(TREE_PREFIX_BYTES)).u64();
  }

  /** The name in the key of a property's row. */
  static Bytes propertyNameOf(Bytes propertyKey) {
    return propertyKey.slice(TREE_PREFIX_BYTES + Long.BYTES);
  }

  /** The row that asks for the purge of a dead node, or of a dropped tree (node 0). */
  static Bytes purge(NodeId id) {
    return ofTree(PURGE, id.tree(), Long.BYTES).u64(id.node()).toBytes();
  }

  static KeyRange purges() {
    return KeyRange.prefix(start(2, PURGE).toBytes());
  }

  /** The node or tree that a purge's row key names. */
  static NodeId purgedOf(Bytes purgeKey) {
    ByteReader reader = new ByteReader(purgeKey);
    reader.u16();
    return new NodeId(reader.u64(), reader.u64());
  }

  private static ByteWriter ofTree(int kind, long tree, int more) {
    return start(TREE_PREFIX_BYTES + more, kind).u64(tree);
  }

  private static ByteWriter start(int capacity, int kind) {
    return new ByteWriter(capacity).u8(Keyspace.TREE.tag()).u8(kind);
  }
}
