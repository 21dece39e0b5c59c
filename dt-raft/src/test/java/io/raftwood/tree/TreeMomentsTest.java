package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.fixtures.InMemoryTablets;
import io.raftwood.fixtures.LocalReplica;
import io.raftwood.fixtures.Seeds;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import io.raftwood.tree.structure.RowChecker;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** One machine is asked about several moments of a tree whose nodes come and go. */
class TreeMomentsTest {
  private static final TreeId TREE = TreeId.of("t");
  private static final int MOMENTS = 6;

  private final TreeMachine machine = new TreeMachine();
  private final Tablet tablet = new InMemoryTablet("g");
  private final TreeReplica replica = new TreeReplica(tablet, machine);

  /** A moment, and what its rows say of its nodes. */
  private record Moment(StorageSnapshot view, RowChecker.Structure structure) {}

  @Test
  void everyMomentNamesTheLeavesItHad() {
    long seed = Seeds.chosen();
    SplittableRandom random = new SplittableRandom(seed);
    replica.apply(new TreeCommand.Create(TREE, new Fanout(4, 4)));
    List<Moment> moments = new ArrayList<>();
    int replied = 0;
    for (int step = 0; step < 3000; step++) {
      boolean grows = (step / 500) % 2 == 0;
      change(random, grows);
      if (random.nextInt(10) == 0) {
        replica.commit();
        if (moments.size() == MOMENTS) {
          moments.remove(random.nextInt(MOMENTS)).view.close();
        }
        StorageSnapshot view = tablet.snapshot();
        moments.add(new Moment(view, RowChecker.check(view).get(TREE)));
      }
      if (!moments.isEmpty()) {
        Moment moment = moments.get(random.nextInt(moments.size()));
        Bytes key = key(random);
        TreeResult result = ask(moment.view, key);
        if (result instanceof TreeResult.Found found) {
          replied++;
          assertThat(found.leaf())
              .as("seed %d step %d", seed, step)
              .isEqualTo(moment.structure.leafOf(key));
        }
      }
    }
    assertThat(replied).isGreaterThan(500);
    moments.forEach(moment -> moment.view.close());
  }

  @Test
  void nodesThatAGetReadsAcrossACommitAreNotRemembered() {
    List<Bytes> keys = IntStream.range(10, 99).mapToObj(i -> Bytes.utf8("k" + i)).toList();
    for (Bytes key : keys.subList(0, 8)) {
      TreeMachine fresh = new TreeMachine();
      try (LocalReplica moving = new LocalReplica(new InMemoryTablets(), 1, List.of(fresh))) {
        apply(moving, new TreeCommand.Create(TREE, new Fanout(4, 4)));
        insert(moving, keys.subList(0, 8));
        try (StorageSnapshot before = moving.state().hold()) {
          moving.afterEachLook(() -> {
            moving.afterEachLook(() -> {});
            insert(moving, keys.subList(8, keys.size()));
          });
          Bytes get = TreeQueryCodec.encode(new TreeQuery.Get(TREE, key));
          assertLeaf(moving.ask(new Query(Family.TREE.id(), get)), moving.state().tablet(), key);
          assertLeaf(fresh.query(new QueryContext(before, 0), get), before, key);
        }
      }
    }
  }

  private static void assertLeaf(Bytes reply, StorageView view, Bytes key) {
    assertThat(((TreeResult.Found) TreeResultCodec.decode(reply)).leaf())
        .isEqualTo(RowChecker.check(view).get(TREE).leafOf(key));
  }

  private static void insert(LocalReplica moving, List<Bytes> keys) {
    keys.forEach(key -> apply(moving, new TreeCommand.Insert(TREE, key, key, Optional.empty())));
  }

  private static void apply(LocalReplica moving, TreeCommand command) {
    moving.apply(1, List.of(Command.of(Family.TREE.id(), TreeCommandCodec.encode(command))));
  }

  private TreeResult ask(StorageView view, Bytes key) {
    Bytes query = TreeQueryCodec.encode(new TreeQuery.Get(TREE, key));
    return TreeResultCodec.decode(machine.query(new QueryContext(view, 0), query));
  }

  private void change(SplittableRandom random, boolean grows) {
    Bytes key = key(random);
    if (random.nextInt(4) == 0 ^ grows) {
      replica.apply(new TreeCommand.Insert(TREE, key, key, Optional.empty()));
    } else {
      replica.apply(new TreeCommand.Delete(TREE, key, Optional.empty()));
    }
  }

  private static Bytes key(SplittableRandom random) {
    return Bytes.utf8("k" + random.nextInt(200));
  }
}
