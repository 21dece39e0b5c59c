package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.transaction.Expectation;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.Transaction.Condition;
import io.raftwood.raft.transaction.Transaction.Step;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.storage.StorageBatch;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.RowChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Trees in transactions, of which many are undone. */
class TreeTransactionTest {
  private static final TreeId TREE = TreeId.of("t");
  private static final Fanout SMALL = new Fanout(4, 4);

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final TreeMachine machine = new TreeMachine();
  private final EntryApplier applier = new EntryApplier(List.of(machine));
  private long index;

  /** What is undone gives its tree numbers and structures back, and others get them. */
  @Test
  void whatWasSeenInATransactionThatIsUndoneIsForgotten() {
    long seed = 20261222;
    SplittableRandom random = new SplittableRandom(seed);
    int undone = 0;
    for (int i = 0; i < 800; i++) {
      undone += run(random(random)) instanceof TransactionResult.Refused ? 1 : 0;
      Optional<RowChecker.Structure> structure =
          Optional.ofNullable(RowChecker.check(tablet).get(TREE));
      for (int ask = 0; ask < 4; ask++) {
        Bytes key = key(random);
        if (ask(key) instanceof TreeResult.Found found) {
          assertThat(found.leaf())
              .as("seed %d transaction %d", seed, i)
              .isEqualTo(structure.orElseThrow().leafOf(key));
        }
      }
    }
    assertThat(undone).isBetween(150, 650);
  }

  private static Transaction random(SplittableRandom random) {
    List<Step> steps = new ArrayList<>();
    if (random.nextInt(40) == 0) {
      steps.add(step(new TreeCommand.Drop(TREE)));
    }
    for (int i = random.nextInt(1, 12); i > 0; i--) {
      Bytes key = key(random);
      steps.add(
          random.nextInt(3) == 0
              ? step(new TreeCommand.Delete(TREE, key, Optional.empty()))
              : step(new TreeCommand.Insert(TREE, key, key, Optional.of(SMALL))));
      steps.add(get(key(random)));
    }
    if (random.nextBoolean()) {
      Optional<Bytes> other = Optional.of(Bytes.utf8("other"));
      steps.add(step(new TreeCommand.Delete(TREE, key(random), other)));
    }
    return new Transaction(List.of(), steps, List.of());
  }

  @Test
  void conditionsLookAtEntries() {
    Bytes key = Bytes.utf8("k");
    Expectation absent = expectation(OptionalLong.of(0), Optional.empty());
    Transaction first =
        new Transaction(
            List.of(new Condition(true, query(key), absent)),
            List.of(step(new TreeCommand.Insert(TREE, key, key, Optional.of(SMALL)))),
            List.of());
    assertThat(((TransactionResult.Done) run(first)).unmet()).isZero();
    assertThat(((TransactionResult.Done) run(first)).unmet()).isEqualTo(1);
    for (Expectation met :
        List.of(
            Expectation.EXISTS,
            expectation(OptionalLong.of(1), Optional.empty()),
            expectation(OptionalLong.empty(), Optional.of(key)))) {
      Condition condition = new Condition(true, query(key), met);
      Transaction look = new Transaction(List.of(condition), List.of(), List.of());
      assertThat(run(look)).as("%s", met).isEqualTo(new TransactionResult.Done(0, List.of()));
    }
  }

  private static Expectation expectation(OptionalLong version, Optional<Bytes> value) {
    return new Expectation(version, value, OptionalLong.empty(), OptionalLong.empty());
  }

  private TransactionResult run(Transaction transaction) {
    index++;
    Command command = Command.of(Family.TRANSACTION.id(), TransactionCodec.encode(transaction));
    StorageBatch batch = tablet.newBatch();
    Bytes entry = EntryCodec.encode(1, List.of(command));
    Bytes result = applier.apply(batch, index, 1, entry).results().get(0);
    tablet.commit(batch);
    return TransactionCodec.result(result);
  }

  private TreeResult ask(Bytes key) {
    return TreeResultCodec.decode(machine.query(new QueryContext(tablet, 1), query(key).payload()));
  }

  private static Query query(Bytes key) {
    return new Query(Family.TREE.id(), TreeQueryCodec.encode(new TreeQuery.Get(TREE, key)));
  }

  private static Step get(Bytes key) {
    return new Step(false, Family.TREE.id(), query(key).payload());
  }

  private static Step step(TreeCommand command) {
    return new Step(true, Family.TREE.id(), TreeCommandCodec.encode(command));
  }

  private static Bytes key(SplittableRandom random) {
    return Bytes.utf8("k" + random.nextInt(120));
  }
}
