package io.raftwood.server.member;

import io.raftwood.admin.NodeStats;
import io.raftwood.cluster.CacheRoster;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.apply.Position;
import io.raftwood.raft.apply.TimeRow;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Tells how far a standby is, by the replicated time of its replicas. An entry follows every write
 * that was acknowledged before its stamp, so leaders log one each second if clients do not. For the
 * ticker.
 */
public final class StandbyProgress {
  private static final Duration PATIENCE = Duration.ofSeconds(2);

  private final String self;
  private final ClusterDirectory cluster;
  private final ReplicaHost replicas;
  private final Map<String, Long> indexesBefore = new HashMap<>();

  public StandbyProgress(String self, ClusterDirectory cluster, ReplicaHost replicas) {
    this.self = self;
    this.cluster = cluster;
    this.replicas = replicas;
  }

  /**
   * Proposes an entry to each group that is led here, and has had none since the last tick. Twice a
   * second.
   */
  public void tick() {
    ClusterMap map = cluster.map().orElseThrow();
    if (map.standbys().stream().noneMatch(NodeRecord::registered)) {
      return;
    }
    copiedGroups(map)
        .flatMap(group -> replicas.replica(group).stream())
        .filter(JRaftGroup::leads)
        .forEach(this::stampIfIdle);
  }

  private void stampIfIdle(JRaftGroup leader) {
    Long index = leader.status().appliedIndex();
    if (index.equals(indexesBefore.put(leader.group(), index)) && leader.pendingCommands() == 0) {
      var unused = leader.propose(KernelCommand.Raise.NOTHING, Deadline.after(PATIENCE));
    }
  }

  private static Stream<String> copiedGroups(ClusterMap map) {
    return map.groups().stream().map(GroupRecord::name).filter(name -> !CacheRoster.names(name));
  }

  /** {@code stats} with this node's progress, if it is a standby that has all groups. */
  public NodeStats addTo(NodeStats stats) {
    long until =
        cluster.map().filter(map -> map.isStandby(self)).stream()
            .flatMap(StandbyProgress::copiedGroups)
            .mapToLong(
                group -> replicas.replica(group).map(StandbyProgress::completeUntil).orElse(0L))
            .min()
            .orElse(0);
    return until > 0 ? stats.completeUntil(until) : stats;
  }

  private static long completeUntil(JRaftGroup replica) {
    try {
      return replica.read(view ->
          Position.read(view).clockMillis()
              + TimeRow.read(view).map(TimeRow::certainLagMillis).orElse(0L));
    } catch (TabletClosedException _) {
      // A snapshot is being installed.
      return 0;
    }
  }
}
