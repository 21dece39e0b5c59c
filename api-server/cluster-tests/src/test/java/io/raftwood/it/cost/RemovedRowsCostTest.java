package io.raftwood.it.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.StorageWork;
import io.raftwood.it.Await;
import io.raftwood.it.TestSettings;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommand.ScoreChange;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.entry.EntryCodec;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import io.raftwood.tree.TreeCommandCodec;
import io.raftwood.tree.TreeMachine;
import io.raftwood.tree.TreeQueryCodec;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Short reads across a run of removed elements, on RocksDB: the hundredth passes at most ten times
 * the rows and tombstones of the first in a fresh store with the elements that are left. No flush
 * or compaction is asked for. {@code -Draftwood.it.removals} sets the length of the run.
 */
@Tag("long")
class RemovedRowsCostTest {
  private static final int REMOVED = TestSettings.number("removals", 5000);
  private static final int BEHIND = 20;

  /** An object with fewer elements would move away from its tombstones at apply. */
  private static final int BEHIND_IN_OBJECTS = 10_100;

  private static final int PER_COMMAND = 1000;

  /** Commands for single elements share log entries in a long run, as a busy leader's do. */
  private static final int PER_ENTRY =
      Math.max(1, Math.min(REMOVED / 5000, EntryCodec.COMMANDS_MAX));

  private static final Bytes TABLE = Bytes.utf8("t");
  private static final Bytes VALUE = Bytes.utf8("v");

  private final List<Tablet> tablets = new ArrayList<>();
  private int behind = BEHIND;
  private RocksDbTabletStore store;
  private StorageWork work;
  private InMemoryRedis fresh;
  private InMemoryRedis thinned;

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new RocksDbTabletStore(directory.resolve("tablets"), RocksDbSettings.DEFAULT);
    work = new StorageWork(directory.resolve("counters"));
    fresh = group("fresh");
    thinned = group("thinned");
  }

  private InMemoryRedis group(String name) {
    Tablet tablet = store.open(name);
    tablets.add(tablet);
    return new InMemoryRedis(tablet, FeatureLevel.NEWEST, new TreeMachine());
  }

  @AfterEach
  void close() {
    tablets.forEach(Tablet::close);
    store.close();
  }

  @Test
  void sortedSets() {
    thin("ZADD k", i -> i + " " + name(i), "ZREM k", RemovedRowsCostTest::name);
    compare(
        "ZRANGE k 0 1",
        "ZREVRANGEBYSCORE k " + (REMOVED + 1) + " -inf LIMIT 0 2",
        "ZRANK k " + name(REMOVED + 1),
        "ZSCAN k 0 COUNT 2");
    compareAtRandom("ZRANDMEMBER k 5");
  }

  /** Each pop crosses what the jobs of the higher priority have left behind. */
  @Test
  void aQueueWithPriorities() {
    thin(
        "ZADD k", i -> (isRemoved(i) ? i : 0) + " " + name(i), "ZREM k", RemovedRowsCostTest::name);
    compare(
        "ZADD, ZPOPMAX",
        group -> {
          call(group, "ZADD k " + 2 * REMOVED + " urgent");
          call(group, "ZPOPMAX k");
          call(group, "ZREVRANGE k 0 1");
        });
  }

  @Test
  void hashes() {
    thin("HSET k", i -> name(i) + " v", "HDEL k", RemovedRowsCostTest::name);
    compare("HSCAN k 0 COUNT 10");
    compareAtRandom("HRANDFIELD k 5");
  }

  @Test
  void sets() {
    thin("SADD k", RemovedRowsCostTest::name, "SREM k", RemovedRowsCostTest::name);
    compare("SSCAN k 0 COUNT 10");
    compareAtRandom("SRANDMEMBER k 5");
  }

  @Test
  void lists() {
    IntFunction<String> element = i -> isRemoved(i) ? "x" : name(i);
    inCommands(fresh, "RPUSH k", left(), element);
    inCommands(thinned, "RPUSH k", all(), element);
    for (int done = 0; done < REMOVED; done += 50_000) {
      call(thinned, "LREM k 50000 x");
    }
    compare("LRANGE k 0 1", "LINDEX k 1", "LPOS k " + name(REMOVED + 1));
  }

  @Test
  void streamsBehindAStuckEntry() {
    for (InMemoryRedis group : List.of(fresh, thinned)) {
      call(group, "XGROUP CREATE k g 0 MKSTREAM");
      (group == fresh ? left() : all()).forEach(i -> call(group, "XADD k " + (i + 1) + "-0 f v"));
      IntStream.rangeClosed(0, REMOVED / PER_COMMAND + 1)
          .forEach(i -> call(group, "XREADGROUP GROUP g c COUNT " + PER_COMMAND + " STREAMS k >"));
    }
    inCommands(thinned, "XACK k g", removed(), i -> (i + 1) + "-0");
    inCommands(thinned, "XDEL k", removed(), i -> (i + 1) + "-0");
    compare(
        "XRANGE k - + COUNT 2",
        "XREVRANGE k " + (REMOVED + 2) + " - COUNT 2",
        "XINFO STREAM k",
        "XINFO STREAM k FULL COUNT 2",
        "XPENDING k g",
        "XPENDING k g - + 2",
        "XREAD COUNT 2 STREAMS k 0");
    inCommands(fresh, "XDEL k", left().skip(1), i -> (i + 1) + "-0");
    inCommands(thinned, "XDEL k", left().skip(1), i -> (i + 1) + "-0");
    compare("XINFO STREAM k");
  }

  @Test
  void keys() {
    inCommands(fresh, "MSET", left(), i -> name(i) + " v");
    inCommands(thinned, "MSET", all(), i -> name(i) + " v");
    inCommands(thinned, "DEL", removed(), RemovedRowsCostTest::name);
    compare("KEYS *", "SCAN 0 COUNT 100");
    // It reads from a random slot on, so one call passes anything from one key to all of them.
    long mean = ofHundred(fresh, "RANDOMKEY") / 100;
    compare("RANDOMKEY", mean, group -> call(group, "RANDOMKEY"));
    compare("/range", group -> group.query(range(RecordKind.KEY, Bytes.EMPTY, false)));
  }

  @Test
  void tablesOfHustdb() {
    IntFunction<RecordId> field = i -> RecordId.field(TABLE, Bytes.utf8(name(i)));
    thin(
        i -> command(new KvCommand.Put(field.apply(i), VALUE, 0, 0)),
        i -> command(new KvCommand.Delete(field.apply(i), 0)));
    RecordKind kind = field.apply(0).kind();
    compare("/range", group -> group.query(range(kind, TABLE, false)));
    compare("/range, reversed", group -> group.query(range(kind, TABLE, true)));
    compare(
        "hkeys",
        group -> group.query(new KvQuery.ListTable(kind, TABLE, SlotRange.ALL, 0, 30, false)));
  }

  @Test
  void sortedSetsOfHustdb() {
    IntFunction<RecordId> member = i -> RecordId.scored(TABLE, Bytes.utf8(name(i)));
    thin(
        i -> command(new KvCommand.SetScore(member.apply(i), ScoreChange.SET, i, 0, 0)),
        i -> command(new KvCommand.Delete(member.apply(i), 0)));
    compare("zrangebyrank", group -> group.query(new KvQuery.RangeByRank(TABLE, 0, 2, true)));
    compare(
        "zrangebyscore",
        group -> group.query(new KvQuery.RangeByScore(TABLE, 1, 2L * REMOVED, 0, 2, true)));
  }

  @Test
  void trees() {
    TreeId tree = TreeId.of("t");
    IntFunction<Bytes> key = i -> Bytes.utf8(name(i));
    thin(
        i ->
            command(new TreeCommand.Insert(tree, key.apply(i), VALUE, Optional.of(Fanout.DEFAULT))),
        i -> command(new TreeCommand.Delete(tree, key.apply(i), Optional.empty())));
    for (TreeQuery query :
        List.of(
            new TreeQuery.Seek(tree, key.apply(REMOVED / 2)),
            new TreeQuery.Range(tree, key.apply(0), key.apply(2 * REMOVED), 2, false),
            new TreeQuery.Range(tree, key.apply(0), key.apply(REMOVED + 2), 2, true))) {
      compare(
          query.getClass().getSimpleName(),
          group -> group.ask(new Query(Family.TREE.id(), TreeQueryCodec.encode(query))));
    }
  }

  private static Command command(TreeCommand command) {
    return Command.of(Family.TREE.id(), TreeCommandCodec.encode(command));
  }

  private static Command command(KvCommand command) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(command));
  }

  private static KvQuery range(RecordKind kind, Bytes table, boolean reverse) {
    return new KvQuery.Range(kind, table, NameRange.ALL, reverse, 30, false, Optional.empty());
  }

  private void thin(IntFunction<Command> add, IntFunction<Command> remove) {
    inParts(left().mapToObj(add).toList(), PER_ENTRY, fresh::applyAll);
    inParts(all().mapToObj(add).toList(), PER_ENTRY, thinned::applyAll);
    inParts(removed().mapToObj(remove).toList(), PER_ENTRY, thinned::applyAll);
  }

  private void thin(
      String add, IntFunction<String> added, String remove, IntFunction<String> name) {
    behind = BEHIND_IN_OBJECTS;
    inCommands(fresh, add, left(), added);
    inCommands(thinned, add, all(), added);
    inCommands(thinned, remove, removed(), name);
  }

  /** Each as a client's read, and where it may be in a script, at apply. */
  private void compare(String... reads) {
    for (String read : reads) {
      compare(read, group -> call(group, read));
      if (read.contains(" k")) {
        compare(
            read + ", in a script",
            group -> call(group, "EVAL redis.call(unpack(ARGV)) 0 " + read));
      }
    }
  }

  /**
   * Each of these reads another place, so no gap serves the next. The store compacts the object in
   * the background when they have passed enough tombstones.
   */
  private void compareAtRandom(String read) {
    long usual = ofHundred(fresh, read);
    long first = ofHundred(thinned, read);
    Await.until(
        read + " is cheap",
        Duration.ofMinutes(2),
        () -> ofHundred(thinned, read) <= 10 * usual,
        () -> "");
    TestSettings.say(
        "RemovedRowsCostTest",
        "%s, a hundred times: fresh %d, first %d, then %d"
            .formatted(read, usual, first, ofHundred(thinned, read)));
  }

  private long ofHundred(InMemoryRedis group, String read) {
    return work.of(() -> IntStream.range(0, 100).forEach(i -> call(group, read)));
  }

  private void compare(String what, Consumer<InMemoryRedis> read) {
    compare(what, Math.max(1, work.of(() -> read.accept(fresh))), read);
  }

  private void compare(String what, long usual, Consumer<InMemoryRedis> read) {
    long first = work.of(() -> read.accept(thinned));
    IntStream.range(2, 100).forEach(i -> read.accept(thinned));
    long hundredth = work.of(() -> read.accept(thinned));
    TestSettings.say(
        "RemovedRowsCostTest",
        "%s: fresh %d, first %d, hundredth %d".formatted(what, usual, first, hundredth));
    assertThat(hundredth).as(what).isLessThanOrEqualTo(10 * usual);
  }

  private static void inCommands(
      InMemoryRedis group, String command, IntStream elements, IntFunction<String> part) {
    inParts(
        elements.mapToObj(part).toList(),
        PER_COMMAND,
        some -> call(group, command + " " + String.join(" ", some)));
  }

  private static <T> void inParts(List<T> all, int size, Consumer<List<T>> use) {
    for (int from = 0; from < all.size(); from += size) {
      use.accept(all.subList(from, Math.min(all.size(), from + size)));
    }
  }

  private static void call(InMemoryRedis group, String command) {
    RedisReply reply = group.call(Stream.of(command.split(" ", -1)).map(Bytes::utf8).toList());
    assertThat(reply).isNotInstanceOf(RedisReply.Error.class);
  }

  private IntStream all() {
    return IntStream.rangeClosed(0, REMOVED + behind);
  }

  private IntStream removed() {
    return all().filter(RemovedRowsCostTest::isRemoved);
  }

  private IntStream left() {
    return all().filter(i -> !isRemoved(i));
  }

  private static boolean isRemoved(int element) {
    return element >= 1 && element <= REMOVED;
  }

  private static String name(int element) {
    return "e" + (100_000_000 + element);
  }
}
