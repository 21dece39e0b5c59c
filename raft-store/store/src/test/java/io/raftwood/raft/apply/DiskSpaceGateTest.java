package io.raftwood.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.raft.Command;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.Machine;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import java.util.List;
import org.junit.jupiter.api.Test;

class DiskSpaceGateTest {
  private static final Command ADDING = Command.of(7, Bytes.utf8("more"));
  private static final Command REMOVING = Command.of(7, Bytes.utf8("-less"));
  private static final Command STRANGE = Command.of(9, Bytes.utf8("-less"));
  private static final Command BARRIER = new KernelCommand.Barrier(1).toCommand();

  private DiskSpace space = DiskSpace.AMPLE;
  private final DiskSpaceGate gate = new DiskSpaceGate("data-0", List.of(new Sign()), () -> space);

  @Test
  void nothingIsRefusedWhileThereIsRoom() {
    for (DiskSpace enough : List.of(DiskSpace.AMPLE, DiskSpace.SHORT)) {
      space = enough;
      for (Command command : List.of(ADDING, REMOVING, STRANGE, BARRIER)) {
        assertThat(gate.refusal(command)).isEmpty();
      }
    }
    assertThat(gate.refused()).isZero();
  }

  @Test
  void onAFullDiskWhatAddsIsRefusedAndSaysThatNothingWasDone() {
    space = DiskSpace.FULL;
    assertThat(gate.refusal(ADDING))
        .hasValueSatisfying(refusal -> {
          assertThat(refusal.certainlyNotApplied()).isTrue();
          assertThat(refusal).hasMessageContaining("data-0").hasMessageContaining("full");
        });
    assertThat(gate.refusal(STRANGE)).isPresent();
    assertThat(gate.refusal(REMOVING)).isEmpty();
    assertThat(gate.refusal(BARRIER)).isEmpty();
    assertThat(gate.refused()).isEqualTo(2);
  }

  @Test
  void aBundleIsRefusedIfOneOfItsCommandsIs() {
    space = DiskSpace.FULL;
    assertThat(gate.refusal(BundleCodec.ofCommands(List.of(REMOVING, REMOVING)))).isEmpty();
    assertThat(gate.refusal(BundleCodec.ofCommands(List.of(REMOVING, ADDING)))).isPresent();
  }

  @Test
  void aTransactionIsRefusedIfOneOfItsBranchesMayAdd() {
    space = DiskSpace.FULL;
    Step removes = new Step(true, 7, REMOVING.payload());
    Step adds = new Step(true, 7, ADDING.payload());
    Step reads = new Step(false, 7, Bytes.EMPTY);
    assertThat(gate.refusal(transaction(removes, reads))).isEmpty();
    assertThat(gate.refusal(transaction(removes, adds))).isPresent();
    space = DiskSpace.EXHAUSTED;
    assertThat(gate.refusal(transaction(reads))).isPresent();
  }

  private static Command transaction(Step... otherwise) {
    Transaction transaction = new Transaction(List.of(), List.of(), List.of(otherwise));
    return Command.of(Family.TRANSACTION.id(), TransactionCodec.encode(transaction));
  }

  @Test
  void onAnExhaustedDiskOnlyTheKernelGoesOnUntilThereIsRoomAgain() {
    space = DiskSpace.EXHAUSTED;
    assertThat(gate.refusal(ADDING)).isPresent();
    assertThat(gate.refusal(REMOVING)).isPresent();
    assertThat(gate.refusal(BARRIER)).isEmpty();
    space = DiskSpace.SHORT;
    assertThat(gate.refusal(ADDING)).isEmpty();
  }

  /** Removes what begins with a minus sign. */
  private record Sign() implements Machine {
    @Override
    public int family() {
      return 7;
    }

    @Override
    public Bytes apply(ApplyContext context, Bytes command) {
      return Bytes.EMPTY;
    }

    @Override
    public boolean adds(Bytes command) {
      return command.at(0) != '-';
    }

    @Override
    public Bytes query(QueryContext context, Bytes query) {
      return Bytes.EMPTY;
    }
  }
}
