package io.raftwood.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.failure.SlotsMovedException;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageBatch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OwnershipTest {
  private static final SlotRule RULE = SlotRule.HASH_TAGS;
  private static final Command WRITE = Command.of(JournalMachine.FAMILY, Bytes.of(1));
  private static final Query READ = new Query(JournalMachine.FAMILY, Bytes.of(1));
  private static final KernelCommand.Split SPLIT =
      new KernelCommand.Split("data-1", 300, RULE, 1, List.of(new PeerId("h", 1, 0)));

  private final JournalMachine machine = new JournalMachine();
  private final ReplicaState state =
      new ReplicaState(
          "data-0", new InMemoryTablets(), List.of(machine), new BarrierHashes(Runnable::run));

  @Test
  void bothHalvesGoOnFromTheSameRevision() {
    apply(WRITE);
    prepare(0, 300);
    StorageBatch clone = state.tablet().newBatch();
    EntryApplier child = new EntryApplier(List.of(machine));
    child.load(clone);
    child.becomeChild(clone, 1, SPLIT);
    apply(SPLIT.toCommand());

    assertThat(state.read(OwnershipRow::read))
        .isEqualTo(new Ownership(new SlotRange(0, 300), RULE, 1, 1, Ownership.NO_CUT, true));
    assertThat(OwnershipRow.read(clone))
        .isEqualTo(new Ownership(new SlotRange(300, 1024), RULE, 1, 1, Ownership.NO_CUT, true));
    assertThat(Position.read(clone)).isEqualTo(new Position(2, 1, 1, 0));
  }

  @Test
  void aGroupSplitsOnlyOnceAndOnlyWhereItIsPrepared() {
    assertThat(splits()).as("unprepared").isFalse();
    prepare(0, 299);
    assertThat(splits()).as("another cut").isFalse();
    prepare(0, 300);
    machine.settled = false;
    assertThat(splits()).as("still counting").isFalse();
    prepare(0, Ownership.NO_CUT);
    machine.settled = true;
    assertThat(splits()).as("cancelled").isFalse();
    prepare(0, 300);
    assertThat(splits()).isTrue();
    prepare(0, 300);
    assertThat(splits()).as("late copies of both commands").isFalse();
    assertThat(state.ownership().slots()).isEqualTo(new SlotRange(0, 300));
  }

  @Test
  void aGroupWithForeignRowsDoesNotPrepare() {
    machine.settled = false;
    prepare(0, 300);

    assertThat(state.ownership()).isEqualTo(Ownership.INITIAL);
  }

  @Test
  void aCommandOfAnEarlierEpochIsNeitherAppliedNorRememberedButFindsItsFirstResult() {
    Bytes first = apply(keyed("before"));
    prepare(0, 300);
    apply(SPLIT.toCommand());

    assertThat(apply(keyed("before"))).isEqualTo(first);
    assertThat(apply(keyed("after"))).isEqualTo(Committed.MOVED);
    assertThat(apply(BundleCodec.ofCommands(List.of(WRITE, WRITE)))).isEqualTo(Committed.MOVED);
    assertThat(apply(keyed("after").routedBy(1))).isEqualTo(JournalMachine.reply(2, 0));
  }

  @Test
  void aQueryIsAnsweredOnlyAtItsOwnEpoch() {
    prepare(0, 300);
    assertThatThrownBy(() -> state.query(READ.routedBy(1), ReadConsistency.LOCAL))
        .isInstanceOf(GroupUnavailableException.class);
    apply(SPLIT.toCommand());

    assertThatThrownBy(() -> state.query(READ, ReadConsistency.LOCAL))
        .isInstanceOf(SlotsMovedException.class);
    assertThat(state.query(READ.routedBy(1), ReadConsistency.LOCAL).appliedIndex()).isEqualTo(2);
  }

  @Test
  void aReadThatTheSplitOvertakesIsRepeated() {
    prepare(0, 300);

    Optional<Integer> epoch =
        state.query(
            context -> {
              apply(SPLIT.toCommand());
              return context.ownership().epoch();
            },
            QueryClock.APPLIED_ONLY);

    assertThat(epoch).contains(1);
  }

  /** Whether the split takes effect; the seed is asked for exactly then. */
  private boolean splits() {
    Ownership before = state.ownership();
    boolean seeded = state.beginRound().splitBy(nextIndex(), entry(SPLIT.toCommand())).isPresent();
    apply(SPLIT.toCommand());
    assertThat(!state.ownership().equals(before)).isEqualTo(seeded);
    return seeded;
  }

  private void prepare(int epoch, int cut) {
    apply(new KernelCommand.PrepareSplit(SlotRange.ALL, RULE, epoch, cut).toCommand());
  }

  private Bytes apply(Command command) {
    ReplicaState.Round round = state.beginRound();
    Bytes result = round.apply(nextIndex(), 5, entry(command)).results().get(0);
    round.commit();
    return result;
  }

  private long nextIndex() {
    return state.applied().index() + 1;
  }

  private static Bytes entry(Command command) {
    return EntryCodec.encode(0, List.of(command));
  }

  private static Command keyed(String key) {
    return new Command(WRITE.family(), Optional.of(Bytes.utf8(key)), WRITE.payload());
  }
}
