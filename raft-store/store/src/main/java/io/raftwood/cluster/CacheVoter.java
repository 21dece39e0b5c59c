package io.raftwood.cluster;

/**
 * A voter of a cache group.
 *
 * @param node the node's name
 * @param index of the cache incarnation that votes
 */
public record CacheVoter(String node, int index) {
  public CacheVoter {
    ClusterFields.checkName(node);
    if (index < 0) {
      throw new IllegalArgumentException("index " + index);
    }
  }

  /** The vote of a node that an operator has declared lost: no cache incarnation has its index. */
  public static CacheVoter lost(String node) {
    return new CacheVoter(node, Integer.MAX_VALUE);
  }
}
