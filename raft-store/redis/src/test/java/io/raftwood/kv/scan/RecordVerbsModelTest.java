package io.raftwood.kv.scan;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.KvModel;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.RequestOptions;
import io.raftwood.slot.SlotRule;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Range deletions, expiries and ranks agree with a sorted map while records expire and groups
 * split.
 */
class RecordVerbsModelTest {
  private static final RequestOptions OPTIONS = TestOptions.INLINE;
  private static final int NAMES = 1500;

  private final KvModel model = new KvModel();
  private SplittableRandom random;
  private InMemoryShards groups;
  private KvStore store;
  private boolean tagged;
  private int resumed;

  @ParameterizedTest
  @CsvSource({"1, false", "2, true"})
  void eachVerbAgreesWithTheModel(long seed, boolean hashTags) {
    random = new SplittableRandom(seed);
    tagged = hashTags;
    groups = new InMemoryShards(SlotRule.WHOLE_NAME.withHashTags(hashTags));
    store = new ReplicatedKvStore(groups);
    model.at(0, groups.pass(0));
    int cut = 0;
    for (RecordKind kind : RecordKind.values()) {
      for (int name = 0; name < NAMES; name++) {
        put(id(kind, name));
      }
      for (int step = 0; step < 400; step++) {
        step(kind);
      }
      compare(kind);
      cut += 200;
      groups.splitAfter(1, cut);
      delete(kind, NameRange.ALL);
      compare(kind);
    }
    assertThat(groups.groups()).hasSize(5);
    assertThat(resumed).isPositive();
  }

  private void step(RecordKind kind) {
    RecordId id = id(kind, random.nextInt(NAMES));
    long seconds = random.nextInt(4);
    switch (random.nextInt(20)) {
      case 0 -> delete(kind, names());
      case 1, 2 -> model.at(0, groups.pass(random.nextInt(100)));
      case 3, 4, 5, 6 -> put(id);
      case 7, 8, 9, 10, 11, 12 ->
          write(new KvCommand.Expire(id, seconds, random.nextBoolean(), random.nextInt(3)));
      default -> rank(id(RecordKind.SORTED_SET_MEMBER, random.nextInt(NAMES)));
    }
  }

  private NameRange names() {
    int first = random.nextInt(NAMES);
    return random.nextBoolean()
        ? NameRange.prefix(name(first).slice(0, 4))
        : new NameRange(name(first), Optional.of(name(first + random.nextInt(-2, 20))));
  }

  private static Bytes name(int number) {
    return Bytes.utf8("n%04d".formatted(number));
  }

  /** With hash tags the set lies in one group. */
  private RecordId id(RecordKind kind, int number) {
    String table = tagged && kind == RecordKind.SET_MEMBER ? "{a}S" : "t" + kind.letter();
    return new RecordId(kind, kind.inTable() ? Bytes.utf8(table) : Bytes.EMPTY, name(number));
  }

  private void put(RecordId id) {
    long ttl = random.nextBoolean() ? 0 : random.nextInt(6);
    write(
        switch (id.kind()) {
          case SORTED_SET_MEMBER ->
              new KvCommand.SetScore(id, KvCommand.ScoreChange.SET, score(), ttl, 0);
          case SET_MEMBER -> new KvCommand.Put(id, Bytes.EMPTY, ttl, 0);
          case KEY, HASH_FIELD -> new KvCommand.Put(id, name(random.nextInt(NAMES)), ttl, 0);
        });
  }

  private long score() {
    return switch (random.nextInt(12)) {
      case 0 -> Long.MIN_VALUE;
      case 1 -> Long.MAX_VALUE;
      default -> random.nextInt(-50, 50);
    };
  }

  private void write(KvCommand command) {
    assertThat(store.execute(command, OPTIONS).join().value())
        .as("%s", command)
        .isEqualTo(command.dispatch(model));
  }

  private void rank(RecordId id) {
    long one = score();
    long other = score();
    int offset = random.nextInt(NAMES * 2) >> random.nextInt(12);
    int size = random.nextInt(20);
    for (KvQuery query :
        List.of(
            new KvQuery.RankOf(id.table(), id.name(), random.nextBoolean()),
            new KvQuery.RangeByRank(id.table(), offset, size, true, true),
            new KvQuery.RangeByScore(
                id.table(),
                Math.min(one, other),
                Math.max(one, other),
                offset,
                size,
                true,
                true))) {
      assertThat(store.query(query, OPTIONS).join().value())
          .as("%s", query)
          .isEqualTo(query.dispatch(model));
    }
  }

  /** No request has time for a second round, so a long deletion is resumed. */
  private void delete(RecordKind kind, NameRange names) {
    Bytes table = id(kind, 0).table();
    RequestOptions hurried = OPTIONS.until(Deadline.after(Duration.ZERO));
    long deleted = 0;
    Optional<Bytes> next = Optional.of(names.from());
    while (next.isPresent()) {
      NameRange rest = new NameRange(next.get(), names.to());
      ClusterDeletion.Progress done =
          ClusterDeletion.run(groups, table, rest, (_, _) -> {}, hurried).join();
      deleted += done.deleted();
      next = done.next();
      resumed += next.isPresent() ? 1 : 0;
    }
    KvResult expected = model.deleteRange(new KvCommand.DeleteRange(table, names, NAMES, true));
    assertThat(deleted).as("%s", names).isEqualTo(((KvResult.Removed) expected).count());
  }

  private void compare(RecordKind kind) {
    Bytes table = id(kind, 0).table();
    List<KvResult.Ranged> found = new ArrayList<>();
    List<KvResult.Ranged> expected = new ArrayList<>();
    for (String prefix : List.of("n0", "n1")) {
      KvQuery range =
          new KvQuery.Range(kind, table, NameRange.prefix(Bytes.utf8(prefix)), false, 1000, true);
      ask(range).forEach(page -> found.addAll(((KvResult.Range) page).records()));
      expected.addAll(((KvResult.Range) range.dispatch(model)).records());
    }
    found.sort(Comparator.comparing(KvResult.Ranged::name));
    assertThat(shown(found)).isEqualTo(shown(expected));
    KvQuery count = kind.inTable() ? new KvQuery.CountTable(table) : new KvQuery.CountAll();
    assertThat(
            ask(count).stream()
                .map(RecordVerbsModelTest::figures)
                .reduce(KvStats.ZERO, KvStats::plus))
        .isEqualTo(figures(count.dispatch(model)));
  }

  private List<KvResult> ask(KvQuery query) {
    return groups.groups().stream()
        .map(group -> groups.query(group.name(), query, OPTIONS).join().value())
        .toList();
  }

  /** Each group has revisions of its own. */
  private static List<KvResult.Ranged> shown(List<KvResult.Ranged> records) {
    return records.stream()
        .map(
            one -> new KvResult.Ranged(one.name(), one.version(), 0, one.millisLeft(), one.value()))
        .toList();
  }

  private static KvStats figures(KvResult counted) {
    return switch (counted) {
      case KvResult.Totals totals -> totals.keys();
      case KvResult.Tables tables -> tables.tables().getFirst().figures();
      default -> KvStats.ZERO;
    };
  }
}
