package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageCursor;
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
import java.util.function.Function;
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
    long seed = new SplittableRandom().nextLong();
    SplittableRandom random = new SplittableRandom(seed);
    replica.apply(new TreeCommand.Create(TREE, new Fanout(4, 4)));
    List<Moment> moments = new ArrayList<>();
    int answered = 0;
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
          answered++;
          assertThat(found.leaf())
              .as("seed %d step %d", seed, step)
              .isEqualTo(moment.structure.leafOf(key));
        }
      }
    }
    assertThat(answered).isGreaterThan(500);
    moments.forEach(moment -> moment.view.close());
  }

  @Test
  void nodesThatAGetReadsAcrossACommitAreNotRemembered() {
    replica.apply(new TreeCommand.Create(TREE, new Fanout(4, 4)));
    List<Bytes> keys = IntStream.range(10, 99).mapToObj(i -> Bytes.utf8("k" + i)).toList();
    keys.subList(0, 8).forEach(this::insert);
    try (StorageSnapshot before = tablet.snapshot()) {
      keys.subList(8, keys.size()).forEach(this::insert);
      RowChecker.Structure structure = RowChecker.check(before).get(TREE);
      for (Bytes key : keys.subList(0, 8)) {
        for (StorageView view : List.of(new TornView(before, tablet), before)) {
          assertThat(((TreeResult.Found) ask(view, key)).leaf()).isEqualTo(structure.leafOf(key));
        }
      }
    }
  }

  private void insert(Bytes key) {
    replica.apply(new TreeCommand.Insert(TREE, key, key, Optional.empty()));
    replica.commit();
  }

  /** A reader's first try finds one row of {@code state}, and all others of a {@code later} one. */
  private static final class TornView implements StorageView {
    private final StorageView state;
    private final StorageView later;
    private int reads;

    TornView(StorageView state, StorageView later) {
      this.state = state;
      this.later = later;
    }

    @Override
    public <T> T readTogether(Function<StorageView, T> reader) {
      assertThat(reader.apply(this)).isNotNull();
      return reader.apply(state);
    }

    @Override
    public Optional<Bytes> get(Bytes key) {
      reads++;
      return (reads == 1 ? state : later).get(key);
    }

    @Override
    public StorageCursor scan(KeyRange range) {
      throw new AssertionError("a get scans nothing");
    }

    @Override
    public StorageCursor scanBackward(KeyRange range) {
      return scan(range);
    }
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
