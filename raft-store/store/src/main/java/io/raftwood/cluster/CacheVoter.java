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
}
