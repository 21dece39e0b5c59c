package io.raftwood.kv.scan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryKvGroups;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvResult.Listed;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.failure.GroupUnavailableException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Ranges of the whole cluster, and their numbers, against brute force over the real machine. */
class ClusterRangeScanTest {
  private static final long SEED = 20_261_222;
  private static final List<String> NODES = List.of("n1");

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 8})
  void pagesOfAnySizeAddUpToTheSortedRange(int count) {
    SplittableRandom random = new SplittableRandom(SEED);
    InMemoryKvGroups groups = new InMemoryKvGroups(count, NODES);
    WalkModel model = new WalkModel(groups);
    model.populate(random, 1500);
    groups.pass(5000);
    for (String table : List.of("", "H0", "S1", "Z0", "unknown")) {
      for (NameRange names : ranges(random)) {
        boolean reverse = random.nextBoolean();
        ClusterRangeScan.Request request =
            new ClusterRangeScan.Request(
                Bytes.utf8(table), names, reverse, 1 + random.nextInt(150), random.nextBoolean());
        List<Listed> expected = expected(model, request);
        assertThat(walk(groups, request, () -> {})).as("%s %s", SEED, request).isEqualTo(expected);
        assertThat(
                ClusterCount.count(
                    groups, request.table(), names, Optional.empty(), TestOptions.pooled()))
            .isCompletedWithValueMatching(found ->
                found.value().equals(new ClusterCount.Part(expected.size(), Optional.empty())));
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 8})
  void aFolderIsToldOnceInHoweverManyGroupsItLies(int count) {
    SplittableRandom random = new SplittableRandom(SEED);
    InMemoryKvGroups groups = new InMemoryKvGroups(count, NODES);
    WalkModel model = new WalkModel(groups);
    model.populate(random, 1500);
    groups.pass(5000);
    Optional<Folders> folders = Optional.of(new Folders(2, Bytes.utf8("1")));
    for (String table : List.of("", "H0", "Z0")) {
      for (NameRange names : ranges(random)) {
        ClusterRangeScan.Request request =
            new ClusterRangeScan.Request(
                Bytes.utf8(table), names, false, 1 + random.nextInt(20), true, folders);
        List<String> level =
            expected(model, request).stream()
                .map(record -> record.id().name().toUtf8().replaceFirst("^(..[^1]*1).*", "$1"))
                .distinct()
                .toList();
        assertThat(walk(groups, request, () -> {}))
            .extracting(record -> record.id().name().toUtf8())
            .as("%s %s", SEED, request)
            .isEqualTo(level);
      }
    }
  }

  private static List<NameRange> ranges(SplittableRandom random) {
    NameRange between = new NameRange(name(random), Optional.of(name(random)));
    return List.of(
        NameRange.ALL,
        NameRange.prefix(Bytes.utf8("n1")),
        NameRange.prefix(Bytes.utf8("x")),
        NameRange.prefix(Bytes.utf8("n1")).intersect(new NameRange(name(random), Optional.empty())),
        between,
        between.intersect(NameRange.prefix(Bytes.utf8("n12"))));
  }

  private static Bytes name(SplittableRandom random) {
    return Bytes.utf8("n" + random.nextInt(1500));
  }

  private static List<Listed> expected(WalkModel model, ClusterRangeScan.Request request) {
    NameRange names = request.names();
    List<Listed> all =
        new ArrayList<>(
            model.all(
                id ->
                    id.table().equals(request.table())
                        && id.name().compareTo(names.from()) >= 0
                        && names.to().filter(to -> id.name().compareTo(to) >= 0).isEmpty(),
                request.withValues()));
    all.sort(Comparator.comparing(record -> record.id().name()));
    if (request.reverse()) {
      Collections.reverse(all);
    }
    return all;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noRecordThatIsThereThroughoutIsMissedOrDoubledWhateverIsWritten(boolean reverse) {
    SplittableRandom random = new SplittableRandom(SEED);
    InMemoryKvGroups groups = new InMemoryKvGroups(3, NODES);
    WalkModel model = new WalkModel(groups);
    Bytes table = Bytes.utf8("t");
    List<RecordId> steady = new ArrayList<>();
    for (int at = 0; at < 500; at++) {
      steady.add(RecordId.field(table, Bytes.utf8("n" + at * 3)));
      model.put(steady.get(at), Bytes.of(1), 0);
    }
    Runnable writes =
        () -> {
          for (int write = 0; write < 40; write++) {
            int at = random.nextInt(500) * 3 + 1;
            model.put(RecordId.field(table, Bytes.utf8("n" + at)), Bytes.of(2), 0);
            model.delete(RecordId.field(table, Bytes.utf8("n" + (at + 1))));
          }
        };
    ClusterRangeScan.Request request =
        new ClusterRangeScan.Request(table, NameRange.ALL, reverse, 17, true);
    Map<RecordId, Integer> seen = new HashMap<>();
    walk(groups, request, writes).forEach(record -> seen.merge(record.id(), 1, Integer::sum));
    assertThat(seen.values()).as("seed %s", SEED).containsOnly(1);
    assertThat(seen.keySet()).as("seed %s", SEED).containsAll(steady);
  }

  @Test
  void aGroupIsAskedForLittleMoreThanItsShare() {
    InMemoryKvGroups groups = new InMemoryKvGroups(8, NODES);
    WalkModel model = new WalkModel(groups);
    for (int at = 0; at < 2000; at++) {
      model.put(RecordId.key(Bytes.utf8("n" + at)), Bytes.of(1), 0);
    }
    ClusterRangeScan.Request request =
        new ClusterRangeScan.Request(Bytes.EMPTY, NameRange.ALL, false, 100, false);
    assertThat(
            ClusterRangeScan.page(groups, request, TestOptions.pooled()).join().value().records())
        .hasSize(100);
    assertThat(groups.asked).hasSizeLessThan(12);
  }

  @Test
  void largeRecordsMakeShorterPages() {
    InMemoryKvGroups groups = new InMemoryKvGroups(3, NODES);
    WalkModel model = new WalkModel(groups);
    for (int at = 0; at < 12; at++) {
      model.put(
          RecordId.key(Bytes.utf8("key" + at)), Bytes.wrap(new byte[300_000 * (at % 3 + 1)]), 0);
    }
    ClusterRangeScan.Request request =
        new ClusterRangeScan.Request(Bytes.EMPTY, NameRange.ALL, false, 1000, true);
    int[] pages = new int[1];
    assertThat(walk(groups, request, () -> pages[0]++)).isEqualTo(expected(model, request));
    assertThat(pages[0]).isBetween(4, 12);
  }

  @Test
  void aGroupThatDoesNotAnswerFailsThePage() {
    InMemoryKvGroups groups = new InMemoryKvGroups(3, NODES);
    ClusterRangeScan.Request request =
        new ClusterRangeScan.Request(Bytes.EMPTY, NameRange.ALL, false, 9, false);
    groups.stop("data-1");
    assertThat(
            catchThrowable(
                () -> ClusterRangeScan.page(groups, request, TestOptions.pooled()).join()))
        .hasCauseInstanceOf(GroupUnavailableException.class);
    groups.forget();
    assertThat(
            catchThrowable(
                () -> ClusterRangeScan.page(groups, request, TestOptions.pooled()).join()))
        .hasCauseInstanceOf(GroupUnavailableException.class);
  }

  @Test
  void answersThatComeLaterSayTheSame() {
    InMemoryKvGroups groups = new InMemoryKvGroups(8, NODES);
    WalkModel model = new WalkModel(groups);
    model.populate(new SplittableRandom(SEED), 1000);
    groups.replyLater();
    ClusterRangeScan.Request request =
        new ClusterRangeScan.Request(Bytes.EMPTY, NameRange.ALL, true, 50, true);
    assertThat(walk(groups, request, () -> {})).isEqualTo(expected(model, request));
  }

  /** Walks to the end; runs {@code afterPage} behind each page. */
  private static List<Listed> walk(
      InMemoryKvGroups groups, ClusterRangeScan.Request all, Runnable afterPage) {
    List<Listed> walked = new ArrayList<>();
    Optional<NameRange> rest = Optional.of(all.names());
    while (rest.isPresent()) {
      ClusterRangeScan.Request next =
          new ClusterRangeScan.Request(
              all.table(), rest.get(), all.reverse(), all.limit(), all.withValues(), all.folders());
      ClusterRangeScan.Page page =
          ClusterRangeScan.page(groups, next, TestOptions.pooled()).join().value();
      assertThat(page.records().size()).isLessThanOrEqualTo(all.limit());
      page.records()
          .forEach(named ->
              walked.add(
                  new Listed(
                      new RecordId(named.kind(), all.table(), named.record().name()),
                      named.record().version(),
                      named.record().value())));
      rest = page.last().map(last -> all.behind(last).names());
      afterPage.run();
    }
    return walked;
  }
}
