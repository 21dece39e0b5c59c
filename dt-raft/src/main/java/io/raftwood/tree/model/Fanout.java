package io.raftwood.tree.model;

/**
 * A tree's fanout: the maximum entries of a leaf and children of an inner node. Chosen when a tree
 * is created, carried in the command and stored with the tree, so that replicas with other settings
 * agree.
 *
 * @param leafMax {@link TreeLimits#FANOUT_MIN}..{@link TreeLimits#FANOUT_MAX}
 * @param innerMax {@link TreeLimits#FANOUT_MIN}..{@link TreeLimits#FANOUT_MAX}
 */
public record Fanout(int leafMax, int innerMax) {
  /** The fanout of a tree that is created without one. */
  public static final Fanout DEFAULT = new Fanout(64, 64);

  public boolean isValid() {
    return isValid(leafMax) && isValid(innerMax);
  }

  private static boolean isValid(int max) {
    return max >= TreeLimits.FANOUT_MIN && max <= TreeLimits.FANOUT_MAX;
  }

  /** Fewest entries of a leaf that is not the root. */
  public int leafMin() {
    return leafMax / 4;
  }

  /** Fewest children of an inner node that is not the root. */
  public int innerMin() {
    return Math.max(2, innerMax / 4);
  }
}
