package io.raftwood.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeRing;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.level.Feature;
import io.raftwood.raft.Command;
import io.raftwood.raft.Committed;
import io.raftwood.raft.CorruptEntryException;
import io.raftwood.raft.Family;
import io.raftwood.raft.RetryKey;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.machine.TransactionalMachine;
import io.raftwood.raft.transaction.RecordState;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ContainmentTest {
  private static final int FAMILY = 9;
  private static final int THROWS = 1;

  private final List<String> told = new ArrayList<>();
  private Runnable bug =
      () -> {
        throw new IndexOutOfBoundsException();
      };
  private boolean fatal;

  /** Writes and deletes rows that its command draws, scans them all, and may then throw. */
  private final class Buggy implements TransactionalMachine {
    @Override
    public int family() {
      return FAMILY;
    }

    @Override
    public boolean takesRetryKeys() {
      return true;
    }

    @Override
    public boolean failsFatally() {
      return fatal;
    }

    @Override
    public Bytes apply(ApplyContext context, Bytes command) {
      Random random = new Random(command.at(1));
      for (int i = 0; i < 6; i++) {
        Bytes key = Bytes.of(7, random.nextInt(8));
        if (random.nextInt(3) == 0) {
          context.batch().delete(key);
        } else {
          context.batch().put(key, Bytes.of(i, (int) context.revision() & 0xff));
        }
      }
      Bytes seen = context.batch().get(Bytes.of(7, 0)).orElse(Bytes.of(0));
      try (StorageCursor rows = context.batch().scan(KeyRange.prefix(Bytes.of(7)))) {
        while (rows.next()) {
          seen = seen.concat(rows.key()).concat(rows.value());
        }
      }
      if (command.at(0) == THROWS) {
        bug.run();
      }
      return seen;
    }

    @Override
    public Bytes query(QueryContext context, Bytes query) {
      return query;
    }

    @Override
    public Optional<RecordState> finding(Bytes reply) {
      return Optional.empty();
    }

    @Override
    public boolean isRefusal(Bytes command, Bytes result) {
      return false;
    }
  }

  @Test
  void aCommandThatThrowsLeavesNoTrace() {
    Random random = new Random(1);
    ReplicaState with = replica();
    ReplicaState without = replica();
    int undone = 0;
    long index = 0;
    for (int round = 0; round < 200; round++) {
      ReplicaState.Round all = with.beginRound();
      ReplicaState.Round sound = without.beginRound();
      for (int entry = random.nextInt(3); entry >= 0; entry--) {
        List<Command> commands = new ArrayList<>();
        List<Command> kept = new ArrayList<>();
        drawEntry(random, commands, kept);
        index++;
        List<Bytes> results = new ArrayList<>(all.apply(index, 1, entry(commands)).results());
        undone += commands.size() - kept.size();
        results.removeIf(Committed.UNDONE::equals);
        assertThat(results).isEqualTo(sound.apply(index, 1, entry(kept)).results());
      }
      all.commit();
      sound.commit();
      assertThat(StateHash.of(with.tablet())).isEqualTo(StateHash.of(without.tablet()));
    }
    assertThat(told).hasSize(undone).isNotEmpty();
  }

  @Test
  void theOtherCommandsOfABundleGoOn() {
    Command bundle = BundleCodec.ofCommands(List.of(command(0), command(THROWS), command(0)));
    List<Bytes> results = BundleCodec.parts(apply(bundle).results().get(0), 3);
    assertThat(results).map(Committed.UNDONE::equals).containsExactly(false, true, false);
    assertThat(told).containsExactly("undone 1 9");
  }

  @Test
  void aRetryOfAnUndoneCommandIsNotRunAgain() {
    RetryKey key = new RetryKey(Bytes.utf8("w".repeat(RetryKey.WRITER_BYTES)), 1);
    Command keyed = command(THROWS).withKey(Optional.of(key.encode()));
    ReplicaState.Round round = replica().beginRound();
    round.apply(
        1,
        1,
        entry(List.of(new KernelCommand.RaiseLevel(Feature.PLAIN_RETRIES.level()).toCommand())));
    assertThat(round.apply(2, 1, entry(List.of(keyed, keyed))).results())
        .containsOnly(Committed.UNDONE);
    assertThat(told).hasSize(1);
  }

  @Test
  void whatIsNoBugOfADataMachineStaysAFault() {
    for (RuntimeException fault :
        List.of(
            new CorruptEntryException("unknown tag"),
            new StorageException("cannot read", new IOException()),
            new IllegalStateException(new OutOfMemoryError()))) {
      bug =
          () -> {
            throw fault;
          };
      assertThatThrownBy(() -> apply(command(THROWS))).isSameAs(fault);
    }
    bug =
        () -> {
          throw new StackOverflowError();
        };
    assertThatThrownBy(() -> apply(command(THROWS))).isInstanceOf(StackOverflowError.class);
    assertThat(told).isEmpty();
  }

  @Test
  void aMachineMayInsistOnAFault() {
    fatal = true;
    assertThatThrownBy(() -> apply(command(THROWS))).isInstanceOf(IndexOutOfBoundsException.class);
  }

  @Test
  void aRequestForAnAuditIsPassedOnAndTakesNoHash() {
    assertThat(apply(KernelCommand.Barrier.AUDIT.toCommand()).barrier()).isEmpty();
    assertThat(told).containsExactly("audit 1");
  }

  private static void drawEntry(Random random, List<Command> all, List<Command> sound) {
    for (int i = 0; i < 6; i++) {
      boolean throwing = i != 3 && random.nextInt(3) == 0;
      all.add(draw(random, throwing));
      if (!throwing) {
        sound.add(all.get(i));
      }
    }
  }

  private static Command draw(Random random, boolean throwing) {
    Bytes payload = Bytes.of(throwing ? THROWS : 0, random.nextInt(256));
    Optional<Bytes> key =
        random.nextBoolean()
            ? Optional.of(Bytes.utf8("key" + random.nextLong()))
            : Optional.empty();
    if (random.nextBoolean()) {
      return new Command(FAMILY, key, payload);
    }
    List<Transaction.Step> steps =
        List.of(
            new Transaction.Step(true, FAMILY, Bytes.of(0, 1)),
            new Transaction.Step(true, FAMILY, payload));
    return new Command(
        Family.TRANSACTION.id(),
        key,
        TransactionCodec.encode(new Transaction(List.of(), steps, List.of())));
  }

  private static Command command(int kind) {
    return Command.of(FAMILY, Bytes.of(kind, 5));
  }

  private static Bytes entry(List<Command> commands) {
    return EntryCodec.encode(1_000, commands);
  }

  private AppliedEntry apply(Command command) {
    return replica().beginRound().apply(1, 1, entry(List.of(command)));
  }

  private ReplicaState replica() {
    Containment containment =
        new Containment() {
          @Override
          public void undone(long index, int family, RuntimeException exception) {
            told.add("undone " + index + " " + family);
          }

          @Override
          public void auditRequested(long index) {
            told.add("audit " + index);
          }
        };
    return new ReplicaState(
        "g",
        new InMemoryTablets(),
        List.of(new Buggy()),
        new BarrierHashes(Runnable::run),
        new ChangeRing(() -> 0),
        new ChangeRing(() -> 0),
        containment);
  }
}
