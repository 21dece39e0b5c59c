package io.raftwood.server.replica;

import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.peer.NodeAddress;
import io.raftwood.raft.SplitEvent;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.jraft.Seeds;
import io.raftwood.raft.jraft.SplitHost;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;

/** Takes the seeds of the groups that split on this node. Thread-safe. */
public final class NodeSeeds implements SplitHost {
  public static final String DIRECTORY = "seeds";

  private final Seeds seeds;
  private final NodeAddress self;
  private final ClusterDirectory cluster;
  private volatile Runnable onSeed = () -> {};
  private volatile boolean recovering;

  /** Keeps the seeds next to {@code raft}, the directory of the Raft state. */
  NodeSeeds(Path raft, NodeAddress self, ClusterDirectory cluster) {
    this.self = self;
    this.seeds = new Seeds(raft.resolveSibling(DIRECTORY));
    this.cluster = cluster;
    seeds.sweep();
  }

  public Seeds stored() {
    return seeds;
  }

  /** Runs {@code task} after each new seed; it must not block. */
  public void onSeed(Runnable task) {
    onSeed = task;
  }

  @Override
  public void seed(String parent, KernelCommand.Split split, Tablet tablet) {
    seeds.take(new Seeds.Origin(parent, split), tablet);
    SplitEvent.SEEDED.log(parent, split.child());
    onSeed.run();
  }

  @Override
  public boolean takesEverySeed() {
    return recovering
        || cluster.map().stream()
            .flatMap(map -> map.standbys().stream())
            .anyMatch(node -> node.raft().equals(self));
  }

  @Override
  public boolean isFinished(int slotEpoch) {
    return slotEpoch <= cluster.map().map(map -> map.sharding().slotEpoch()).orElse(0);
  }

  /**
   * In a recovery, this node may be the only source of a child, and no other replica needs a seed.
   */
  public void beginRecovery() {
    recovering = true;
  }

  @Override
  public boolean allowsSnapshot(int slotEpoch) {
    return recovering || isFinished(slotEpoch);
  }
}
