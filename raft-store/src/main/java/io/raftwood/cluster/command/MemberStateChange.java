package io.raftwood.cluster.command;

import io.raftwood.cluster.ClusterFields;
import io.raftwood.cluster.MemberState;

/**
 * What a node's standing becomes.
 *
 * @param node the node's name
 * @param standing {@code ACTIVE} or {@code DRAINING}; who leaves is said by {@link
 *     ClusterCommand.RemoveNode}
 */
public record MemberStateChange(String node, MemberState standing) {
  /** Checks name and standing. */
  public MemberStateChange {
    ClusterFields.checkName(node);
    if (standing == MemberState.LEAVING) {
      throw new IllegalArgumentException("a mark removes no node");
    }
  }
}
