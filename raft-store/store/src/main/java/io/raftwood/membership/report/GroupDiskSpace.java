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
 * The free disk space of each group if this node leads it: the level of its own disk, or a lower
 * one if fewer than a quorum of the voters report that much. Silent voters are ignored: while they
 * are down, the others are the quorum.
 *
 * <p>Call {@link #look} on one thread; {@link #of} is cheap and thread-safe.
 */
public final class GroupDiskSpace {
  private final String self;
  private final ClusterDirectory cluster;
  private final StatusBoard board;

  /** Omits groups with ample space. */
  private volatile Map<String, DiskSpace> spaces = Map.of();

  public GroupDiskSpace(String self, ClusterDirectory cluster, StatusBoard board) {
    this.self = self;
    this.cluster = cluster;
    this.board = board;
  }

  public DiskSpace of(String group) {
    Map<String, DiskSpace> now = spaces;
    return now.isEmpty() ? DiskSpace.AMPLE : now.getOrDefault(group, DiskSpace.AMPLE);
  }

  /** Recomputes the levels from the reports and this node's own free space. */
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
