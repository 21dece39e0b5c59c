package io.raftwood.server.recovery;

import io.raftwood.bytes.Bytes;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupSplit;
import io.raftwood.cluster.Sharding;
import io.raftwood.cluster.command.ClusterCommand;
import io.raftwood.cluster.command.ClusterResult;
import io.raftwood.cluster.command.ClusterResultCodec;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.cluster.machine.ClusterMachine;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaStatus;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.entry.RevisionFloor;
import io.raftwood.raft.jraft.JRaftGroup;
import io.raftwood.raft.machine.Machine;
import io.raftwood.recovery.BusyReplica;
import io.raftwood.recovery.LostEntries;
import io.raftwood.recovery.RecoveryPlan;
import io.raftwood.recovery.RecoveryRefusedException;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * A replica that is forced to become the only voter of its group. Methods block, and throw {@link
 * RecoveryRefusedException}.
 */
record SoleVoter(JRaftGroup replica, PeerId self, List<Machine> machines) {
  private static final Duration STEP_TIME = Duration.ofSeconds(60);
  private static final long POLL_MILLIS = 50;

  /**
   * Takes the lead, and brings the group to what {@code plan} says.
   *
   * @param splitsApplied whether all survivors have applied the splits in its log
   */
  void recover(RecoveryPlan plan, boolean splitsApplied) {
    // The attempts to raise an old group can fill a gap in its log unnoticed.
    boolean old = replica.level() < FeatureLevel.OLDEST_SERVED;
    BusyReplica.whenFree(replica.control()::voteAlone);
    await(() -> replica.status().role() == ReplicaStatus.Role.LEADER, "elected no leader");
    boolean lost = LostEntries.pass(replica, Deadline.after(STEP_TIME));
    await(() -> replica.level() >= FeatureLevel.OLDEST_SERVED, "was not raised");
    if (replica.group().equals(ClusterMap.META_GROUP)) {
      tell(plan.command());
    } else {
      long floor = RevisionFloor.beyond(replica.status().revision(), System.currentTimeMillis());
      propose(new KernelCommand.Raise(floor, 0).toCommand());
      catchUp(InitialPlacement.of(plan.formation()), plan.sharding().orElse(Sharding.INITIAL));
    }
    BusyReplica.whenFree(replica.control()::snapshot);
    if (lost || old || plan.sharding().isPresent() && !splitsApplied) {
      // The second snapshot truncates the log that the first one replaces. No other replica may
      // take a seed from a split in that log.
      BusyReplica.whenFree(replica.control()::snapshot);
    }
  }

  /** Executes the splits that this replica's log lacks. */
  private void catchUp(ClusterMap formed, Sharding sharding) {
    String group = replica.group();
    for (GroupSplit split : sharding.splits()) {
      if (split.parent().equals(group) && slots(formed).contains(split.cut())) {
        split(split, slots(formed), sharding.rule());
      }
    }
    SlotRange planned = formed.caughtUpWith(sharding).group(group).orElseThrow().slots();
    if (!slots(formed).equals(planned)
        || replica.ownership().epoch() > sharding.slotEpochOf(group)) {
      throw new RecoveryRefusedException(
          group + " has other slots than planned: run the recovery again");
    }
  }

  private SlotRange slots(ClusterMap formed) {
    return replica.ownership().hasSplit()
        ? replica.ownership().slots()
        : formed.group(replica.group()).orElseThrow().slots();
  }

  private void split(GroupSplit split, SlotRange slots, SlotRule rule) {
    awaitSettled();
    propose(
        new KernelCommand.PrepareSplit(slots, rule, replica.ownership().epoch(), split.cut())
            .toCommand());
    awaitSettled();
    // The map may have missed a change of the slot rule that this group has had.
    int epoch = Math.max(split.slotEpoch(), replica.ownership().epoch() + 1);
    propose(
        new KernelCommand.Split(split.child(), split.cut(), rule, epoch, List.of(self))
            .toCommand());
  }

  private void awaitSettled() {
    await(
        () -> replica.read(view -> machines.stream().allMatch(machine -> machine.isSettled(view))),
        "did not get ready to split");
  }

  /** The work grows with the group, so the timeout counts from the last applied entry. */
  private void await(BooleanSupplier condition, String otherwise) {
    Deadline deadline = Deadline.after(STEP_TIME);
    long applied = 0;
    while (!condition.getAsBoolean()) {
      if (replica.status().appliedIndex() > applied) {
        applied = replica.status().appliedIndex();
        deadline = Deadline.after(STEP_TIME);
      } else if (deadline.passed()) {
        throw new RecoveryRefusedException(
            replica.group() + " " + otherwise + " within " + STEP_TIME.toSeconds() + " s");
      }
      try {
        TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new RecoveryRefusedException("interrupted");
      }
    }
  }

  private void tell(ClusterCommand command) {
    ClusterResult result =
        ClusterResultCodec.decode(propose(ClusterMachine.command(command, Optional.empty())));
    if (!(result instanceof ClusterResult.Accepted)) {
      throw new RecoveryRefusedException("the meta group refused: " + result);
    }
  }

  private Bytes propose(Command command) {
    try {
      return replica
          .propose(command, Deadline.after(STEP_TIME))
          .orTimeout(STEP_TIME.toSeconds(), TimeUnit.SECONDS)
          .join()
          .result();
    } catch (CompletionException e) {
      boolean late = e.getCause() instanceof TimeoutException;
      throw new RecoveryRefusedException(
          replica.group() + ": " + (late ? "not done in time" : e.getCause().getMessage()));
    }
  }
}
