package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.NodeRange;
import io.raftwood.tree.model.TreeResult;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** A consistent view of one live tree node, for the low-level API. Not thread-safe. */
public final class NodeView {
  private final NodeReader reader;
  private final TreeRecord record;
  private final NodeId id;
  private final NodeRow row;

  private NodeView(NodeReader reader, TreeRecord record, NodeId id, NodeRow row) {
    this.reader = reader;
    this.record = record;
    this.id = id;
    this.row = row;
  }

  /** The node of that id; absent if it never existed, died in a merge or its tree was dropped. */
  public static Optional<NodeView> find(StorageView view, NodeId id) {
    // The tree's row first: the nodes of a dropped tree are there until they are purged.
    Optional<TreeRecord> record = TreeCatalog.findRecord(view, id.tree());
    if (record.isEmpty()) {
      return Optional.empty();
    }
    NodeReader reader = new NodeReader(view, id.tree());
    return reader.find(id.node()).map(row -> new NodeView(reader, record.get(), id, row));
  }

  public static boolean lives(StorageView view, NodeId id) {
    return view.get(TreeRowKeys.tree(id.tree())).isPresent()
        && view.get(TreeRowKeys.node(id.tree(), id.node())).isPresent();
  }

  /** The children in key order; none for a leaf. */
  public List<NodeId> children() {
    if (row instanceof InnerRow inner) {
      return IntStream.range(0, inner.count())
          .mapToObj(i -> new NodeId(id.tree(), inner.child(i)))
          .toList();
    }
    return List.of();
  }

  /** The node's range, the ranges of its children, and its first properties. */
  public TreeResult.Node describe() {
    NodeRange range = new NodeRange(id, row.low(), place().high.orElse(Bytes.EMPTY));
    List<NodeRange> children = new ArrayList<>();
    if (row instanceof InnerRow inner) {
      for (int i = 0; i < inner.count(); i++) {
        Descent.Step step = new Descent.Step(id.node(), inner, i);
        NodeId child = new NodeId(id.tree(), step.child());
        children.add(new NodeRange(child, inner.separator(i), step.high().orElse(range.high())));
      }
    }
    TreeResult.Page properties = NodeProperties.first(reader.view(), id);
    int entries = children.isEmpty() ? row.count() : 0;
    return new TreeResult.Node(range, entries, children, properties.entries(), properties.more());
  }

  /** The parent; absent for the root. */
  public Optional<NodeId> parent() {
    return place().parent;
  }

  /** A property: computed for a system property, stored for a client's. */
  public Optional<Bytes> property(Bytes name) {
    switch (name.toUtf8()) {
      case "sys.tree":
        return Optional.of(record.id().name());
      case "sys.level":
        return Optional.of(Bytes.utf8(Integer.toString(row.level())));
      case "sys.count":
        return Optional.of(Bytes.utf8(Integer.toString(row.count())));
      case "sys.low":
        return Optional.of(row.low());
      case "sys.high":
        return place().high;
      default:
        return NodeProperties.find(reader.view(), id, name);
    }
  }

  /**
   * A node's location in its tree.
   *
   * @param parent absent for the root
   * @param high the first key beyond its range; absent = no upper bound
   */
  private record Location(Optional<NodeId> parent, Optional<Bytes> high) {}

  /** Parents are not stored: descends with the node's lower bound until it is met. */
  private Location place() {
    if (id.node() == TreeRecord.ROOT) {
      return new Location(Optional.empty(), Optional.empty());
    }
    Optional<Bytes> high = Optional.empty();
    for (Descent.Step step : reader.descend(row.low()).steps()) {
      high = step.high().isPresent() ? step.high() : high;
      if (step.child() == id.node()) {
        return new Location(Optional.of(new NodeId(id.tree(), step.node())), high);
      }
    }
    throw new StorageException("node " + id + " hangs on no other");
  }
}
