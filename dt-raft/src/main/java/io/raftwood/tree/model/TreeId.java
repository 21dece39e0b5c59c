package io.raftwood.tree.model;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.SlotRule;

/**
 * A tree's name. Ordered by its bytes.
 *
 * @param name 1..{@link TreeLimits#TREE_ID_BYTES_MAX} bytes, UTF-8 text (checked by the HTTP layer,
 *     not here)
 */
public record TreeId(Bytes name) implements Comparable<TreeId> {
  /**
   * The only namespace so far: text names. Stored in rows and commands, so that trees with other
   * kinds of names need no second engine.
   */
  public static final int NAMESPACE = 1;

  public static TreeId of(String text) {
    return new TreeId(Bytes.utf8(text));
  }

  public String text() {
    return name.toUtf8();
  }

  public int slot(int database) {
    return SlotRule.ofTrees(database).slotOf(name);
  }

  @Override
  public int compareTo(TreeId other) {
    return name.compareTo(other.name);
  }
}
