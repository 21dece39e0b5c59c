package io.raftwood.tree.structure;

import io.raftwood.bytes.Bytes;
import java.util.List;
import java.util.Optional;

/**
 * The path from the root to a leaf.
 *
 * @param steps the inner nodes, the root first; none if the root is the leaf
 * @param leaf the leaf's number
 */
record Descent(List<Step> steps, long leaf) {
  /**
   * One inner node and the child that was taken.
   *
   * @param node the inner node's number
   * @param row the inner node
   * @param index the index of the child
   */
  record Step(long node, InnerRow row, int index) {
    long child() {
      return row.child(index);
    }

    /** The upper bound of the child's range, if this node has it. */
    Optional<Bytes> high() {
      return index + 1 < row.count() ? Optional.of(row.separator(index + 1)) : Optional.empty();
    }
  }
}
