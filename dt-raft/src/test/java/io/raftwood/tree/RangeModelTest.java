package io.raftwood.tree;

import static io.raftwood.fixtures.TestOptions.INLINE;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.Seeds;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.TreeTotals;
import io.raftwood.slot.SlotRule;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.NodeId;
import io.raftwood.tree.model.NodeRange;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import io.raftwood.tree.model.TreeResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Upserts, range deletions, counts, prefixes and descriptions of nodes against sorted maps, in two
 * databases, while their group splits.
 */
class RangeModelTest {
  private static final List<String> LETTERS =
      List.of("\0", "a", "b", "\u007f", "\u0080", "\uD83C\uDF33");
  private static final Optional<Fanout> SMALL = Optional.of(new Fanout(4, 4));

  private record Place(int database, TreeId tree) {}

  private final SplittableRandom random = new SplittableRandom(Seeds.chosen());
  private final InMemoryCluster cluster =
      new InMemoryCluster(SlotRule.WHOLE_NAME, 1_700_000_000_000L, List.of(0));
  private final List<Place> places =
      Stream.of(0, 3)
          .flatMap(database ->
              Stream.of("a", "b", "longer").map(name -> new Place(database, TreeId.of(name))))
          .toList();
  private final Map<Place, NavigableMap<Bytes, Bytes>> model = new HashMap<>();
  private int deleted;

  @Test
  void treesBehaveAsSortedMapsAndTheirSizesAreExact() {
    for (Place place : places) {
      model.put(place, new TreeMap<>());
      put(place);
    }
    // A tree in each half: the first cut is just above the lowest slot.
    int lowest = places.stream().mapToInt(place -> place.tree.slot(0)).min().orElseThrow();
    for (int cut : List.of(lowest + 1, lowest / 2)) {
      run(2000);
      cluster.prepareSplit(cut);
      settleUnderWrites();
      cluster.split(cut);
      settleUnderWrites();
    }
    run(2000);
    assertThat(deleted).isGreaterThan(1000);
  }

  private void settleUnderWrites() {
    while (!cluster.isSettled()) {
      run(20);
      cluster.tidy();
    }
  }

  private void run(int steps) {
    for (int step = 0; step < steps; step++) {
      Place place = places.get(random.nextInt(places.size()));
      TreeBounds given = new TreeBounds(bound(3), bound(3));
      Bytes prefix = bound(2);
      switch (random.nextInt(16)) {
        case 0 -> delete(place, given, prefix);
        case 1, 2 -> count(place, given, prefix);
        case 3, 4, 5 -> range(place, given, prefix, random.nextBoolean());
        default -> put(place);
      }
    }
    places.forEach(this::checkNodes);
    checkSize();
  }

  private Bytes bound(int lengthMax) {
    return random.nextBoolean() ? Bytes.EMPTY : text(lengthMax);
  }

  private Bytes text(int lengthMax) {
    StringBuilder text = new StringBuilder();
    for (int i = random.nextInt(lengthMax); i >= 0; i--) {
      text.append(LETTERS.get(random.nextInt(LETTERS.size())));
    }
    return Bytes.utf8(text.toString());
  }

  private List<Bytes> keys(Place place, TreeBounds given, Bytes prefix, boolean reverse) {
    NavigableMap<Bytes, Bytes> walk = reverse ? model.get(place).descendingMap() : model.get(place);
    Comparator<Bytes> order = reverse ? Comparator.reverseOrder() : Comparator.naturalOrder();
    return walk.keySet().stream()
        .filter(key -> given.from().isEmpty() || order.compare(key, given.from()) > 0)
        .filter(key -> given.to().isEmpty() || order.compare(key, given.to()) <= 0)
        .filter(key -> key.startsWith(prefix))
        .toList();
  }

  private void put(Place place) {
    Bytes key = text(4);
    Bytes value = bound(9);
    var stored =
        (TreeResult.Stored) execute(place, new TreeCommand.Put(place.tree, key, value, SMALL));
    assertThat(stored.existed()).isEqualTo(model.get(place).put(key, value) != null);
    var found = (TreeResult.Found) ask(place, new TreeQuery.Get(place.tree, key));
    assertThat(found.leaf()).isEqualTo(stored.leaf());
  }

  private void delete(Place place, TreeBounds given, Bytes prefix) {
    List<Bytes> keys = keys(place, given, prefix, false);
    int limit = 1 + random.nextInt(30);
    boolean whole = random.nextInt(4) == 0;
    TreeResult result =
        execute(
            place, new TreeCommand.DelRange(place.tree, given.within(prefix, false), limit, whole));
    if (whole && keys.size() > limit) {
      assertThat(result).isEqualTo(new TreeResult.RangeTooLong());
      return;
    }
    var done = (TreeResult.RangeDeleted) result;
    assertThat(done.deleted()).isEqualTo(Math.min(limit, keys.size()));
    assertThat(done.more()).isEqualTo(keys.size() > limit);
    keys.stream().limit(limit).forEach(model.get(place)::remove);
    deleted += done.deleted();
  }

  private void count(Place place, TreeBounds given, Bytes prefix) {
    List<Bytes> keys = keys(place, given, prefix, false);
    int limit = 1 + random.nextInt(100);
    int count = Math.min(limit, keys.size());
    Bytes last = count == 0 ? Bytes.EMPTY : keys.get(count - 1);
    assertThat(ask(place, new TreeQuery.Count(place.tree, given.within(prefix, false), limit)))
        .isEqualTo(new TreeResult.Counted(count, keys.size() > limit, last));
  }

  private void range(Place place, TreeBounds given, Bytes prefix, boolean reverse) {
    List<TreeEntry> entries =
        keys(place, given, prefix, reverse).stream()
            .map(key -> new TreeEntry(key, model.get(place).get(key)))
            .toList();
    TreeBounds bounds = given.within(prefix, reverse);
    assertThat(
            ask(
                place,
                new TreeQuery.Range(place.tree, bounds.from(), bounds.to(), 10_000, reverse)))
        .as("%s, prefix %s, reverse %s", given, prefix, reverse)
        .isEqualTo(new TreeResult.Page(entries, false));
  }

  /** The leaves' ranges must cover all keys without a gap, and count what the model has there. */
  private void checkNodes(Place place) {
    NodeId root = ((TreeResult.Root) ask(place, new TreeQuery.GetRoot(place.tree))).node();
    List<NodeRange> open = new ArrayList<>(List.of(new NodeRange(root, Bytes.EMPTY, Bytes.EMPTY)));
    Bytes reached = Bytes.EMPTY;
    while (!open.isEmpty()) {
      NodeRange range = open.removeFirst();
      var node = (TreeResult.Node) ask(place, new TreeQuery.GetNode(range.node()));
      assertThat(node.range()).isEqualTo(range);
      assertThat(range.low()).isEqualTo(reached);
      open.addAll(0, node.children());
      if (node.children().isEmpty()) {
        NavigableMap<Bytes, Bytes> rest = model.get(place).tailMap(range.low(), true);
        assertThat(range.high().isEmpty() ? rest : rest.headMap(range.high()))
            .hasSize(node.entries());
        reached = range.high();
      }
    }
    assertThat(reached).isEqualTo(Bytes.EMPTY);
  }

  private void checkSize() {
    long entries = 0;
    long bytes = 0;
    for (Place place : places.stream().filter(one -> one.database == 3).toList()) {
      entries += model.get(place).size();
      bytes += place.tree.name().length();
      for (Map.Entry<Bytes, Bytes> entry : model.get(place).entrySet()) {
        bytes += entry.getKey().length() + entry.getValue().length();
      }
    }
    assertThat(
            cluster.views().stream()
                .map(group -> Catalogue.trees(Databases.in(3, group)))
                .reduce(TreeTotals.NONE, TreeTotals::plus))
        .isEqualTo(new TreeTotals(3, entries, bytes));
  }

  private TreeResult execute(Place place, TreeCommand command) {
    return new ReplicatedTreeStore(place.database, cluster).execute(command, INLINE).join().value();
  }

  private TreeResult ask(Place place, TreeQuery query) {
    return new ReplicatedTreeStore(place.database, cluster).query(query, INLINE).join().value();
  }
}
