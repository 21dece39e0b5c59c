package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.ReplicatedKvGroups;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.size.ClusterHoldings;
import io.raftwood.kv.size.Holdings;
import io.raftwood.kv.size.SizeListing;
import io.raftwood.kv.size.SizeListing.Entry;
import io.raftwood.level.Feature;
import io.raftwood.raft.apply.LevelGate;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRule;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.structure.TreeInventory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The sizes of tables and trees that operators see, from several groups. */
class TreeInventoryTest {
  private static final Bytes VALUE = Bytes.wrap(new byte[95]);

  private final InMemoryCluster cluster =
      new InMemoryCluster(SlotRule.WHOLE_NAME, 1_700_000_000_000L, List.of(0, 512));
  private final ClusterHoldings holdings =
      new ClusterHoldings(new ReplicatedKvGroups(cluster), cluster, Runnable::run);

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void eachIsListedOnceWithWhatAllGroupsHaveAlsoBeforeASplitIsTrimmed(int database) {
    for (int i = 0; i < 300; i++) {
      fill(database, "a" + (1000 + i), 3);
    }
    fill(database, "large", 200);
    fill(5, "other", 1);
    cluster.prepareSplit(256);
    while (!cluster.isSettled()) {
      cluster.tidy();
    }
    cluster.split(256);

    boolean sampled = database == 0;
    assertThat(list(database, "large"))
        .containsExactly(
            new Entry(false, Bytes.utf8("large-h"), 200, 200 * 100, false),
            new Entry(false, Bytes.utf8("large-s"), 200, 200 * 5, sampled),
            new Entry(false, Bytes.utf8("large-z"), 200, 200 * 13, sampled),
            new Entry(true, Bytes.utf8("large"), 200, 5 + 200 * 100, sampled));
    assertThat(list(database, "a")).hasSize(4 * 300).allMatch(entry -> entry.count() == 3);
    Holdings totals = holdings.totals().join().orElseThrow().databases().get(database);
    long tableBytes = totals.tables().bytes();
    assertThat(tableBytes).isCloseTo(1100 * 118, within(sampled ? 1000L : 0L));
    assertThat(totals)
        .isEqualTo(
            new Holdings(
                new Holdings.Sum(0, 3 * 1100, tableBytes, sampled, false),
                new Holdings.Sum(301, 1100, 301 * 5 + 1100 * 100, sampled, false)));
  }

  @Test
  void theTotalsOfDatabaseZeroSayWhenTheyStopShort() {
    InMemoryCluster one =
        new InMemoryCluster(SlotRule.WHOLE_NAME, cluster.clockMillis(), List.of(0));
    KvStore records = new ReplicatedKvStore(one);
    for (int i = 0; i <= 10_000; i++) {
      RecordId member = RecordId.member(Bytes.utf8("s" + i), Bytes.utf8("m"));
      records.execute(new KvCommand.Put(member, Bytes.EMPTY, 0, 0), TestOptions.INLINE).join();
    }
    assertThat(
            Holdings.of(one.views().getFirst(), Ownership.INITIAL, new TreeInventory())
                .getFirst()
                .tables())
        .isEqualTo(new Holdings.Sum(0, 10_000, 10_000, true, true));
  }

  @Test
  void formerReleasesAreNotAsked() {
    LevelGate gate = new LevelGate("the cluster", List.of(new SweepMachine(List.of())));
    int former = Feature.HTTP_DATABASES.level() - 1;
    assertThat(gate.refusal(Holdings.QUERY, former)).isPresent();
    assertThat(gate.refusal(new SizeListing(0, Bytes.EMPTY, Bytes.EMPTY).toQuery(), former))
        .isPresent();
    assertThat(gate.refusal(DatabaseSize.QUERY, former)).isEmpty();
  }

  /** A table of each kind and a tree, whose items have names of five bytes. */
  private void fill(int database, String name, int items) {
    KvStore records = new ReplicatedKvStore(DatabaseGroupClient.of(database, cluster));
    TreeStore trees = new ReplicatedTreeStore(database, cluster);
    for (int i = 0; i < items; i++) {
      Bytes item = Bytes.utf8(Integer.toString(10_000 + 37 * i));
      RecordId scored = RecordId.scored(Bytes.utf8(name + "-z"), item);
      for (KvCommand command :
          List.of(
              new KvCommand.Put(RecordId.field(Bytes.utf8(name + "-h"), item), VALUE, 0, 0),
              new KvCommand.Put(RecordId.member(Bytes.utf8(name + "-s"), item), Bytes.EMPTY, 0, 0),
              new KvCommand.SetScore(scored, KvCommand.ScoreChange.SET, i, 0, 0))) {
        records.execute(command, TestOptions.INLINE).join();
      }
      TreeCommand insert =
          new TreeCommand.Insert(TreeId.of(name), item, VALUE, Optional.of(Fanout.DEFAULT));
      trees.execute(insert, TestOptions.INLINE).join();
    }
  }

  private List<Entry> list(int database, String prefix) {
    List<Entry> all = new ArrayList<>();
    SizeListing.Page page;
    do {
      Bytes after = all.isEmpty() ? Bytes.EMPTY : all.getLast().position();
      SizeListing listing = new SizeListing(database, Bytes.utf8(prefix), after);
      page = holdings.page(listing, TestOptions.INLINE).join().orElseThrow();
      all.addAll(page.entries());
    } while (page.more());
    return all;
  }
}
