package io.raftwood.membership.placement;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.MembershipCommand;
import io.raftwood.membership.meta.ClusterDirectory;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes nodes that leave off the map once no group has a replica of them. Runs on every node and
 * acts only while this node leads the meta group. {@link #tick} about every 500 ms, on one thread.
 */
public final class NodeDepartures {
  private static final Logger LOG = LoggerFactory.getLogger(NodeDepartures.class);

  private final BooleanSupplier leadsMeta;
  private final ClusterDirectory directory;
  private final GroupObserver groups;
  private final Consumer<ClusterCommand> propose;

  /**
   * Acts while {@code leadsMeta}, on what {@code groups} sees of the groups.
   *
   * @param propose proposes to the meta group; does not block and may fail silently
   */
  public NodeDepartures(
      BooleanSupplier leadsMeta,
      ClusterDirectory directory,
      GroupObserver groups,
      Consumer<ClusterCommand> propose) {
    this.leadsMeta = leadsMeta;
    this.directory = directory;
    this.groups = groups;
    this.propose = propose;
  }

  /** Proposes what is due. */
  public void tick() {
    Optional<ClusterMap> map = directory.map();
    if (map.isEmpty() || !leadsMeta.getAsBoolean()) {
      return;
    }
    for (NodeRecord node : map.get().nodes()) {
      if (node.standing() == MemberState.LEAVING && gone(map.get(), node)) {
        LOG.info("node '{}' has left every group: removing it from the cluster map", node.name());
        propose.accept(new MembershipCommand.ForgetNode(node.name()));
      }
    }
  }

  private boolean gone(ClusterMap map, NodeRecord node) {
    return map.begunGroups().stream()
        .map(GroupRecord::name)
        .filter(group -> !groups.isDormant(map, group))
        .allMatch(
            group -> groups.actual(group).filter(actual -> !actual.on(node.raft())).isPresent());
  }
}
