package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.raft.transaction.TransactionResult;
import io.raftwood.storage.StorageBatch;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeLimits;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.RowChecker;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bounds on the work of range deletions, counts and descriptions of nodes. */
class RangeLimitsTest {
  private static final TreeId TREE = TreeId.of("t");
  private static final Optional<Fanout> CREATION = Optional.of(Fanout.DEFAULT);
  private static final Bytes MIB = Bytes.wrap(new byte[1 << 20]);
  private static final Command DELETE =
      command(new TreeCommand.DelRange(TREE, TreeBounds.ALL, 1000, false));

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final TreeMachine machine = new TreeMachine();
  private final EntryApplier applier = new EntryApplier(List.of(machine));
  private long index;

  RangeLimitsTest() {
    apply(List.of(new KernelCommand.RaiseLevel(FeatureLevel.NEWEST).toCommand()));
  }

  @Test
  void hundredsOfDeletionsInOneEntryShareItsBudget() {
    fill(13);
    List<TreeResult> results =
        apply(Collections.nCopies(300, DELETE)).stream().map(TreeResultCodec::decode).toList();
    assertThat(results.subList(0, 11)).containsOnly(new TreeResult.RangeDeleted(1000, true, index));
    assertThat(results.subList(11, 300)).containsOnly(new TreeResult.RangeDeleted(0, true, index));
    assertThat(entries()).isEqualTo(2000);
    assertThat(result(DELETE)).isEqualTo(new TreeResult.RangeDeleted(1000, true, index));
    assertThat(result(DELETE)).isEqualTo(new TreeResult.RangeDeleted(1000, false, index));
    assertThat(RowChecker.check(tablet).get(TREE).nodes()).hasSize(1);
  }

  @Test
  void wholeDeletionsAreResentOnlyIfOthersHaveUsedTheBudget() {
    fill(12);
    List<Command> twelve = IntStream.range(0, 12).mapToObj(RangeLimitsTest::thousand).toList();
    assertThat(TransactionCodec.result(apply(List.of(transaction(twelve))).getFirst()))
        .isEqualTo(new TransactionResult.Refused(0, 12, TreeResultCodec.CROWDED));
    assertThat(BundleCodec.isRolledBack(apply(List.of(BundleCodec.atomic(twelve))).getFirst()))
        .isTrue();
    assertThat(entries()).isEqualTo(12_000);

    List<Command> two = twelve.subList(10, 12);
    List<Bytes> results =
        apply(
            List.of(transaction(twelve.subList(0, 10)), transaction(two), BundleCodec.atomic(two)));
    assertThat(TransactionCodec.result(results.get(1))).isEqualTo(new TransactionResult.Crowded());
    assertThat(BundleCodec.parts(results.get(2), 2)).containsOnly(TreeResultCodec.CROWDED);
    assertThat(entries()).isEqualTo(2000);
    apply(List.of(transaction(two)));
    assertThat(entries()).isZero();
  }

  @Test
  void largeValuesEndADeletionAndACountEarly() {
    for (int i = 0; i < 66; i++) {
      result(command(new TreeCommand.Put(TREE, key(i), MIB, CREATION)));
    }
    assertThat(ask(new TreeQuery.Count(TREE, TreeBounds.ALL, 1000)))
        .isEqualTo(new TreeResult.Counted(64, true, key(63)));
    assertThat(result(thousand(0))).isEqualTo(new TreeResult.RangeTooLong());
    List<TreeResult> results =
        apply(Collections.nCopies(5, DELETE)).stream().map(TreeResultCodec::decode).toList();
    assertThat(results.subList(0, 4)).containsOnly(new TreeResult.RangeDeleted(8, true, index));
    assertThat(results.getLast()).isEqualTo(new TreeResult.RangeDeleted(0, true, index));
    assertThat(entries()).isEqualTo(34);
  }

  @Test
  void aPrefixMayBeAsLongAsAKey() {
    String stem = "k".repeat(TreeLimits.KEY_BYTES_MAX - 1);
    for (String end : List.of("", "a", "b", "c")) {
      result(command(new TreeCommand.Put(TREE, Bytes.utf8(stem + end), Bytes.EMPTY, CREATION)));
    }
    Bytes prefix = Bytes.utf8(stem + "b");
    for (boolean reverse : List.of(false, true)) {
      TreeBounds bounds = TreeBounds.ALL.within(prefix, reverse);
      assertThat(ask(new TreeQuery.Range(TREE, bounds.from(), bounds.to(), 9, reverse)))
          .isEqualTo(new TreeResult.Page(List.of(new TreeEntry(prefix, Bytes.EMPTY)), false));
    }
  }

  @Test
  void theDescriptionOfANodeHasItsFirstProperties() {
    Bytes largest = MIB.slice(0, TreeLimits.PROPERTY_VALUE_BYTES_MAX);
    assertThat(properties("many", 1001, Bytes.EMPTY)).hasSize(1000);
    assertThat(properties("large", 17, largest))
        .hasSize(16)
        .startsWith(new TreeEntry(key(0), largest));
  }

  private List<TreeEntry> properties(String tree, int count, Bytes value) {
    Command create = command(new TreeCommand.Create(TreeId.of(tree), Fanout.DEFAULT));
    NodeId root = ((TreeResult.Created) result(create)).root();
    for (int i = 0; i < count; i++) {
      result(command(new TreeCommand.CasMetaProp(root, key(i), Optional.empty(), value)));
    }
    var node = (TreeResult.Node) ask(new TreeQuery.GetNode(root));
    assertThat(node.more()).isTrue();
    return node.properties();
  }

  @Test
  void onlyWhatAnEarlierReleaseCannotReadNeedsLevelTen() {
    LevelGate gate = new LevelGate("the cluster", List.of(machine));
    TreeValues values = new TreeValues(1);
    for (int i = 0; i < 200; i++) {
      TreeCommand command = values.command();
      assertThat(gate.refusal(command(command), 9).isPresent())
          .isEqualTo(command instanceof TreeCommand.Put || command instanceof TreeCommand.DelRange);
      TreeQuery query = values.query();
      assertThat(
              gate.refusal(new Query(Family.TREE.id(), TreeQueryCodec.encode(query)), 9)
                  .isPresent())
          .isEqualTo(query instanceof TreeQuery.Count || query instanceof TreeQuery.GetNode);
    }
  }

  private void fill(int thousands) {
    for (int i = 0; i < thousands; i++) {
      List<TreeEntry> entries =
          IntStream.range(1000 * i, 1000 * i + 1000)
              .mapToObj(number -> new TreeEntry(key(number), Bytes.EMPTY))
              .toList();
      result(command(new TreeCommand.Load(TREE, entries, CREATION)));
    }
  }

  private static Bytes key(int number) {
    return Bytes.utf8("%05d".formatted(number));
  }

  /** Deletes the keys of one thousand, all or none. */
  private static Command thousand(int number) {
    TreeBounds bounds = TreeBounds.ALL.within(key(1000 * number).slice(0, 2), false);
    return command(new TreeCommand.DelRange(TREE, bounds, 1000, true));
  }

  private static Command command(TreeCommand command) {
    return Command.of(Family.TREE.id(), TreeCommandCodec.encode(command));
  }

  private static Command transaction(List<Command> commands) {
    List<Transaction.Step> steps =
        commands.stream()
            .map(one -> new Transaction.Step(true, one.family(), one.payload()))
            .toList();
    return Command.of(
        Family.TRANSACTION.id(),
        TransactionCodec.encode(new Transaction(List.of(), steps, List.of())));
  }

  private TreeResult result(Command command) {
    return TreeResultCodec.decode(apply(List.of(command)).getFirst());
  }

  private List<Bytes> apply(List<Command> commands) {
    StorageBatch batch = tablet.newBatch();
    List<Bytes> results =
        applier.apply(batch, ++index, 1, EntryCodec.encode(1, commands)).results();
    tablet.commit(batch);
    return results;
  }

  private long entries() {
    return ((TreeResult.Info) ask(new TreeQuery.GetInfo(TREE))).entries();
  }

  private TreeResult ask(TreeQuery query) {
    return TreeResultCodec.decode(
        machine.query(new QueryContext(tablet, 1), TreeQueryCodec.encode(query)));
  }
}
