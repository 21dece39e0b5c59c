package io.raftwood.membership.join;

import io.raftwood.admin.NodeChange;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What a node may not do while its seed list names only itself. With an empty disk it would found a
 * cluster, and while the other members are down nothing could stop that. So it has no other
 * members.
 */
public final class SeedRules {
  private SeedRules() {}

  /** Why such a node cannot make {@code change}; empty if that was made already. */
  public static Optional<String> obstacle(ClusterMap map, NodeChange.Add change) {
    if (map.node(change.node()).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        ("this node's cluster.initial-nodes names only itself, so after a disk loss it would found"
                + " a second cluster: first set it to %s,%s=%s/%s. In the configuration file that"
                + " needs no restart")
            .formatted(seeds(map), change.node(), change.http(), change.raft()));
  }

  /** Why the node {@code self} cannot start with such a list. {@code map} must be current. */
  public static Optional<JoinOutcome.Refused> refusal(ClusterMap map, String self) {
    if (map.nodes().stream()
        .filter(node -> node.standing() != MemberState.LEAVING)
        .filter(NodeRecord::registered)
        .allMatch(node -> node.name().equals(self))) {
      return Optional.empty();
    }
    return Optional.of(
        new JoinOutcome.Refused(
            JoinOutcome.Reason.NO_SEEDS,
            ("cluster.initial-nodes names only node '%s' itself, so after a disk loss it would found"
                    + " a second cluster: keep the data directory, set cluster.initial-nodes to %s,"
                    + " and start the node again")
                .formatted(self, seeds(map))));
  }

  /** All nodes of {@code map}, as a value of {@code cluster.initial-nodes}. */
  static String seeds(ClusterMap map) {
    return map.nodes().stream()
        .map(node -> node.name() + "=" + node.http() + "/" + node.raft())
        .collect(Collectors.joining(","));
  }
}
