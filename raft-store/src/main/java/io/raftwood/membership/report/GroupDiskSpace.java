package io.raftwood.membership.report;

import io.raftwood.admin.NodeStats;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.DiskSpace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The room that groups have if this node leads them: that of its own disk, or less if fewer than a
 * quorum of the voters have so much, as their reports tell. Voters that are silent count for
 * neither side: with them down the others are the quorum.
 *
 * <p>{@link #look} on one thread; {@link #of} from any, cheap.
 */
public final class GroupDiskSpace {
  private final String self;
  private final ClusterDirectory cluster;
  private final StatusBoard board;

  /** Without those that have ample room. */
  private volatile Map<String, DiskSpace> spaces = Map.of();

  /** The groups of {@code cluster}, as the node called {@code self} sees them. */
  public GroupDiskSpace(String self, ClusterDirectory cluster, StatusBoard board) {
    this.self = self;
    this.cluster = cluster;
    this.board = board;
  }

  /** The room of {@code group}. */
  public DiskSpace of(String group) {
    Map<String, DiskSpace> now = spaces;
    return now.isEmpty() ? DiskSpace.AMPLE : now.getOrDefault(group, DiskSpace.AMPLE);
  }

  /** Looks at the reports, and at this node's own room. */
  public void look(DiskSpace own) {
    Map<String, DiskSpace> found = new HashMap<>();
    for (GroupRecord group : cluster.map().map(ClusterMap::groups).orElse(List.of())) {
      DiskSpace space =
          group.voters().contains(self) ? space(group.voters(), own) : DiskSpace.AMPLE;
      if (space != DiskSpace.AMPLE) {
        found.put(group.name(), space);
      }
    }
    spaces = Map.copyOf(found);
  }

  private DiskSpace space(List<String> voters, DiskSpace own) {
    List<DiskSpace> known = new ArrayList<>(List.of(own));
    for (String voter : voters) {
      if (!voter.equals(self)) {
        board
            .report(voter, StatusBoard.FRESH)
            .map(NodeReport::figures)
            .map(NodeStats::space)
            .ifPresent(known::add);
      }
    }
    known.sort(null);
    int quorum = voters.size() / 2 + 1;
    return own.orLess(known.get(Math.min(quorum, known.size()) - 1));
  }
}
