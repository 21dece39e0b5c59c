package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.Archive;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.Folders;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.machine.UndeliveredElements;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.StorageSnapshot;
import io.raftwood.tree.model.TreeQuery;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * A group that splits twice under writes shows, all the time, what a model shows: a group that
 * never split, and only ever got the writes of those slots.
 */
@Tag("compute")
class SplitModelTest {
  private final Map<SlotRange, SplitGroup> models = new LinkedHashMap<>();
  private SplittableRandom random;
  private SplitWrites writes;
  private SplitGroup group;

  @ParameterizedTest
  @CsvSource({"1, false, 0", "2, false, 512", "3, true, 256", "4, true, 768"})
  void aHalfIsLikeAGroupThatAlwaysHadItsSlots(long seed, boolean hashTags, int firstSlot) {
    SlotRule rule = SlotRule.WHOLE_NAME.withHashTags(hashTags);
    random = new SplittableRandom(seed);
    writes = new SplitWrites(random, rule);
    group = new SplitGroup(rule);
    int half = firstSlot / 512 * 512;
    for (SlotRange slots :
        List.of(
            SlotRange.ALL,
            new SlotRange(half, half + 512),
            new SlotRange(firstSlot, firstSlot + 256))) {
      models.put(slots, new SplitGroup(rule));
    }
    write(writes.settle());
    for (int cut : List.of(512, half + 256)) {
      writeSome(400);
      group.prepare(cut + 9);
      sweepUnderWrites(15);
      group.prepare(Ownership.NO_CUT);
      finishSweep();
      group.prepare(cut);
      sweepUnderWrites(15);
      group.prepare(cut - 9);
      group.prepare(cut);
      sweepUnderWrites(Integer.MAX_VALUE);
      writeSome(50);
      models.remove(group.ownership().slots());
      group.split(firstSlot >= cut);
      compare();
      finishSweep();
    }
  }

  private SplitGroup model() {
    return models.get(group.ownership().slots());
  }

  private void finishSweep() {
    assertThat(group.isSettled()).isFalse();
    sweepUnderWrites(Integer.MAX_VALUE);
    write(writes.purge());
    compare();
    assertThat(group.rowCounts()).isEqualTo(model().rowCounts());
  }

  private void sweepUnderWrites(int pages) {
    for (int page = 1; page < pages && !group.isSettled(); page++) {
      group.sweep(1 + random.nextInt(30));
      writeSome(5);
      if (page % 25 == 0) {
        compare();
      }
    }
  }

  private void writeSome(int count) {
    Stream.generate(writes::next).limit(count).forEach(this::write);
  }

  private void write(SplitWrites.Write write) {
    Predicate<SlotRange> isFor = slots -> write.slot().stream().allMatch(slots::contains);
    if (!isFor.test(group.ownership().slots())) {
      return;
    }
    group.store().pass(3);
    Command catchUp =
        new KernelCommand.Raise(group.store().applier().position().revision(), 0).toCommand();
    Object result = write.run().apply(group.store());
    Map<SlotRange, Object> expected = new HashMap<>();
    models.forEach((slots, model) -> {
      model.store().pass(3);
      if (isFor.test(slots)) {
        model.store().apply(catchUp);
        expected.put(slots, write.run().apply(model.store()));
      }
    });
    assertThat(result).isEqualTo(expected.get(group.ownership().slots()));
    assertThat(group.store().lastReport()).isEqualTo(model().store().lastReport());
  }

  private void compare() {
    assertSame(store -> store.query(new KvQuery.CountAll()));
    assertSame(store -> store.query(new KvQuery.CountTables(Bytes.EMPTY, 100)));
    assertSame(store -> store.query(new KvQuery.ListRecords(SlotRange.ALL, 7, 1000, false)));
    for (RecordKind kind : RecordKind.values()) {
      SplitWrites.TAGS.forEach(tag -> compareTable(kind, SplitWrites.table(kind, tag)));
    }
    for (int database : SplitWrites.DATABASES) {
      assertSame(store -> store.callIn(database, List.of(Bytes.utf8("keys"), Bytes.utf8("*"))));
    }
    assertSame(store -> store.call("dbsize"));
    assertSame(store -> store.ask(new Query(Family.REDIS.id(), DatabaseCodec.SIZES)));
    assertSame(store -> SplitWrites.send(store, InternalCommand.OWNERS, Bytes.EMPTY, 0));
    assertSame(store ->
        store.ask(
            new Query(
                Family.TREE.id(),
                TreeQueryCodec.encode(new TreeQuery.ListTrees(Bytes.EMPTY, 100)))));
    assertSame(store -> backup(store, new RecordArchive()));
    assertSame(store -> backup(store, new TreeArchive()));
  }

  private void compareTable(RecordKind kind, Bytes table) {
    boolean reverse = random.nextBoolean();
    Optional<Folders> folders = Optional.of(new Folders(0, Bytes.utf8("}")));
    assertSame(store ->
        store.query(
            new KvQuery.Range(kind, table, NameRange.ALL, reverse, 5, true, Optional.empty())));
    assertSame(store ->
        store.query(new KvQuery.Range(kind, table, NameRange.ALL, false, 50, false, folders)));
    assertSame(store -> store.query(new KvQuery.CountRange(kind, table, NameRange.ALL)));
    assertSame(
        store -> store.query(new KvQuery.Scan(table, Bytes.EMPTY, Optional.empty(), 9, true)));
    if (kind.inTable()) {
      assertSame(
          store -> store.query(new KvQuery.ListTable(kind, table, SlotRange.ALL, 2, 9, false)));
    }
    if (kind == RecordKind.SORTED_SET_MEMBER && group.ownership().owns(table)) {
      assertSame(store -> store.query(new KvQuery.RangeByRank(table, 2, 9, true)));
    }
  }

  private static List<Object> backup(InMemoryRedis store, Archive archive) {
    try (StorageSnapshot view =
        UndeliveredElements.putBack(store.tablet().snapshot(), 1, store.clockMillis())) {
      return List.of(
          archive.count(view),
          SplitGroup.items(after -> archive.page(view, after, 500)),
          SplitGroup.items(after -> archive.pageAsStored(view, after, 500)));
    }
  }

  private void assertSame(Function<InMemoryRedis, Object> query) {
    assertThat(query.apply(group.store())).isEqualTo(query.apply(model().store()));
  }
}
