package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The client-defined properties of tree nodes, which live as long as the node id. Pure functions.
 */
public final class NodeProperties {
  private NodeProperties() {}

  /** A live node's property, if it was ever set. */
  public static Optional<Bytes> find(StorageView view, NodeId node, Bytes name) {
    return view.get(TreeRowKeys.property(node, name)).map(NodeProperties::value);
  }

  /** A live node's first properties in the order of their names, bounded in number and bytes. */
  static TreeResult.Page first(StorageView view, NodeId node) {
    List<TreeEntry> properties = new ArrayList<>();
    long bytes = 0;
    try (StorageCursor cursor = view.scan(TreeRowKeys.properties(node))) {
      while (cursor.next()) {
        if (properties.size() == TreeLimits.NODE_PROPERTIES_MAX
            || bytes >= TreeLimits.NODE_PROPERTIES_BYTES_MAX) {
          return new TreeResult.Page(properties, true);
        }
        properties.add(
            new TreeEntry(TreeRowKeys.propertyNameOf(cursor.key()), value(cursor.value())));
        bytes += properties.getLast().bytes();
      }
    }
    return new TreeResult.Page(properties, false);
  }

  public static void put(StorageBatch batch, NodeId node, Bytes name, Bytes value) {
    batch.put(TreeRowKeys.property(node, name), row(value));
  }

  /** The bytes of name and value in a property's row. */
  static int bytes(Bytes key, Bytes row) {
    return TreeRowKeys.propertyNameOf(key).length() + value(row).length();
  }

  static Bytes row(Bytes value) {
    return RowFormat.start(1 + value.length()).raw(value).toBytes();
  }

  static Bytes value(Bytes row) {
    return RowFormat.read("property", row, reader -> reader.rest());
  }
}
