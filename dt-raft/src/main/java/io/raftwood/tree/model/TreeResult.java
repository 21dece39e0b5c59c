package io.raftwood.tree.model;

import io.raftwood.bytes.Bytes;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Every outcome of a command or query on trees. A failed condition is an outcome, never an
 * exception. Versions are mod-revisions: the group's revision at the last write of a key; they
 * never repeat.
 */
public sealed interface TreeResult {
  <R> R dispatch(Handler<R> handler);

  /** The tree is there; {@code existed} says whether it was before. */
  record Created(NodeId root, boolean existed) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.created(this);
    }
  }

  /**
   * The tree existed and was dropped.
   *
   * @param index of the drop's log entry, since a retry gets this result from a later one; 0 below
   *     feature level 10
   */
  record Dropped(long index) implements TreeResult {
    public Dropped() {
      this(0);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.dropped(this);
    }
  }

  /** The key was added; {@code leaf} holds it now, splits included. */
  record Inserted(NodeId leaf) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.inserted(this);
    }
  }

  /** The key to insert was there; nothing changed. */
  record KeyExists() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.keyExists(this);
    }
  }

  /** The key is not there; {@code existed} says whether it was. */
  record Deleted(boolean existed) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.deleted(this);
    }
  }

  /** The key has the new value. */
  record ValueSet() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.valueSet(this);
    }
  }

  /** The property has the new value. */
  record PropertySet() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.propertySet(this);
    }
  }

  /** A load happened: how many of its entries were added, and how many keys were there. */
  record Loaded(int inserted, int existing) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.loaded(this);
    }
  }

  /** A purge happened: how many rows were removed, and whether further ones wait. */
  record Purged(int removed, boolean more) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.purged(this);
    }
  }

  /** There is no tree of that name (code 801); nothing changed. */
  record NoSuchTree() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.noSuchTree(this);
    }
  }

  /** What was expected is not what is stored (code 804); nothing changed. */
  record CompareFailed() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.compareFailed(this);
    }
  }

  /** There is no such node, or not any more (code 806); nothing changed. */
  record NoSuchNode() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.noSuchNode(this);
    }
  }

  /** A key's value and version, and the leaf that holds it. */
  record Found(Bytes value, long version, NodeId leaf) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.found(this);
    }
  }

  /** The key is not there. */
  record Absent() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.absent(this);
    }
  }

  /**
   * The neighbours of a point in the key order.
   *
   * @param previous the greatest key below the point; empty = none
   * @param next the least key above the point; empty = none
   * @param exact whether the point itself is a stored key
   */
  record Neighbours(Bytes previous, Bytes next, boolean exact) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.neighbours(this);
    }
  }

  /**
   * A part of a range.
   *
   * @param entries in the order of the walk
   * @param more whether the range has further entries: the limit, or {@link
   *     TreeLimits#PAGE_BYTES_MAX}, was reached; the last key is where to go on from
   */
  record Page(List<TreeEntry> entries, boolean more) implements TreeResult {
    public Page {
      entries = List.copyOf(entries);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.page(this);
    }
  }

  /** A tree's statistics; {@code height} is 1 for a tree whose root is a leaf. */
  record Info(NodeId root, int height, long entries, long nodes) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.info(this);
    }
  }

  /**
   * Trees in byte order of their names.
   *
   * @param more whether further ones follow the last
   */
  record Trees(List<TreeId> trees, boolean more) implements TreeResult {
    public Trees {
      trees = List.copyOf(trees);
    }

    /**
     * Makes one listing of those of several groups.
     *
     * @param groups the replies of all groups to {@link TreeQuery.ListTrees} with the same {@code
     *     from} and {@code limit}
     */
    public static Trees merge(Collection<Trees> groups, int limit) {
      List<TreeId> all =
          groups.stream().flatMap(group -> group.trees.stream()).sorted().distinct().toList();
      boolean cut = all.size() > limit;
      boolean more = cut || groups.stream().anyMatch(Trees::more);
      return new Trees(cut ? all.subList(0, limit) : all, more);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.trees(this);
    }
  }

  /** A tree's root; the same for as long as the tree lives. */
  record Root(NodeId node) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.root(this);
    }
  }

  /** A node's children in key order; none for a leaf. */
  record DownNodes(List<NodeId> nodes) implements TreeResult {
    public DownNodes {
      nodes = List.copyOf(nodes);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.downNodes(this);
    }
  }

  /** A node's parent; absent for the root. */
  record UpNode(Optional<NodeId> node) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.upNode(this);
    }
  }

  /** A node's property; absent = never set (or no upper bound, for {@code sys.high}). */
  record Property(Optional<Bytes> value) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.property(this);
    }
  }

  /** The key has the value, in {@code leaf}; {@code existed} says whether it had one before. */
  record Stored(NodeId leaf, boolean existed) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.stored(this);
    }
  }

  /**
   * The first {@code deleted} entries of a range are gone.
   *
   * @param more whether the range has further entries
   * @param index of the log entry, as in {@link Dropped}
   */
  record RangeDeleted(int deleted, boolean more, long index) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rangeDeleted(this);
    }
  }

  /** The range has more than one command may remove; nothing changed. */
  record RangeTooLong() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.rangeTooLong(this);
    }
  }

  /** Earlier commands of the log entry have used up its budget; nothing changed. */
  record Crowded() implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.crowded(this);
    }
  }

  /**
   * The first {@code count} entries of a range were counted.
   *
   * @param more whether the range has further entries
   * @param last the key of the last one counted; empty = none
   */
  record Counted(int count, boolean more, Bytes last) implements TreeResult {
    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.counted(this);
    }
  }

  /**
   * A tree node.
   *
   * @param entries of a leaf; 0 for an inner node
   * @param children in key order; none for a leaf
   * @param properties the first of the clients' properties, as names and values
   * @param more whether it has further properties
   */
  record Node(
      NodeRange range,
      int entries,
      List<NodeRange> children,
      List<TreeEntry> properties,
      boolean more)
      implements TreeResult {
    public Node {
      children = List.copyOf(children);
      properties = List.copyOf(properties);
    }

    @Override
    public <R> R dispatch(Handler<R> handler) {
      return handler.node(this);
    }
  }

  /** One method for each result: a new result does not compile until everyone handles it. */
  interface Handler<R> {
    R created(Created result);

    R dropped(Dropped result);

    R inserted(Inserted result);

    R keyExists(KeyExists result);

    R deleted(Deleted result);

    R valueSet(ValueSet result);

    R propertySet(PropertySet result);

    R loaded(Loaded result);

    R purged(Purged result);

    R noSuchTree(NoSuchTree result);

    R compareFailed(CompareFailed result);

    R noSuchNode(NoSuchNode result);

    R found(Found result);

    R absent(Absent result);

    R neighbours(Neighbours result);

    R page(Page result);

    R info(Info result);

    R trees(Trees result);

    R root(Root result);

    R downNodes(DownNodes result);

    R upNode(UpNode result);

    R property(Property result);

    R stored(Stored result);

    R rangeDeleted(RangeDeleted result);

    R rangeTooLong(RangeTooLong result);

    R crowded(Crowded result);

    R counted(Counted result);

    R node(Node result);
  }
}
