package io.raftwood.tree;

import static io.raftwood.tree.TreeFields.BOUND;
import static io.raftwood.tree.TreeFields.BOUNDS;
import static io.raftwood.tree.TreeFields.FORMAT;
import static io.raftwood.tree.TreeFields.KEY;
import static io.raftwood.tree.TreeFields.NODE;
import static io.raftwood.tree.TreeFields.PROPERTY_NAME;
import static io.raftwood.tree.TreeFields.TREE;
import static io.raftwood.tree.model.TreeLimits.PAGE_ENTRIES_MAX;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.Layout;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.bytes.Variants;
import io.raftwood.level.Feature;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeQuery.Count;
import io.raftwood.tree.model.TreeQuery.Get;
import io.raftwood.tree.model.TreeQuery.GetDownNodes;
import io.raftwood.tree.model.TreeQuery.GetInfo;
import io.raftwood.tree.model.TreeQuery.GetMetaProp;
import io.raftwood.tree.model.TreeQuery.GetNode;
import io.raftwood.tree.model.TreeQuery.GetRoot;
import io.raftwood.tree.model.TreeQuery.GetUpNode;
import io.raftwood.tree.model.TreeQuery.ListTrees;
import io.raftwood.tree.model.TreeQuery.Range;
import io.raftwood.tree.model.TreeQuery.Seek;

/**
 * The codec for queries of family {@link Family#TREE}, specified in {@code docs/internals/formats}.
 */
public final class TreeQueryCodec {
  private static final int RANGE = 3;
  private static final int LIST = 5;
  private static final int COUNT = 10;
  private static final int GET_NODE = 11;

  private static final Layout<TreeQuery> LAYOUT =
      Variants.of(TreeQuery.class)
          .add(1, Get.class, f -> new Get(f.field(Get::tree, TREE), f.field(Get::key, KEY)))
          .add(2, Seek.class, f -> new Seek(f.field(Seek::tree, TREE), f.field(Seek::key, BOUND)))
          .add(
              RANGE,
              Range.class,
              f ->
                  new Range(
                      f.field(Range::tree, TREE),
                      f.field(Range::from, BOUND),
                      f.field(Range::to, BOUND),
                      f.count(Range::limit, 1, PAGE_ENTRIES_MAX),
                      f.flag(Range::reverse)))
          .add(4, GetInfo.class, f -> new GetInfo(f.field(GetInfo::tree, TREE)))
          .add(
              LIST,
              ListTrees.class,
              f ->
                  new ListTrees(
                      f.sized(ListTrees::from, 0, TreeLimits.TREE_ID_BYTES_MAX),
                      f.count(ListTrees::limit, 1, PAGE_ENTRIES_MAX)))
          .add(6, GetRoot.class, f -> new GetRoot(f.field(GetRoot::tree, TREE)))
          .add(7, GetDownNodes.class, f -> new GetDownNodes(f.field(GetDownNodes::node, NODE)))
          .add(8, GetUpNode.class, f -> new GetUpNode(f.field(GetUpNode::node, NODE)))
          .add(
              9,
              GetMetaProp.class,
              f ->
                  new GetMetaProp(
                      f.field(GetMetaProp::node, NODE), f.field(GetMetaProp::name, PROPERTY_NAME)))
          .add(
              COUNT,
              Count.class,
              f ->
                  new Count(
                      f.field(Count::tree, TREE),
                      f.field(Count::bounds, BOUNDS),
                      f.count(Count::limit, 1, TreeLimits.COUNT_ENTRIES_MAX)))
          .add(GET_NODE, GetNode.class, f -> new GetNode(f.field(GetNode::node, NODE)))
          .exhaustive()
          .inFormat(FORMAT);

  private TreeQueryCodec() {}

  /** Throws {@link IllegalArgumentException} when the query breaks {@link TreeLimits}. */
  public static Bytes encode(TreeQuery query) {
    return LAYOUT.encode(query);
  }

  /** Throws {@link MalformedBytesException}, and nothing else, when the bytes are not a query. */
  public static TreeQuery decode(Bytes bytes) {
    return LAYOUT.decode(bytes);
  }

  /** Whether {@code bytes} are a paged query, which may take milliseconds. Never throws. */
  public static boolean isLong(Bytes bytes) {
    int tag = TreeFields.tagOf(bytes);
    return tag == RANGE || tag == LIST || tag == COUNT || tag == GET_NODE;
  }

  /** The feature level that the query in {@code bytes} needs. */
  static int level(Bytes bytes) {
    return TreeFields.tagOf(bytes) >= COUNT ? Feature.TREE_RANGES.level() : FeatureLevel.FIRST;
  }
}
