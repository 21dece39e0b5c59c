package io.raftwood.tree;

import io.raftwood.slot.Ownership;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.EntryRow;
import io.raftwood.tree.structure.InnerRowCache;
import io.raftwood.tree.structure.NodeView;
import io.raftwood.tree.structure.TreeCatalog;
import io.raftwood.tree.structure.TreeHandle;
import io.raftwood.tree.structure.TreeReader;
import java.util.Optional;
import java.util.function.Function;

/** Evaluates tree queries against one consistent view. */
record TreeQueries(StorageView view, Ownership ownership, InnerRowCache known)
    implements TreeQuery.Handler<TreeResult> {
  @Override
  public TreeResult get(TreeQuery.Get query) {
    return ofTree(query.tree(), place -> get(new TreeReader(view, place), query));
  }

  private TreeResult get(TreeReader tree, TreeQuery.Get query) {
    Optional<EntryRow> entry = tree.entry(query.key());
    if (entry.isEmpty()) {
      return new TreeResult.Absent();
    }
    EntryRow found = entry.get();
    return new TreeResult.Found(found.value(), found.version(), tree.leafOf(query.key(), known));
  }

  @Override
  public TreeResult seek(TreeQuery.Seek query) {
    return ofTree(query.tree(), place -> new TreeReader(view, place).neighbours(query.key()));
  }

  @Override
  public TreeResult range(TreeQuery.Range query) {
    return ofTree(query.tree(), place -> new TreeReader(view, place).page(query));
  }

  @Override
  public TreeResult getInfo(TreeQuery.GetInfo query) {
    return ofTree(query.tree(), place -> TreeCatalog.info(view, place.tree()));
  }

  @Override
  public TreeResult listTrees(TreeQuery.ListTrees query) {
    return TreeCatalog.list(view, ownership, query.from(), query.limit());
  }

  @Override
  public TreeResult getRoot(TreeQuery.GetRoot query) {
    return ofTree(query.tree(), place -> new TreeResult.Root(TreeCatalog.rootOf(place.tree())));
  }

  @Override
  public TreeResult getDownNodes(TreeQuery.GetDownNodes query) {
    return ofNode(query.node(), node -> new TreeResult.DownNodes(node.children()));
  }

  @Override
  public TreeResult getUpNode(TreeQuery.GetUpNode query) {
    return ofNode(query.node(), node -> new TreeResult.UpNode(node.parent()));
  }

  @Override
  public TreeResult getMetaProp(TreeQuery.GetMetaProp query) {
    return ofNode(query.node(), node -> new TreeResult.Property(node.property(query.name())));
  }

  @Override
  public TreeResult count(TreeQuery.Count query) {
    return ofTree(query.tree(), place -> new TreeReader(view, place).count(query));
  }

  @Override
  public TreeResult getNode(TreeQuery.GetNode query) {
    return ofNode(query.node(), NodeView::describe);
  }

  private TreeResult ofTree(TreeId id, Function<TreeHandle, TreeResult> reply) {
    return TreeCatalog.locate(view, id).map(reply).orElseGet(TreeResult.NoSuchTree::new);
  }

  private TreeResult ofNode(NodeId id, Function<NodeView, TreeResult> reply) {
    return NodeView.find(view, id).map(reply).orElseGet(TreeResult.NoSuchNode::new);
  }
}
