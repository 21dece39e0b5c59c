package io.raftwood.tree.structure;

import io.raftwood.bytes.ByteReader;
import io.raftwood.bytes.Bytes;

/**
 * The row that a tree's name maps to.
 *
 * @param tree the tree's number
 * @param structure a copy of {@link TreeCounters#structure}; equal values mean equal inner nodes
 */
public record TreeHandle(long tree, long structure) {
  Bytes encode() {
    return RowFormat.start(1 + 2 * Long.BYTES).u64(tree).u64(structure).toBytes();
  }

  static TreeHandle decode(Bytes row) {
    return RowFormat.read("tree's name", row, TreeHandle::read);
  }

  private static TreeHandle read(ByteReader reader) {
    TreeHandle place = new TreeHandle(reader.u64(), reader.u64());
    reader.expectEnd();
    return place;
  }
}
