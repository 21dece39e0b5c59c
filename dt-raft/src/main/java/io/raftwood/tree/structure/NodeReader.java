package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;

/**
 * Reads the nodes of one tree.
 *
 * @param view the group's state at one moment
 * @param tree the tree's number
 */
record NodeReader(StorageView view, long tree) {
  /** A level is stored in a byte. Only a damaged or forged backup makes a longer path. */
  private static final int LEVELS_MAX = 255;

  Optional<NodeRow> find(long node) {
    return view.get(TreeRowKeys.node(tree, node)).map(NodeRow::decode);
  }

  /**
   * A node that another node references.
   *
   * @throws StorageException when it is missing; a fault
   */
  NodeRow node(long node) {
    return find(node)
        .orElseThrow(() -> new StorageException("tree " + tree + " lacks node " + node));
  }

  /** Like {@link #node}, for a leaf. */
  LeafRow leaf(long node) {
    if (node(node) instanceof LeafRow leaf) {
      return leaf;
    }
    throw new StorageException("node " + node + " of tree " + tree + " is no leaf");
  }

  /** Like {@link #node}, for an inner node. */
  InnerRow inner(long node) {
    if (node(node) instanceof InnerRow inner) {
      return inner;
    }
    throw new StorageException("node " + node + " of tree " + tree + " is a leaf");
  }

  /**
   * The path to the leaf whose range holds {@code key}; reads inner nodes only (and a root leaf).
   */
  Descent descend(Bytes key) {
    NodeRow root = node(TreeRecord.ROOT);
    return root instanceof InnerRow inner
        ? descend(inner, key, this::inner)
        : new Descent(List.of(), TreeRecord.ROOT);
  }

  /**
   * The leaf whose range holds {@code key}; reads only inner nodes that are not in {@code known}.
   */
  long leafOf(Bytes key, TreeHandle place, InnerRowCache known) {
    Optional<InnerRow> root = known.find(place, TreeRecord.ROOT);
    if (root.isEmpty()) {
      if (!(node(TreeRecord.ROOT) instanceof InnerRow inner)) {
        return TreeRecord.ROOT;
      }
      known.note(place, TreeRecord.ROOT, inner);
      root = Optional.of(inner);
    }
    return descend(root.get(), key, node -> inner(node, place, known)).leaf();
  }

  private InnerRow inner(long node, TreeHandle place, InnerRowCache known) {
    Optional<InnerRow> kept = known.find(place, node);
    if (kept.isPresent()) {
      return kept.get();
    }
    InnerRow row = inner(node);
    known.note(place, node, row);
    return row;
  }

  private Descent descend(InnerRow root, Bytes key, LongFunction<InnerRow> inner) {
    List<Descent.Step> steps = new ArrayList<>();
    long node = TreeRecord.ROOT;
    InnerRow row = root;
    while (steps.size() < LEVELS_MAX) {
      Descent.Step step = new Descent.Step(node, row, row.indexOf(key));
      steps.add(step);
      node = step.child();
      if (row.level() == 1) {
        return new Descent(steps, node);
      }
      row = inner.apply(node);
    }
    throw new StorageException("the nodes of tree " + tree + " form a cycle");
  }
}
