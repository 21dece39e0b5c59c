package io.raftwood.membership.control;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.command.ShardingCommand;
import io.raftwood.cluster.command.SplitStep;
import io.raftwood.level.FeatureLevel;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.membership.meta.MetaClient;
import io.raftwood.membership.placement.GroupObserver;
import io.raftwood.membership.placement.HostedReplica;
import io.raftwood.membership.placement.HostedReplicas;
import io.raftwood.raft.Committed;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.RaftGroup;
import io.raftwood.raft.SplitEvent;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.TabletClosedException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Executes the split that the cluster map asks for. Runs on every node, and acts for the groups
 * that lead here. Each step follows from the map and the group's state and can be repeated, so any
 * new leader can continue. For one thread.
 */
final class SplitDriver {
  private static final Logger LOG = LoggerFactory.getLogger(SplitDriver.class);
  private static final Duration STEP_TIME = Duration.ofSeconds(5);

  private final ClusterDirectory cluster;
  private final HostedReplicas replicas;
  private final GroupObserver groups;
  private final MetaClient meta;
  private final Function<String, CompletableFuture<?>> snapshot;
  private final Runnable report;
  private final Set<String> busy = ConcurrentHashMap.newKeySet();

  SplitDriver(
      ClusterDirectory cluster,
      HostedReplicas replicas,
      GroupObserver groups,
      MetaClient meta,
      Function<String, CompletableFuture<?>> snapshot,
      Runnable report) {
    this.cluster = cluster;
    this.replicas = replicas;
    this.groups = groups;
    this.meta = meta;
    this.snapshot = snapshot;
    this.report = report;
  }

  /** Like {@link #tick}, but only during a split, for whose steps clients wait. */
  void hurry() {
    if (cluster.map().orElseThrow().sharding().pending().isPresent()) {
      tick();
    }
  }

  /** Begins at most one step for each group; does not block. */
  void tick() {
    ClusterMap map = cluster.map().orElseThrow();
    for (HostedReplica hosted : replicas.hosted()) {
      RaftGroup replica = hosted.group();
      // The steps are kernel commands, which a group takes even before it is raised.
      if (replica.leads()
          && replica.level() >= FeatureLevel.OLDEST_SERVED
          && !busy.contains(replica.group())) {
        try {
          drive(map, hosted);
        } catch (TabletClosedException e) {
          // The replica has stopped meanwhile.
        }
      }
    }
  }

  private void drive(ClusterMap map, HostedReplica hosted) {
    RaftGroup replica = hosted.group();
    Ownership own = replica.ownership();
    Optional<GroupSplit> pending = map.sharding().pending();
    if (pending.filter(split -> split.child().equals(replica.group())).isPresent()) {
      finish(replica, pending.get());
    } else if (pending.filter(split -> split.parent().equals(replica.group())).isPresent()) {
      if (own.epoch() == map.sharding().slotEpochOf(replica.group())) {
        advance(map, hosted, pending.get());
      }
    } else if (own.isPreparing()) {
      cancel(replica);
    }
  }

  private void advance(ClusterMap map, HostedReplica hosted, GroupSplit split) {
    RaftGroup parent = hosted.group();
    Ownership own = parent.ownership();
    SlotRule rule = map.sharding().rule();
    if (own.cut() != split.cut() || !own.rule().equals(rule)) {
      if (own.isPreparing() || hosted.isSettled()) {
        SplitEvent.BEGUN.log(split.parent(), split.child());
        SlotRange slots = map.group(split.parent()).orElseThrow().slots();
        run(
            parent,
            propose(
                parent,
                new KernelCommand.PrepareSplit(
                    slots, rule, map.sharding().slotEpochOf(split.parent()), split.cut())));
      }
    } else if (split.stage() == GroupSplit.Stage.CLONING && canClone(hosted)) {
      SplitEvent.CLONING.log(split.parent(), split.child());
      run(
          parent,
          propose(
              parent,
              new KernelCommand.Split(
                  split.child(), split.cut(), rule, split.slotEpoch(), split.founders())));
    } else if (canClone(hosted) && groups.healthy(map, split.parent())) {
      SplitEvent.PREPARED.log(split.parent(), split.child());
      // Clients wait while the seed is flushed and its files are hashed; a snapshot does most of
      // both before.
      run(
          parent,
          snapshot
              .apply(split.parent())
              .thenCompose(taken ->
                  tell(
                      new SplitStep.Clone(
                          split.parent(), split.cut(), map.votersOf(split.parent())))));
    }
  }

  /** A seed that finds no disk space is a fault, and would be one on all founders at once. */
  private static boolean canClone(HostedReplica parent) {
    return parent.isSettled() && !parent.space().atMost(DiskSpace.FULL);
  }

  private void finish(RaftGroup child, GroupSplit split) {
    report.run();
    SplitEvent.ELECTED.log(split.parent(), split.child());
    run(
        child,
        tell(new SplitStep.Finish(split.parent(), split.cut(), child.ownership().revision()))
            .thenRun(() -> SplitEvent.DONE.log(split.parent(), split.child())));
  }

  /** Catches up with the meta group first: this node's map may be too old to have the split. */
  private void cancel(RaftGroup replica) {
    Ownership own = replica.ownership();
    KernelCommand cancel =
        new KernelCommand.PrepareSplit(own.slots(), own.rule(), own.epoch(), Ownership.NO_CUT);
    run(
        replica,
        meta.catchUp(Deadline.after(STEP_TIME))
            .thenCompose(current ->
                isWanted(replica.group())
                    ? CompletableFuture.completedFuture(null)
                    : propose(replica, cancel)));
  }

  private boolean isWanted(String parent) {
    return cluster
        .map()
        .flatMap(map -> map.sharding().pending())
        .filter(split -> split.parent().equals(parent))
        .isPresent();
  }

  private static CompletableFuture<Committed> propose(RaftGroup replica, KernelCommand command) {
    return replica.propose(command.toCommand(), Deadline.after(STEP_TIME));
  }

  /** Proposes {@code step}; completes when this node's map shows the result. */
  private CompletableFuture<Void> tell(SplitStep step) {
    Deadline deadline = Deadline.after(STEP_TIME);
    return meta.propose(new ShardingCommand.ChangeSplit(step), deadline)
        .thenCompose(result -> meta.catchUp(deadline));
  }

  private void run(RaftGroup replica, CompletableFuture<?> step) {
    busy.add(replica.group());
    step.whenComplete((done, failure) -> {
      if (failure != null) {
        LOG.info(
            "{}: a step of its split will be repeated: {}", replica.group(), failure.getMessage());
      }
      busy.remove(replica.group());
    });
  }
}
