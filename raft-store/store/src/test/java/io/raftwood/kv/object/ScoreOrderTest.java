package io.raftwood.kv.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.kv.redis.ScoreValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** The order of a sorted set's members against a sorted list. */
class ScoreOrderTest {
  private static final long SEED = 35;
  private static final Bytes NAME = Bytes.utf8("z");
  private static final double[] SCORES = {
    Double.NEGATIVE_INFINITY,
    -1e300,
    -2.5,
    -2,
    -Double.MIN_VALUE,
    0,
    0.1,
    1,
    1.5,
    1e17,
    Double.POSITIVE_INFINITY
  };

  private record Scored(double score, Bytes member) {}

  private final SplittableRandom random = new SplittableRandom(SEED);
  private final ObjectRun run = new ObjectRun();
  private final Map<Bytes, Double> model = new HashMap<>();

  private void change(int members, int names) {
    run.apply(context -> {
      StoredObject set = new StoredObject(context, NAME);
      if (set.found().isEmpty()) {
        set.begin(ObjectType.SORTED_SET);
      }
      for (int i = 0; i < members; i++) {
        Bytes member = Bytes.utf8("m" + random.nextInt(names));
        if (random.nextInt(5) == 0) {
          set.remove(member);
          model.remove(member);
        } else {
          double score = SCORES[random.nextInt(SCORES.length)];
          set.put(member, ScoreValue.of(score));
          model.put(member, score);
        }
      }
      set.save();
      return set;
    });
  }

  private List<Scored> sorted() {
    List<Scored> sorted = new ArrayList<>();
    model.forEach((member, score) -> sorted.add(new Scored(score, member)));
    sorted.sort(Comparator.comparing(Scored::score).thenComparing(Scored::member));
    return sorted;
  }

  private static List<Scored> all(ScoredMembers members) {
    List<Scored> all = new ArrayList<>();
    try (members) {
      while (members.next()) {
        all.add(new Scored(members.score(), members.member()));
      }
    }
    return all;
  }

  @Test
  void agreesWithASortedList() {
    for (int step = 0; step < 60; step++) {
      change(step < 30 ? 10 : 200, step < 30 ? 30 : 1000);
      if (model.isEmpty()) {
        continue;
      }
      ScoreOrder order = ScoreOrder.of(run.find(NAME).orElseThrow());
      List<Scored> sorted = sorted();
      compareRanks("step " + step, order, sorted);
      compareRanges("step " + step, order, sorted);
    }
  }

  private void compareRanks(String when, ScoreOrder order, List<Scored> sorted) {
    int rank = random.nextInt(sorted.size());
    Scored one = sorted.get(rank);
    Bytes place = ScoreValue.of(one.score()).concat(one.member());
    assertThat(order.rank(place)).as(when).isEqualTo(rank);
    List<Scored> rest = sorted.subList(rank, sorted.size());
    assertThat(all(order.behind(rank, false, 2000))).as(when).isEqualTo(rest);
    List<Scored> backward = new ArrayList<>(sorted.subList(0, sorted.size() - rank));
    Collections.reverse(backward);
    assertThat(all(order.behind(rank, true, 2000))).as(when).isEqualTo(backward);
    assertThat(all(order.behind(rank, true, 1)).get(0)).as(when).isEqualTo(backward.get(0));
  }

  private void compareRanges(String when, ScoreOrder order, List<Scored> sorted) {
    double from = SCORES[random.nextInt(SCORES.length)];
    double to = SCORES[random.nextInt(SCORES.length)];
    boolean behind = random.nextBoolean();
    List<Scored> expected =
        sorted.stream()
            .filter(one -> behind ? one.score() > from : one.score() >= from)
            .filter(one -> one.score() <= to)
            .toList();
    Bytes start = ScoreOrder.place(from, behind);
    Optional<Bytes> end = Optional.of(ScoreOrder.place(to, true));
    assertThat(all(order.between(start, end, false, 5000))).as(when).isEqualTo(expected);
    List<Scored> backward = new ArrayList<>(expected);
    Collections.reverse(backward);
    assertThat(all(order.between(start, end, true, 5000))).as(when).isEqualTo(backward);
  }

  @Test
  void scoresSortAsTheirBytes() {
    for (int i = 1; i < SCORES.length; i++) {
      Bytes less = ScoreValue.of(SCORES[i - 1]);
      Bytes more = ScoreValue.of(SCORES[i]);
      assertThat(less).isLessThan(more);
      assertThat(ScoreOrder.place(SCORES[i - 1], true)).isGreaterThan(less);
      assertThat(ScoreOrder.place(SCORES[i - 1], true)).isLessThanOrEqualTo(more);
      assertThat(ScoreValue.score(more)).isEqualTo(SCORES[i]);
    }
    assertThat(ScoreValue.of(-0.0)).isEqualTo(ScoreValue.of(0));
  }

  @Test
  void rowsKeepFormatOneByteForByte() {
    GoldenFile golden = GoldenFile.read("rows-1.hex");
    run.apply(context -> {
      StoredObject set = new StoredObject(context, NAME);
      set.begin(ObjectType.SORTED_SET);
      set.put(Bytes.utf8("m"), ScoreValue.of(-1.5));
      set.save();
      return set;
    });
    for (String name : List.of("object-scored", "object-by-score", "object-score-count")) {
      assertThat(run.rows())
          .as(name)
          .containsEntry(golden.get(name + "-key"), golden.get(name + "-row"));
    }
  }

  /** Nothing of it is left behind. */
  @Test
  void goesWithTheObject() {
    change(20, 1000);
    run.put(NAME);
    assertThat(run.rows()).as("key in two orders, totals, last number").hasSize(4);
  }

  @Test
  void isThereAfterARestore() {
    change(500, 1000);
    RecordArchive archive = new RecordArchive();
    ObjectRun target = new ObjectRun();
    for (Bytes item : archive.page(run.tablet, Bytes.EMPTY, 1 << 20).items()) {
      target.apply(context -> archive.put(context, RestoreRule.RESTORE, item));
    }
    ScoreOrder order = ScoreOrder.of(target.find(NAME).orElseThrow());
    assertThat(all(order.behind(0, false, 1000))).isEqualTo(sorted());
    assertThat(order.rank(ScoreOrder.place(Double.POSITIVE_INFINITY, true)))
        .isEqualTo(model.size());
  }
}
