package io.raftwood.cluster.command;

import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.MemberState;

/**
 * A change of a node's standing.
 *
 * @param node the node's name
 * @param standing any but {@code LEAVING}: a node leaves only by {@link
 *     MembershipCommand.RemoveNode}
 */
public record MemberStateChange(String node, MemberState standing) {
  public MemberStateChange {
    ClusterFields.checkName(node);
    if (standing == MemberState.LEAVING) {
      throw new IllegalArgumentException("a mark removes no node");
    }
  }
}
