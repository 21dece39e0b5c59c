package io.raftwood.server.growth;

import io.raftwood.admin.NodeStats;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.cluster.growth.NodeUsage;
import io.raftwood.kv.machine.Sweeper;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.server.replica.ReplicaHost;
import io.raftwood.storage.TabletClosedException;
import io.raftwood.storage.TabletStats;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The sizes and states of this node's data replicas. Thread-safe. */
public record LocalUsage(
    ClusterDirectory cluster,
    ReplicaHost replicas,
    Supplier<NodeStats> disk,
    LongSupplier spareBytes) {
  /** The reply to a survey. */
  public NodeUsage usage() {
    return new NodeUsage(
        spareBytes.getAsLong(),
        disk.get().space(),
        hosted().flatMap(replica -> measure(replica).stream()).toList());
  }

  private Stream<JRaftGroup> hosted() {
    return cluster.map().stream()
        .flatMap(map -> map.dataGroups().stream())
        .flatMap(group -> replicas.replica(group.name()).stream());
  }

  /** Empty while the replica's tablet is being replaced. */
  private Optional<NodeUsage.Replica> measure(JRaftGroup replica) {
    try {
      TabletStats size = replica.figures();
      return Optional.of(
          new NodeUsage.Replica(
              replica.group(),
              size.diskBytes() + size.memtableBytes(),
              replica.ownership().epoch(),
              state(replica),
              replica.read(Sweeper::progress).map(Sweeper.Progress::rows).orElse(0L)));
    } catch (TabletClosedException e) {
      return Optional.empty();
    }
  }

  private NodeUsage.State state(JRaftGroup replica) {
    if (replica.read(RestoreMachine::isMarked)) {
      return NodeUsage.State.RESTORING;
    }
    if (replica.ownership().isPreparing()) {
      return NodeUsage.State.PREPARING;
    }
    return replica.isSettled() ? NodeUsage.State.SETTLED : NodeUsage.State.TRIMMING;
  }
}
