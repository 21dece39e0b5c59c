package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageBatch;
import io.raftwood.tree.model.NodeId;
import java.util.Optional;

/**
 * The writer of one tree within one batch. {@link #save} must be called at the end: until then the
 * tree's own row is out of date. Not thread-safe; apply thread only.
 */
public final class OrderedTree {
  private final StorageBatch batch;
  private final long tree;
  private final NodeWriter nodes;
  private long addedEntries;
  private long addedBytes;

  /** The tree of that number, which must live. */
  public OrderedTree(StorageBatch batch, long tree, StructureObserver observer) {
    this.batch = batch;
    this.tree = tree;
    nodes = new NodeWriter(batch, tree, observer);
  }

  public Optional<Bytes> value(Bytes key) {
    return entry(key).map(EntryRow::value);
  }

  /** Like {@link #value}, but with the version. */
  public Optional<EntryRow> entry(Bytes key) {
    return batch.get(TreeRowKeys.entry(tree, key)).map(EntryRow::decode);
  }

  /**
   * Adds a key that is not there.
   *
   * @return the leaf that holds it, splits included; absent if the key was there (nothing changed)
   */
  public Optional<NodeId> insert(Bytes key, EntryRow entry) {
    Bytes rowKey = TreeRowKeys.entry(tree, key);
    if (batch.get(rowKey).isPresent()) {
      return Optional.empty();
    }
    batch.put(rowKey, entry.encode());
    nodes.entryAdded();
    addedEntries++;
    addedBytes += key.length() + entry.value().length();
    return Optional.of(new NodeId(tree, countIn(key)));
  }

  private long countIn(Bytes key) {
    Descent path = nodes.reader().descend(key);
    LeafRow before = nodes.reader().leaf(path.leaf());
    LeafRow leaf = new LeafRow(before.low(), before.count() + 1);
    if (leaf.count() > nodes.fanout().leafMax()) {
      return new NodeSplit(nodes).splitLeaf(path, leaf, key);
    }
    nodes.put(path.leaf(), leaf);
    return path.leaf();
  }

  /** The leaf whose range holds {@code key}. */
  public NodeId leafOf(Bytes key) {
    return new NodeId(tree, nodes.reader().descend(key).leaf());
  }

  /** Gives a key that has the value {@code old} another one. */
  public void replace(Bytes key, Bytes old, EntryRow entry) {
    addedBytes += entry.value().length() - old.length();
    batch.put(TreeRowKeys.entry(tree, key), entry.encode());
  }

  /** Removes a key that is there as {@code old}. */
  public void delete(Bytes key, EntryRow old) {
    addedEntries--;
    addedBytes -= key.length() + old.value().length();
    batch.delete(TreeRowKeys.entry(tree, key));
    nodes.entryRemoved();
    Descent path = nodes.reader().descend(key);
    LeafRow before = nodes.reader().leaf(path.leaf());
    LeafRow leaf = new LeafRow(before.low(), before.count() - 1);
    nodes.put(path.leaf(), leaf);
    if (path.leaf() != TreeRecord.ROOT && leaf.count() < nodes.fanout().leafMin()) {
      new NodeMerge(nodes).mendLeaf(path);
    }
  }

  public void save() {
    nodes.save();
  }

  public long number() {
    return tree;
  }

  /** How many entries this writer has added, less those that it has removed. */
  public long addedEntries() {
    return addedEntries;
  }

  /** The same for the bytes of keys and values. */
  public long addedBytes() {
    return addedBytes;
  }
}
