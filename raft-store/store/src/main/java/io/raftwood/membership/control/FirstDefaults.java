package io.raftwood.membership.control;

import io.raftwood.cluster.command.SwitchCommand;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.raft.Deadline;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/** Has a new cluster turn on what an upgrade leaves off: healing and JSON. */
public final class FirstDefaults {
  private static final Duration STEP_TIME = Duration.ofSeconds(5);

  private final ClusterDirectory directory;
  private final MetaClient meta;
  private final MetaLevel level;
  private CompletableFuture<?> proposal = CompletableFuture.completedFuture(null);

  FirstDefaults(ClusterDirectory directory, MetaClient meta, MetaLevel level) {
    this.directory = directory;
    this.meta = meta;
    this.level = level;
  }

  /** For one thread. */
  void tick() {
    if (proposal.isDone() && areDue()) {
      proposal = meta.propose(new SwitchCommand.AdoptDefaults(), Deadline.after(STEP_TIME));
    }
  }

  /** Whether this node has founded a cluster that has not adopted them yet. Thread-safe. */
  public boolean areDue() {
    return directory.map().filter(map -> !map.healing().decided()).isPresent()
        && level.hasJustFounded();
  }
}
