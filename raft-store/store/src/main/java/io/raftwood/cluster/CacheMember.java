package io.raftwood.cluster;

/**
 * A node's registered cache incarnation.
 *
 * @param node the node's name
 * @param incarnation 32 hexadecimal digits, generated when the cache directory was last empty
 * @param index counts the cache incarnations of this node, from 0; part of the peer ids of its
 *     replicas of cache groups
 */
public record CacheMember(String node, String incarnation, int index) {
  public CacheMember {
    ClusterFields.checkName(node);
    ClusterFields.checkIncarnation(incarnation);
    if (index < 0) {
      throw new IllegalArgumentException("index " + index);
    }
  }
}
