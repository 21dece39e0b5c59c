package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.change.ChangeRing;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.memory.ByteBudget;
import io.raftwood.raft.Command;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.ReplicaDiskSpace;
import io.raftwood.raft.apply.BarrierHashes;
import io.raftwood.raft.apply.ReplicaState;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.Machine;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Freeing space compacts the whole tablet, so only a split may ask for it. */
class SplitHousekeepingTest {
  private static final PeerId SELF = new PeerId("n1", 1, 0);
  private static final SlotRange LOWER = new SlotRange(0, 512);
  private static final SlotRule RULE = SlotRule.WHOLE_NAME;

  private final InMemoryTablets tablets = new InMemoryTablets();
  private final List<Machine> machines = List.of(new SweepMachine(List.of()));
  private final ReplicaState state =
      new ReplicaState("data-0", tablets, machines, new BarrierHashes(Runnable::run));

  @TempDir Path root;

  @BeforeEach
  void split() {
    SplitHousekeeping housekeeping = start();
    apply(new KernelCommand.PrepareSplit(SlotRange.ALL, RULE, 0, 512).toCommand());
    sweep();
    assertThat(housekeeping.hasFreed()).isTrue();
    apply(new KernelCommand.Split("data-1", 512, RULE, 1, List.of(SELF)).toCommand());
    assertThat(housekeeping.hasFreed()).isFalse();
    assertThat(start().hasFreed()).isFalse();
    sweep();
  }

  @Test
  void aChangeOfTheRuleLeavesNothingToFree() {
    SplitHousekeeping housekeeping = start();
    apply(
        new KernelCommand.AdoptRule(LOWER, RULE, 2, RULE.withHashTags(!RULE.hashTags()))
            .toCommand());

    assertThat(housekeeping.hasFreed()).isTrue();
  }

  @Test
  void aRestartWhileCountingLeavesNothingToFree() {
    apply(new KernelCommand.PrepareSplit(LOWER, RULE, 1, 256).toCommand());

    assertThat(start().hasFreed()).isTrue();
  }

  @Test
  void aRestartDoesNotTakeATrimmedGroupForFreed() {
    new ReplicaDirectory(root).setTrimming(true);

    assertThat(start().hasFreed()).isFalse();
  }

  private void sweep() {
    while (!state.isSettled()) {
      apply(SweepMachine.command(1).routedBy(state.ownership().epoch()));
    }
  }

  private void apply(Command command) {
    ReplicaState.Round round = state.beginRound();
    round.apply(state.applied().index() + 1, 1, EntryCodec.encode(0, List.of(command)));
    round.commit();
  }

  private SplitHousekeeping start() {
    ReplicaSpec spec =
        new ReplicaSpec(
            "data-0",
            "cluster",
            SELF,
            ReplicaSpec.Founders.NONE,
            new ReplicaDirectory(root),
            tablets,
            machines,
            List.of(),
            new ByteBudget(1),
            new ReplicaDiskSpace(() -> DiskSpace.AMPLE, () -> DiskSpace.AMPLE),
            new ChangeRing(() -> 0),
            new ChangeRing(() -> 0),
            peer -> Optional.empty(),
            (what, cause) -> {},
            SplitHost.NONE);
    return new SplitHousekeeping(
        spec, state, new ContainedExceptions(spec.group(), spec.directory()), nanos -> {});
  }
}
