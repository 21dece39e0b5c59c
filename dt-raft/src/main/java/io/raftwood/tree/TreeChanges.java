package io.raftwood.tree;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeKind;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.ChangeType;
import io.raftwood.kv.row.TreeSize;
import io.raftwood.level.Feature;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.storage.StorageBatch;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.EntryRow;
import io.raftwood.tree.structure.NodeProperties;
import io.raftwood.tree.structure.NodeView;
import io.raftwood.tree.structure.OrderedTree;
import io.raftwood.tree.structure.Removable;
import io.raftwood.tree.structure.StructureObserver;
import io.raftwood.tree.structure.TreeCatalog;
import io.raftwood.tree.structure.TreePurge;
import java.util.Optional;
import java.util.OptionalLong;

/** Applies tree commands to the batch of their log entry. */
record TreeChanges(ApplyContext context, StructureObserver observer)
    implements TreeCommand.Handler<TreeResult> {
  @Override
  public TreeResult create(TreeCommand.Create command) {
    OptionalLong known = TreeCatalog.find(batch(), command.tree());
    long tree =
        known.isPresent()
            ? known.getAsLong()
            : TreeCatalog.create(context, command.tree(), command.fanout());
    return new TreeResult.Created(TreeCatalog.rootOf(tree), known.isPresent());
  }

  @Override
  public TreeResult drop(TreeCommand.Drop command) {
    OptionalLong tree = TreeCatalog.find(batch(), command.tree());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    TreeCatalog.drop(context, command.tree(), tree.getAsLong());
    ChangeTarget whole = ChangeTarget.whole(ChangeKind.TREE, command.tree().name());
    context.changes().removed(whole, ChangeType.DELETED, 0);
    return Feature.HTTP_DATABASES.isEnabledAt(context.level())
        ? new TreeResult.Dropped(context.budget().entryIndex())
        : new TreeResult.Dropped();
  }

  @Override
  public TreeResult insert(TreeCommand.Insert command) {
    Optional<OrderedTree> tree = findOrCreate(command.tree(), command.creation());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    Optional<NodeId> leaf = tree.get().insert(command.key(), entry(command.value()));
    save(tree.get());
    leaf.ifPresent(added -> written(command.tree(), command.key(), command.value()));
    return leaf.isPresent() ? new TreeResult.Inserted(leaf.get()) : new TreeResult.KeyExists();
  }

  @Override
  public TreeResult delete(TreeCommand.Delete command) {
    Optional<OrderedTree> tree = find(command.tree());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    Optional<EntryRow> stored = tree.get().entry(command.key());
    if (command.expected().isPresent() && !stored.map(EntryRow::value).equals(command.expected())) {
      return new TreeResult.CompareFailed();
    }
    if (stored.isPresent()) {
      remove(command.tree(), tree.get(), command.key(), stored.get());
      save(tree.get());
    }
    return new TreeResult.Deleted(stored.isPresent());
  }

  @Override
  public TreeResult setCas(TreeCommand.SetCas command) {
    boolean adds = command.expected().isEmpty();
    Optional<OrderedTree> tree =
        findOrCreate(command.tree(), adds ? command.creation() : Optional.empty());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    if (!tree.get().value(command.key()).equals(command.expected())) {
      return new TreeResult.CompareFailed();
    }
    if (adds) {
      tree.get().insert(command.key(), entry(command.value()));
    } else {
      tree.get().replace(command.key(), command.expected().get(), entry(command.value()));
    }
    save(tree.get());
    written(command.tree(), command.key(), command.value());
    return new TreeResult.ValueSet();
  }

  @Override
  public TreeResult casMetaProp(TreeCommand.CasMetaProp command) {
    NodeId node = command.node();
    if (!NodeView.lives(batch(), node)) {
      return new TreeResult.NoSuchNode();
    }
    if (!NodeProperties.find(batch(), node, command.name()).equals(command.expected())) {
      return new TreeResult.CompareFailed();
    }
    NodeProperties.put(batch(), node, command.name(), command.value());
    int added = command.expected().map(old -> -old.length()).orElse(command.name().length());
    TreeSize.change(context, node.tree(), 0, (long) added + command.value().length());
    return new TreeResult.PropertySet();
  }

  @Override
  public TreeResult load(TreeCommand.Load command) {
    Optional<OrderedTree> tree = findOrCreate(command.tree(), command.creation());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    int inserted = 0;
    for (TreeEntry entry : command.entries()) {
      if (tree.get().insert(entry.key(), entry(entry.value())).isPresent()) {
        written(command.tree(), entry.key(), entry.value());
        inserted++;
      }
    }
    save(tree.get());
    return new TreeResult.Loaded(inserted, command.entries().size() - inserted);
  }

  @Override
  public TreeResult purge(TreeCommand.Purge command) {
    return TreePurge.run(context, command.limit());
  }

  @Override
  public TreeResult put(TreeCommand.Put command) {
    Optional<OrderedTree> tree = findOrCreate(command.tree(), command.creation());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    Bytes key = command.key();
    Optional<Bytes> old = tree.get().value(key);
    old.ifPresent(value -> tree.get().replace(key, value, entry(command.value())));
    NodeId leaf =
        old.isPresent()
            ? tree.get().leafOf(key)
            : tree.get().insert(key, entry(command.value())).orElseThrow();
    save(tree.get());
    written(command.tree(), key, command.value());
    return new TreeResult.Stored(leaf, old.isPresent());
  }

  @Override
  public TreeResult delRange(TreeCommand.DelRange command) {
    Optional<OrderedTree> tree = find(command.tree());
    if (tree.isEmpty()) {
      return new TreeResult.NoSuchTree();
    }
    if (!context.budget().isLeft()) {
      return command.whole()
          ? new TreeResult.Crowded()
          : new TreeResult.RangeDeleted(0, true, context.budget().entryIndex());
    }
    Removable found = Removable.find(context, tree.get().number(), command);
    if (command.whole() && found.more()) {
      return new TreeResult.RangeTooLong();
    }
    found.entries().forEach((key, stored) -> remove(command.tree(), tree.get(), key, stored));
    save(tree.get());
    return new TreeResult.RangeDeleted(
        found.entries().size(), found.more(), context.budget().entryIndex());
  }

  private void remove(TreeId id, OrderedTree tree, Bytes key, EntryRow stored) {
    tree.delete(key, stored);
    context.changes().removed(subject(id, key), ChangeType.DELETED, stored.version());
  }

  private Optional<OrderedTree> find(TreeId id) {
    return findOrCreate(id, Optional.empty());
  }

  private Optional<OrderedTree> findOrCreate(TreeId id, Optional<Fanout> creation) {
    OptionalLong known = TreeCatalog.find(batch(), id);
    if (known.isEmpty() && creation.isEmpty()) {
      return Optional.empty();
    }
    long tree =
        known.isPresent() ? known.getAsLong() : TreeCatalog.create(context, id, creation.get());
    return Optional.of(new OrderedTree(batch(), tree, observer));
  }

  private void save(OrderedTree tree) {
    tree.save();
    TreeSize.change(context, tree.number(), tree.addedEntries(), tree.addedBytes());
  }

  private void written(TreeId tree, Bytes key, Bytes value) {
    context.changes().put(subject(tree, key), context.revision(), 0, value);
  }

  private static ChangeTarget subject(TreeId tree, Bytes key) {
    return new ChangeTarget(ChangeKind.TREE, tree.name(), key);
  }

  private EntryRow entry(Bytes value) {
    return new EntryRow(context.revision(), value);
  }

  private StorageBatch batch() {
    return context.batch();
  }
}
