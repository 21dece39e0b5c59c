package io.raftwood.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.LevelTooLowException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.Tablet;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FeatureLevelTest {
  private static final int UNKNOWN = FeatureLevel.NEWEST + 1;
  private static final String GROUP = "data-0";
  private static final Command OLD = Command.of(LevelMachine.FAMILY, Bytes.of(1));
  private static final Command NEW = Command.of(LevelMachine.FAMILY, Bytes.of(2));
  private static final Command RAISE = new KernelCommand.RaiseLevel(2).toCommand();

  @TempDir Path directory;

  private final InMemoryTablets tablets = new InMemoryTablets();
  private final LevelMachine machine = new LevelMachine();
  private final ReplicaState state = open(GROUP);
  private long index;

  @AfterEach
  void close() {
    state.close();
  }

  @Test
  void aGroupBeginsAtTheFirstLevelAndIsRaisedByItsLogForGood() {
    assertThat(state.level()).isEqualTo(1);
    assertThat(apply(OLD)).isEqualTo(Bytes.of(1));
    assertThat(apply(RAISE)).isEqualTo(Bytes.EMPTY);
    assertThat(state.level()).isEqualTo(2);
    assertThat(apply(OLD)).isEqualTo(Bytes.of(2));
    apply(new KernelCommand.RaiseLevel(1).toCommand());
    assertThat(apply(OLD)).isEqualTo(Bytes.of(2));
    assertThat(state.applied().revision()).as("a raise is no change of a record").isEqualTo(3);
  }

  @Test
  void aSnapshotBringsItsLevel() {
    apply(OLD);
    Path checkpoint = directory.resolve("checkpoint");
    try (ReplicaState other = open("other")) {
      apply(other, 9, RAISE);
      other.tablet().checkpoint(checkpoint);
    }
    state.install(checkpoint);
    assertThat(state.level()).isEqualTo(2);
    index = 9;
    assertThat(apply(OLD)).isEqualTo(Bytes.of(2));
  }

  @Test
  void aLevelThatThisBuildDoesNotKnowIsAFaultThatSaysSo() {
    assertThatThrownBy(() -> apply(new KernelCommand.RaiseLevel(UNKNOWN).toCommand()))
        .isInstanceOf(CorruptEntryException.class)
        .hasMessageContaining("level " + UNKNOWN)
        .hasMessageContaining("install a newer one");
    Tablet tablet = state.tablet();
    StorageBatch batch = tablet.newBatch();
    LevelRow.write(batch, UNKNOWN);
    tablet.commit(batch);
    assertThatThrownBy(() -> new EntryApplier(List.of()).load(tablet))
        .isInstanceOf(CorruptEntryException.class);
  }

  /** Rows may lie elsewhere at the next level, so what looked for them in between is no answer. */
  @Test
  void aQueryDuringWhichTheLevelIsRaisedIsAnsweredAgain() {
    machine.duringQuery = () -> apply(RAISE);
    assertThat(query()).isEqualTo(Bytes.of(2));
    assertThat(machine.queries).isEqualTo(2);
  }

  @Test
  void aQueryThatFailsWhileTheLevelIsRaisedIsAnsweredAgain() {
    machine.duringQuery =
        () -> {
          apply(RAISE);
          throw new IllegalStateException("a strange row");
        };
    assertThat(query()).isEqualTo(Bytes.of(2));
  }

  /** Whatever a round brings behind the raise, queries know of the level before they see it. */
  @Test
  void theLevelIsVisibleBeforeTheEntriesBehindIt() {
    ReplicaState.Round round = state.beginRound();
    round.apply(1, 1, EntryCodec.encode(1, List.of(RAISE)));
    assertThat(state.level()).isEqualTo(2);
    round.commit();
  }

  @Test
  void aCommandOfALaterLevelIsRefusedBeforeItEntersTheLog() {
    LevelGate gate = new LevelGate(GROUP, List.of(machine));
    assertThat(gate.refusal(OLD, 1)).isEmpty();
    assertThat(gate.refusal(RAISE, 1)).isEmpty();
    assertThat(gate.refusal(NEW, 2)).isEmpty();
    Transaction writes =
        new Transaction(List.of(), List.of(new Step(true, NEW.family(), NEW.payload())), List.of());
    Command transaction = Command.of(Family.TRANSACTION.id(), TransactionCodec.encode(writes));
    for (Command early :
        List.of(NEW, BundleCodec.ofCommands(List.of(OLD, NEW, OLD)), transaction)) {
      Optional<LevelTooLowException> refusal = gate.refusal(early, 1);
      assertThat(refusal.orElseThrow()).hasMessageContaining("level 2").hasMessageContaining(GROUP);
      assertThat(refusal.orElseThrow().certainlyNotApplied()).isTrue();
    }
  }

  private Bytes query() {
    return state.query(new Query(LevelMachine.FAMILY, Bytes.EMPTY), ReadConsistency.LOCAL).result();
  }

  private Bytes apply(Command command) {
    index++;
    return apply(state, index, command);
  }

  private static Bytes apply(ReplicaState state, long index, Command command) {
    ReplicaState.Round round = state.beginRound();
    AppliedEntry applied = round.apply(index, 1, EntryCodec.encode(1, List.of(command)));
    round.commit();
    return applied.results().get(0);
  }

  private ReplicaState open(String group) {
    return new ReplicaState(group, tablets, List.of(machine), new BarrierHashes(Runnable::run));
  }

  /** Answers with the level; its commands are the levels that they need. */
  private static final class LevelMachine implements Machine {
    static final int FAMILY = 9;

    Runnable duringQuery = () -> {};
    int queries;

    @Override
    public int family() {
      return FAMILY;
    }

    @Override
    public int commandLevel(Bytes command) {
      return command.at(0);
    }

    @Override
    public Bytes apply(ApplyContext context, Bytes command) {
      return Bytes.of(context.level());
    }

    @Override
    public Bytes query(QueryContext context, Bytes query) {
      queries++;
      Runnable now = duringQuery;
      duringQuery = () -> {};
      now.run();
      return Bytes.of(context.level());
    }
  }
}
