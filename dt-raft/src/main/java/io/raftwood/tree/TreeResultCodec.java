package io.raftwood.tree;

import static io.raftwood.tree.TreeFields.BOUND;
import static io.raftwood.tree.TreeFields.ENTRY;
import static io.raftwood.tree.TreeFields.FORMAT;
import static io.raftwood.tree.TreeFields.NODE;
import static io.raftwood.tree.TreeFields.PROPERTY_VALUE;
import static io.raftwood.tree.TreeFields.TREE;
import static io.raftwood.tree.TreeFields.VALUE;
import static io.raftwood.tree.model.TreeLimits.LOAD_ENTRIES_MAX;
import static io.raftwood.tree.model.TreeLimits.PAGE_ENTRIES_MAX;
import static io.raftwood.tree.model.TreeLimits.PURGE_ROWS_MAX;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Fields;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.raft.Family;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.NodeRange;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.model.TreeResult.Absent;
import io.raftwood.tree.model.TreeResult.CompareFailed;
import io.raftwood.tree.model.TreeResult.Counted;
import io.raftwood.tree.model.TreeResult.Created;
import io.raftwood.tree.model.TreeResult.Crowded;
import io.raftwood.tree.model.TreeResult.Deleted;
import io.raftwood.tree.model.TreeResult.DownNodes;
import io.raftwood.tree.model.TreeResult.Dropped;
import io.raftwood.tree.model.TreeResult.Found;
import io.raftwood.tree.model.TreeResult.Info;
import io.raftwood.tree.model.TreeResult.Inserted;
import io.raftwood.tree.model.TreeResult.KeyExists;
import io.raftwood.tree.model.TreeResult.Loaded;
import io.raftwood.tree.model.TreeResult.Neighbours;
import io.raftwood.tree.model.TreeResult.NoSuchNode;
import io.raftwood.tree.model.TreeResult.NoSuchTree;
import io.raftwood.tree.model.TreeResult.Node;
import io.raftwood.tree.model.TreeResult.Page;
import io.raftwood.tree.model.TreeResult.Property;
import io.raftwood.tree.model.TreeResult.PropertySet;
import io.raftwood.tree.model.TreeResult.Purged;
import io.raftwood.tree.model.TreeResult.RangeDeleted;
import io.raftwood.tree.model.TreeResult.RangeTooLong;
import io.raftwood.tree.model.TreeResult.Root;
import io.raftwood.tree.model.TreeResult.Stored;
import io.raftwood.tree.model.TreeResult.Trees;
import io.raftwood.tree.model.TreeResult.UpNode;
import io.raftwood.tree.model.TreeResult.ValueSet;

/**
 * The codec for results of family {@link Family#TREE}, specified in {@code docs/internals/formats}.
 * Results of commands are stored by idempotency key, so their bytes may not change within a format.
 */
public final class TreeResultCodec {
  private static final Layout<NodeRange> NODE_RANGE =
      f ->
          new NodeRange(
              f.field(NodeRange::node, NODE),
              f.field(NodeRange::low, BOUND),
              f.field(NodeRange::high, BOUND));

  private static final Layout<TreeResult> LAYOUT =
      Variants.of(TreeResult.class)
          .add(
              1,
              Created.class,
              f -> new Created(f.field(Created::root, NODE), f.flag(Created::existed)))
          .add(2, Dropped.class, dropped -> dropped.index() == 0, f -> new Dropped())
          .add(3, Inserted.class, f -> new Inserted(f.field(Inserted::leaf, NODE)))
          .add(4, KeyExists.class, f -> new KeyExists())
          .add(5, Deleted.class, f -> new Deleted(f.flag(Deleted::existed)))
          .add(6, ValueSet.class, f -> new ValueSet())
          .add(7, PropertySet.class, f -> new PropertySet())
          .add(
              8,
              Loaded.class,
              f ->
                  new Loaded(
                      f.count(Loaded::inserted, 0, LOAD_ENTRIES_MAX),
                      f.count(Loaded::existing, 0, LOAD_ENTRIES_MAX)))
          .add(
              9,
              Purged.class,
              f -> new Purged(f.count(Purged::removed, 0, PURGE_ROWS_MAX), f.flag(Purged::more)))
          .add(10, NoSuchTree.class, f -> new NoSuchTree())
          .add(11, CompareFailed.class, f -> new CompareFailed())
          .add(12, NoSuchNode.class, f -> new NoSuchNode())
          .add(13, Dropped.class, f -> new Dropped(f.varint(Dropped::index, 1, Long.MAX_VALUE)))
          .add(16, Found.class, TreeResultCodec::found)
          .add(17, Absent.class, f -> new Absent())
          .add(
              18,
              Neighbours.class,
              f ->
                  new Neighbours(
                      f.field(Neighbours::previous, BOUND),
                      f.field(Neighbours::next, BOUND),
                      f.flag(Neighbours::exact)))
          .add(
              19,
              Page.class,
              f -> new Page(f.list(Page::entries, ENTRY, PAGE_ENTRIES_MAX), f.flag(Page::more)))
          .add(
              20,
              Info.class,
              f ->
                  new Info(
                      f.field(Info::root, NODE),
                      f.u16(Info::height),
                      f.varint(Info::entries),
                      f.varint(Info::nodes)))
          .add(
              21,
              Trees.class,
              f -> new Trees(f.list(Trees::trees, TREE, PAGE_ENTRIES_MAX), f.flag(Trees::more)))
          .add(22, Root.class, f -> new Root(f.field(Root::node, NODE)))
          .add(
              23,
              DownNodes.class,
              f -> new DownNodes(f.list(DownNodes::nodes, NODE, TreeLimits.FANOUT_MAX)))
          .add(24, UpNode.class, f -> new UpNode(f.optional(UpNode::node, NODE)))
          .add(25, Property.class, f -> new Property(f.optional(Property::value, PROPERTY_VALUE)))
          .add(26, Counted.class, TreeResultCodec::counted)
          .add(27, Node.class, TreeResultCodec::node)
          .add(
              28,
              Stored.class,
              f -> new Stored(f.field(Stored::leaf, NODE), f.flag(Stored::existed)))
          .add(29, RangeDeleted.class, TreeResultCodec::rangeDeleted)
          .add(30, RangeTooLong.class, f -> new RangeTooLong())
          .add(31, Crowded.class, f -> new Crowded())
          .exhaustive()
          .inFormat(FORMAT);

  /** The encoded {@link Crowded}. */
  public static final Bytes CROWDED = LAYOUT.encode(new Crowded());

  private TreeResultCodec() {}

  public static Bytes encode(TreeResult result) {
    return LAYOUT.encode(result);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are not a result. */
  public static TreeResult decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }

  private static Found found(Fields<Found> f) {
    long version = f.u64(Found::version);
    NodeId leaf = f.field(Found::leaf, NODE);
    return new Found(f.field(Found::value, VALUE), version, leaf);
  }

  private static Counted counted(Fields<Counted> f) {
    return new Counted(
        f.count(Counted::count, 0, TreeLimits.COUNT_ENTRIES_MAX),
        f.flag(Counted::more),
        f.field(Counted::last, BOUND));
  }

  private static Node node(Fields<Node> f) {
    return new Node(
        f.field(Node::range, NODE_RANGE),
        f.u16(Node::entries),
        f.list(Node::children, NODE_RANGE, TreeLimits.FANOUT_MAX),
        f.list(Node::properties, ENTRY, TreeLimits.NODE_PROPERTIES_MAX),
        f.flag(Node::more));
  }

  private static RangeDeleted rangeDeleted(Fields<RangeDeleted> f) {
    return new RangeDeleted(
        f.count(RangeDeleted::deleted, 0, TreeLimits.DELETE_ENTRIES_MAX),
        f.flag(RangeDeleted::more),
        f.varint(RangeDeleted::index, 0, Long.MAX_VALUE));
  }
}
