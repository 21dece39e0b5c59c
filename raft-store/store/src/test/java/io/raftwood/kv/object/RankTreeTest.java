package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.kv.object.RankBranch.Part;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

class RankTreeTest {
  private static final Bytes ROWS = Bytes.of(1);
  private static final Bytes BRANCHES = Bytes.of(2);
  private static final int ROWS_COUNT = 20_000;

  private final Random random = new Random(35);
  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private final BranchBuffer buffer = BranchBuffer.writeBack();
  private final RankTree tree = new RankTree(ROWS, BRANCHES, Bytes.EMPTY, buffer);
  private final TreeSet<Bytes> places = new TreeSet<>();

  private void insert(List<Bytes> added) {
    StorageBatch batch = tablet.newBatch();
    for (Bytes place : added) {
      if (places.add(place)) {
        batch.put(ROWS.concat(place), Bytes.EMPTY);
        tree.inserted(batch, place);
      }
    }
    buffer.flush(batch);
    tablet.commit(batch);
  }

  private void remove(List<Bytes> removed) {
    StorageBatch batch = tablet.newBatch();
    for (Bytes place : removed) {
      if (places.remove(place)) {
        batch.delete(ROWS.concat(place));
        tree.removed(batch, place);
      }
    }
    buffer.flush(batch);
    tablet.commit(batch);
  }

  private void compare() {
    List<Bytes> sorted = List.copyOf(places);
    for (int i = 0; i < 100 && !sorted.isEmpty(); i++) {
      int rank = random.nextInt(sorted.size());
      assertThat(tree.rank(tablet, sorted.get(rank))).isEqualTo(rank);
      assertThat(tree.rank(tablet, sorted.get(rank).concat(Bytes.of(0)))).isEqualTo(rank + 1);
      assertThat(at(tree.find(tablet, rank), rank)).isEqualTo(sorted.get(rank));
    }
    assertThat(tree.rank(tablet, Bytes.of(255, 255))).isEqualTo(sorted.size());
    assertThat(tree.rank(tablet, Bytes.EMPTY)).isZero();
  }

  private Bytes at(RankTree.Leaf leaf, int rank) {
    assertThat(rank - leaf.rank()).isLessThan(RankTree.ROWS_MAX);
    assertThat(tree.rank(tablet, leaf.to().orElse(Bytes.of(255, 255))))
        .isEqualTo(leaf.rank() + leaf.rows());
    KeyRange rest = new KeyRange(ROWS.concat(leaf.from()), ROWS.behindPrefix());
    try (StorageCursor cursor = tablet.scan(rest)) {
      for (long left = rank - leaf.rank(); left >= 0; left--) {
        cursor.next();
      }
      return cursor.key().slice(1);
    }
  }

  private int levels() {
    return tablet.get(BRANCHES.concat(Bytes.fromHex("0000000000000001"))).orElseThrow().at(1);
  }

  private int branches() {
    int branches = 0;
    try (StorageCursor cursor = tablet.scan(KeyRange.prefix(BRANCHES))) {
      while (cursor.next()) {
        assertThat(cursor.value().length()).isLessThan(8192);
        branches++;
      }
    }
    return branches;
  }

  private List<Bytes> numbered(String before, int count) {
    List<Bytes> numbered = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      numbered.add(Bytes.utf8(before + (1_000_000 + i)));
    }
    return numbered;
  }

  @Test
  void isFilledAsSingleInsertionsWouldFillIt() {
    List<Bytes> all = numbered("x".repeat(1000), 5_000);
    StorageBatch filled = new InMemoryTablet("other").newBatch();
    tree.filled(filled, all);
    buffer.flush(filled);

    insert(all);

    assertThat(levels()).isGreaterThan(2);
    assertThat(filled.changes()).isEqualTo(branches());
    try (StorageCursor cursor = tablet.scan(KeyRange.prefix(BRANCHES))) {
      while (cursor.next()) {
        assertThat(filled.get(cursor.key())).contains(cursor.value());
      }
    }
  }

  /** As a queue does: new ones come last, the first ones go. */
  @Test
  void countsWhatComesAndGoesInOrder() {
    List<Bytes> all = numbered("", ROWS_COUNT);
    insert(all);
    compare();
    assertThat(levels()).isEqualTo(2);
    remove(all.subList(0, ROWS_COUNT - 1000));
    compare();
    assertThat(branches()).as("root, and perhaps one below, and the last number").isLessThan(5);
    remove(all);
    assertThat(branches()).isZero();
  }

  @Test
  void countsWhatComesAndGoesAtRandom() {
    List<Bytes> all = numbered("", ROWS_COUNT);
    for (int round = 0; round < 6; round++) {
      Collections.shuffle(all, random);
      insert(all.subList(0, ROWS_COUNT / 2));
      compare();
      Collections.shuffle(all, random);
      remove(all.subList(0, ROWS_COUNT / 2 + round * 1000));
      compare();
    }
    remove(all);
    assertThat(branches()).isZero();
  }

  /** Separators are as long as it takes to tell rows apart. */
  @Test
  void hasFewerPartsWhereNamesAreLong() {
    List<Bytes> all = numbered("x".repeat(1000), 5_000);
    Collections.shuffle(all, random);
    insert(all);
    compare();
    assertThat(levels()).isGreaterThan(2);
    Collections.shuffle(all, random);
    remove(all.subList(0, 4_900));
    compare();
    remove(all);
    assertThat(branches()).isZero();
  }

  @Test
  void aBufferChangesNoRow() {
    List<Bytes> all = numbered("x".repeat(1000), 3_000);
    Collections.shuffle(all, random);

    assertThat(changes(all, BranchBuffer.writeBack()))
        .isEqualTo(changes(all, BranchBuffer.writeThrough()));
  }

  @Test
  void aRunLeavesTheRowsThatSingleRemovalsDo() {
    insert(numbered("x".repeat(1000), 5_000));
    assertThat(levels()).isGreaterThan(2);
    while (!places.isEmpty()) {
      List<Bytes> run =
          new ArrayList<>(
              places.stream()
                  .skip(random.nextInt(places.size()))
                  .limit(1 + random.nextInt(1500))
                  .toList());
      if (random.nextBoolean()) {
        Collections.reverse(run);
      }
      OverlayBatch together = new OverlayBatch(tablet);
      tree.removed(together, run);
      buffer.flush(together);
      Map<Bytes, Bytes> counts = branchRows(together);

      remove(run);

      assertThat(counts).isEqualTo(branchRows(tablet));
    }
  }

  private static Map<Bytes, Bytes> branchRows(StorageView view) {
    Map<Bytes, Bytes> rows = new HashMap<>();
    try (StorageCursor cursor = view.scan(KeyRange.prefix(BRANCHES))) {
      while (cursor.next()) {
        rows.put(cursor.key(), cursor.value());
      }
    }
    return rows;
  }

  /** What it changes to add all, and to remove most of them again. */
  private Map<Bytes, Optional<Bytes>> changes(List<Bytes> all, BranchBuffer through) {
    RankTree counts = new RankTree(ROWS, BRANCHES, Bytes.EMPTY, through);
    OverlayBatch batch = new OverlayBatch(tablet);
    for (Bytes place : all) {
      batch.put(ROWS.concat(place), Bytes.EMPTY);
      counts.inserted(batch, place);
    }
    for (Bytes place : all.stream().sorted().skip(500).toList()) {
      batch.delete(ROWS.concat(place));
      counts.removed(batch, place);
    }
    through.flush(batch);
    Map<Bytes, Optional<Bytes>> changes = new HashMap<>();
    batch.forEach(changes::put);
    return changes;
  }

  @Test
  void branchesKeepTheirFormat() {
    GoldenFile golden = GoldenFile.read("rows-1.hex");
    keeps(
        golden.get("object-score-parts-row"),
        new RankBranch(
            1, List.of(new Part(Bytes.EMPTY, 0, 128), new Part(Bytes.utf8("m2"), 0, 172))));
    keeps(
        golden.get("object-score-branches-row"),
        new RankBranch(
            2, List.of(new Part(Bytes.EMPTY, 2, 300), new Part(Bytes.utf8("m9"), 3, 25_600))));
    for (String damaged : List.of("", "02 01 00 01", "01 01 05 01", "01 02 00 01")) {
      assertThatThrownBy(() -> RankBranch.decode(Bytes.fromHex(damaged.replace(" ", ""))))
          .isInstanceOf(StorageException.class);
    }
  }

  private static void keeps(Bytes row, RankBranch branch) {
    assertThat(branch.encode()).isEqualTo(row);
    assertThat(RankBranch.decode(row)).isEqualTo(branch);
  }
}
