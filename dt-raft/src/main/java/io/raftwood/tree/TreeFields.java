package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;

/** Field layouts shared by tree commands, queries and results. */
final class TreeFields {
  static final int FORMAT = 1;

  static final Layout<Bytes> KEY = Layout.sized(1, TreeLimits.KEY_BYTES_MAX);

  /** A key, or empty for an end of the key order. */
  static final Layout<Bytes> BOUND = Layout.sized(0, TreeLimits.KEY_BYTES_MAX);

  static final Layout<TreeBounds> BOUNDS =
      f -> new TreeBounds(f.field(TreeBounds::from, BOUND), f.field(TreeBounds::to, BOUND));

  static final Layout<Bytes> VALUE = Layout.sized(0, TreeLimits.VALUE_BYTES_MAX);
  static final Layout<Bytes> PROPERTY_NAME = Layout.sized(1, TreeLimits.PROPERTY_NAME_BYTES_MAX);
  static final Layout<Bytes> PROPERTY_VALUE = Layout.sized(0, TreeLimits.PROPERTY_VALUE_BYTES_MAX);

  static final Layout<TreeEntry> ENTRY =
      f -> new TreeEntry(f.field(TreeEntry::key, KEY), f.field(TreeEntry::value, VALUE));

  static final Layout<TreeId> TREE =
      f -> {
        f.constant(TreeId.NAMESPACE, "namespace");
        return new TreeId(f.sized(TreeId::name, 1, TreeLimits.TREE_ID_BYTES_MAX));
      };

  static final Layout<NodeId> NODE =
      f ->
          new NodeId(
              f.varint(NodeId::tree, 0, Long.MAX_VALUE), f.varint(NodeId::node, 0, Long.MAX_VALUE));

  private TreeFields() {}

  /** The tag of an encoded command or query, or 0. */
  static int tagOf(Bytes bytes) {
    return bytes.length() < 2 || bytes.at(0) != FORMAT ? 0 : bytes.at(1);
  }
}
