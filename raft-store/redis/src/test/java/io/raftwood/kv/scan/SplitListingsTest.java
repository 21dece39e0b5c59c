package io.raftwood.kv.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvGroups;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.RequestOptions;
import io.raftwood.slot.Slot;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Listings of all groups under both slot rules, while groups split. */
@Tag("long")
class SplitListingsTest {
  private static final RequestOptions OPTIONS = TestOptions.INLINE;
  private static final Comparator<Bytes> BY_SLOT =
      Comparator.<Bytes>comparingInt(Slot::of).thenComparing(Comparator.naturalOrder());
  private static final List<Bytes> NAMES =
      IntStream.range(0, 300)
          .mapToObj(at ->
              Bytes.utf8(at % 3 == 0 ? "{" + at % 50 * 37 + "}:" + at : "n" + at % 7 + ":" + at))
          .sorted(BY_SLOT)
          .toList();

  /**
   * Runs {@code check} on two groups, of which one splits before each of its first requests in
   * turn.
   */
  private static void withSplits(
      SlotRule rule, Bytes table, int requests, Consumer<InMemoryShards> check) {
    for (int request = 0; request < requests; request++) {
      for (int cut : List.of(100, 800)) {
        InMemoryShards groups = new InMemoryShards(rule);
        NAMES.forEach(
            name -> groups.put(table.isEmpty() ? RecordId.key(name) : RecordId.field(table, name)));
        groups.split(512);
        groups.splitAfter(request, cut);
        check.accept(groups);
        assertThat(groups.groups()).hasSize(3);
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false,''", "false,t", "true,''", "true,t", "true,{a}t"})
  void scansAndRangesShowEachRecordOnce(boolean hashTags, String name) {
    SlotRule rule = SlotRule.WHOLE_NAME.withHashTags(hashTags);
    Bytes table = Bytes.utf8(name);
    withSplits(
        rule,
        table,
        6,
        groups -> assertThat(scan(groups, table, ScanCursor.START, 47)).isEqualTo(NAMES));
    withSplits(
        rule,
        table,
        3,
        groups ->
            assertThat(range(groups, table, 47, Optional.empty()))
                .isEqualTo(NAMES.stream().sorted().toList()));
    withSplits(
        rule,
        table,
        2,
        groups -> assertThat(count(groups, table, ScanCursor.START)).isEqualTo(NAMES.size()));
  }

  @ParameterizedTest
  @CsvSource({"false,''", "false,t", "true,''", "true,t"})
  void cursorsOfOtherGroupsGoOnWhereTheyStopped(boolean hashTags, String name) {
    SlotRule rule = SlotRule.WHOLE_NAME.withHashTags(hashTags);
    Bytes table = Bytes.utf8(name);
    Bytes middle = NAMES.stream().sorted().toList().get(99);
    withSplits(
        rule,
        table,
        1,
        groups -> {
          assertThat(scan(groups, table, new ScanCursor(341, Bytes.EMPTY), 9))
              .isEqualTo(NAMES.stream().filter(one -> Slot.of(one) >= 341).toList());
          assertThat(count(groups, table, new ScanCursor(0, middle))).isEqualTo(NAMES.size() - 100);
        });
  }

  static List<SlotRule> rules() {
    return List.of(SlotRule.WHOLE_NAME, SlotRule.HASH_TAGS);
  }

  @ParameterizedTest
  @MethodSource("rules")
  void aNodeListsAndCountsEachRecordOnce(SlotRule rule) {
    SlotRange window = new SlotRange(50, 900);
    KvQuery.ListRecords query = new KvQuery.ListRecords(window, 0, 1000, false);
    withSplits(
        rule,
        Bytes.EMPTY,
        2,
        groups ->
            assertThat(
                    ((KvResult.Page)
                            PeerListing.records(groups, "n1", query, OPTIONS).join().value())
                        .records())
                .extracting(record -> record.id().name())
                .containsExactlyInAnyOrderElementsOf(
                    NAMES.stream().filter(name -> window.contains(Slot.of(name))).toList()));
    withSplits(
        rule,
        Bytes.EMPTY,
        2,
        groups ->
            assertThat(
                    ((KvResult.Totals) PeerStats.totals(groups, "n1", OPTIONS).join().value())
                        .keys()
                        .count())
                .isEqualTo(NAMES.size()));
  }

  @Test
  void aTableOfSeveralKindsShowsAllRecords() {
    InMemoryShards groups = new InMemoryShards(SlotRule.HASH_TAGS);
    groups.split(200);
    groups.split(512);
    Bytes table = Bytes.utf8("t");
    List<Bytes> names =
        new ArrayList<>(NAMES.stream().filter(name -> Slot.of(name) >= 200).toList());
    names.forEach(name ->
        groups.put(
            Slot.of(name) < 512 ? RecordId.member(table, name) : RecordId.field(table, name)));
    groups.put(RecordId.scored(table, names.get(0)));
    names.add(0, names.get(0));

    assertThat(scan(groups, table, ScanCursor.START, 7)).isEqualTo(names);
    assertThat(range(groups, table, 1, Optional.empty()))
        .isEqualTo(names.stream().sorted().toList());
    assertThat(count(groups, table, ScanCursor.START)).isEqualTo(names.size());
  }

  /** More than one query counts, or passes as foreign. */
  @Test
  void longRunsOfRowsOnOneSideArePassed() {
    InMemoryShards groups = new InMemoryShards(SlotRule.HASH_TAGS);
    List<Bytes> names =
        new ArrayList<>(Stream.of("a:{a}", "b:~{a}", "c:{a}", "d:{z}").map(Bytes::utf8).toList());
    IntStream.rangeClosed(0, KvLimits.COUNTED_RECORDS_MAX)
        .forEach(at -> names.add(Bytes.utf8("b:{z}" + at)));
    names.forEach(name -> groups.put(RecordId.key(name)));
    groups.split('m');

    assertThat(count(groups, Bytes.EMPTY, ScanCursor.START)).isEqualTo(names.size());
    assertThat(range(groups, Bytes.EMPTY, 3, Optional.of(new Folders(0, Bytes.utf8(":")))))
        .extracting(Bytes::toUtf8)
        .containsExactly("a:", "b:", "c:", "d:");
    assertThat(range(groups, Bytes.EMPTY, 1000, Optional.empty()))
        .isEqualTo(names.stream().sorted().toList());
    assertThat(scan(groups, Bytes.EMPTY, ScanCursor.START, 1000))
        .isEqualTo(names.stream().sorted(BY_SLOT).toList());
  }

  private static List<Bytes> scan(KvGroups groups, Bytes table, ScanCursor from, int size) {
    List<Bytes> names = new ArrayList<>();
    Optional<ScanCursor> cursor = Optional.of(from);
    while (cursor.isPresent()) {
      ClusterScan.Page page =
          ClusterScan.page(
                  groups, new ClusterScan.Request(table, Bytes.EMPTY, cursor, size, false), OPTIONS)
              .join()
              .value();
      assertThat(page.records()).hasSizeLessThanOrEqualTo(size);
      page.records().forEach(record -> names.add(record.id().name()));
      cursor = page.next();
    }
    return names;
  }

  private static List<Bytes> range(
      KvGroups groups, Bytes table, int size, Optional<Folders> folders) {
    List<Bytes> names = new ArrayList<>();
    ClusterRangeScan.Request all =
        new ClusterRangeScan.Request(table, NameRange.ALL, false, size, false, folders);
    Optional<ClusterRangeScan.Request> next = Optional.of(all);
    while (next.isPresent()) {
      ClusterRangeScan.Page page =
          ClusterRangeScan.page(groups, next.get(), OPTIONS).join().value();
      page.records().forEach(named -> names.add(named.record().name()));
      next = page.last().map(all::behind);
    }
    return names;
  }

  private static long count(KvGroups groups, Bytes table, ScanCursor from) {
    return ClusterCount.count(groups, table, NameRange.ALL, Optional.of(from), OPTIONS)
        .join()
        .value()
        .count();
  }
}
