package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.RestoreCommand;
import io.raftwood.backup.RestoreMachine;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ExpiryCounts;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.apply.AppliedEntry;
import io.raftwood.raft.apply.EntryApplier;
import io.raftwood.raft.apply.StateHash;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.machine.Machine;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.storage.DiskReads;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageException;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.TabletStore;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeBounds;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeEntry;
import io.raftwood.tree.model.TreeId;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A replica that has just started replays, with empty caches, what one in memory has applied. */
class ColdApplyTest {
  private static final int NAMED = 32;

  /** So many rows fill a block. */
  private static final int APART = 8;

  private static final String PADDING = "x".repeat(2100);
  private static final String CALL = "eval redis.call(unpack(ARGV)) 0 ";
  private static final Bytes VALUE = Bytes.utf8(PADDING);
  private static final TreeId TREE = TreeId.of("tree");
  private static final Step STRINGS = call(0, "mset", "k# @");
  private static final Step MSET = call(0, "mset", "k# new");

  @TempDir private Path directory;

  private final DiskReads disk = new DiskReads(16);
  private final AtomicLong readsOfApply = new AtomicLong();
  private final AtomicLong readsAhead = new AtomicLong();

  /** Writes to the rows with these numbers. */
  private interface Step extends BiConsumer<InMemoryRedis, List<String>> {}

  private record Kind(Step fill, Step entry) {}

  static Stream<Named<Kind>> kinds() {
    Step hashes = singly("hset h# f @");
    Step fields = call(0, "hset h", "f# @");
    Step members = call(0, "sadd s", "#@");
    Step puts = entry(n -> kv(new KvCommand.Put(RecordId.key(n), VALUE, 0, 0)));
    Step loaded =
        (group, numbers) ->
            group.apply(
                tree(
                    new TreeCommand.Load(
                        TREE,
                        numbers.stream().map(n -> new TreeEntry(Bytes.utf8(n), VALUE)).toList(),
                        Optional.of(Fanout.DEFAULT))));
    return Stream.of(
        kind("MSET", STRINGS, MSET),
        kind("DEL in a database", call(3, "mset", "k# @"), call(3, "del", "k#")),
        kind("DEL of hashes", hashes, call(0, "del", "h#")),
        kind("HSET", fields, fields),
        kind("HEXPIRE", fields, call(0, "hexpire h 100 fields " + NAMED, "f#")),
        kind("SADD", members, members),
        kind("SREM", members, call(0, "srem s", "#@")),
        kind("ZADD", call(0, "zadd z", "# #@"), call(0, "zadd z", "#.5 #@")),
        kind("SUNIONSTORE", singly("sadd s# @"), call(0, "sunionstore to", "s#")),
        kind("MULTI with pops", singly("rpush l# @"), multi("lpop l#")),
        kind("MULTI with reads", STRINGS, multi("get k#")),
        kind(
            "a script",
            hashes,
            call(
                0,
                "eval for\t_,k\tin\tipairs(KEYS)do\tredis.call('hset',k,'f',1)end " + NAMED,
                "h#")),
        kind("puts", puts, puts),
        kind(
            "a bundle",
            puts,
            (group, numbers) ->
                group.apply(
                    BundleCodec.ofCommands(
                        commands(numbers, n -> kv(new KvCommand.Delete(RecordId.key(n), 0)))))),
        kind("expiries", puts, entry(n -> kv(new KvCommand.Expire(RecordId.key(n), 60, false, 0)))),
        kind(
            "ranges of keys",
            puts,
            entry(n -> kv(new KvCommand.DeleteRange(Bytes.EMPTY, NameRange.prefix(n), 1, false)))),
        kind("an import", puts, ColdApplyTest::overwrite),
        kind(
            "a purge",
            (group, numbers) -> numbers.forEach(n -> group.callIn(3, words("setex k# 1 @", n))),
            later(kv(new KvCommand.PurgeExpired(1000)))),
        kind("a tree's load", loaded, loaded),
        kind(
            "a tree's ranges",
            loaded,
            entry(n ->
                tree(new TreeCommand.DelRange(TREE, TreeBounds.ALL.within(n, false), 1, false)))),
        kind(
            "a tree's entries",
            loaded,
            entry(n -> tree(new TreeCommand.Delete(TREE, n, Optional.empty())))));
  }

  /** Commands that name many rows. Those that a script calls are not known until it runs. */
  static Stream<Named<Kind>> namingManyRows() {
    Step filter = call(0, "bf.insert b capacity 2000000 items", "#a #b #c #d #e #f #g #h");
    Step pending =
        (group, numbers) -> {
          IntStream.range(0, 4 * numbers.size())
              .forEach(i -> group.call("xadd", "x", numbers.get(i / 4) + "-*", "f", "v"));
          group.call("xgroup", "create", "x", "g", "0");
          group.call("xreadgroup", "group", "g", "c".repeat(500), "streams", "x", ">");
        };
    Step fields = call(0, "hset h", "f# @");
    Step members = call(0, "sadd s", "#@");
    Step scores = call(0, "zadd z", "# #@");
    return Stream.of(
        kind("BF.MADD", filter, call(0, "bf.madd b", "#")),
        kind("BF.INSERT in a script", filter, scripted("bf.insert b items", "#")),
        kind("BF.MEXISTS in a script", filter, scripted("bf.mexists b", "#a")),
        kind("XDEL", singly("xadd x # f @"), call(0, "xdel x", "#")),
        kind("XACK", pending, call(0, "xack x g", "#")),
        kind("XCLAIM", pending, call(0, "xclaim x g other 0", "#")),
        kind("MGET in MULTI", singly("set k# @@@"), queued("mget", "k#")),
        kind("HMGET in MULTI", fields, queued("hmget h", "f#")),
        kind("SMISMEMBER in MULTI", members, queued("smismember s", "#@")),
        kind("ZMSCORE in MULTI", scores, queued("zmscore z", "#@")),
        kind("BF.MEXISTS in MULTI", filter, queued("bf.mexists b", "#a")),
        kind(
            "HMGET in a script, in a database",
            call(3, "hset h", "f# @"),
            call(3, CALL + "hmget h", "f#")),
        kind("MGET in a script", singly("set k# @@@"), scripted("mget", "k#")),
        kind("EXISTS in a script", singly("set k#@ v"), scripted("exists", "k#@")),
        kind("MSET in a script", STRINGS, scripted("mset", "k# new")),
        kind("HEXPIRE in a script", fields, scripted("hexpire h 100 fields " + NAMED, "f#")),
        kind("HSET in a script", fields, scripted("hset h", "f# new")),
        kind("SADD in a script", members, scripted("sadd s", "#@")),
        kind("GEOPOS in a script", scores, scripted("geopos z", "#@")),
        kind("ZADD in a script", scores, scripted("zadd z", "# #@")));
  }

  @ParameterizedTest
  @MethodSource({"kinds", "namingManyRows"})
  void applyLeavesTheReadsToThePool(Kind kind) {
    replay(kind, () -> {});

    assertThat(readsAhead.get()).isGreaterThan(NAMED / 2);
    assertThat(disk.usage(DiskReads.Lane.AHEAD).total()).isGreaterThan(NAMED / 2);
    assertThat(readsOfApply.get()).isLessThan(NAMED / 4);
  }

  @Test
  void anMsetHasEightReadsInFlight() {
    AtomicInteger held = new AtomicInteger();
    CompletableFuture<Void> eight = new CompletableFuture<>();

    replay(
        new Kind(STRINGS, MSET),
        () -> {
          if (held.incrementAndGet() == 8) {
            eight.complete(null);
          }
          eight.orTimeout(1, TimeUnit.MINUTES).join();
        });

    assertThat(eight).isCompleted();
  }

  @Test
  void aReadThatFailsAheadChangesNothing() {
    replay(
        new Kind(STRINGS, MSET),
        () -> {
          if (DiskReads.isPoolThread()) {
            throw new StorageException("injected");
          }
        });

    assertThat(readsAhead.get()).isPositive();
  }

  /** Asserts that results, rows and counters are those of an apply that does not read ahead. */
  private void replay(Kind kind, Runnable onRead) {
    ExpiryCounts expired = new ExpiryCounts();
    List<Machine> machines =
        new ArrayList<>(
            List.of(new TreeMachine(), new RestoreMachine(List.of(new RecordArchive()))));
    InMemoryRedis model = new InMemoryRedis(FeatureLevel.NEWEST, machines.toArray(Machine[]::new));
    machines.addAll(List.of(new KvMachine(expired), new RedisMachine()));
    kind.fill().accept(model, numbers(NAMED * APART, 1));
    Tablet inMemory = new InMemoryTablet("data-0");
    copy(model.tablet(), inMemory);
    List<Bytes> log = new ArrayList<>();
    model.onEntry(log::add);
    kind.entry().accept(model, numbers(NAMED, APART));
    assertThat(log).hasSize(1);

    try (TabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet tablet = store.open("data-0")) {
      copy(inMemory, tablet);
    }
    try (TabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT, disk);
        Tablet tablet = store.open("data-0")) {
      EntryApplier applier = new EntryApplier(machines);
      applier.load(tablet);
      long index = applier.position().index() + 1;
      StorageBatch batch = tablet.newBatch();
      Runnable stop =
          disk.listen((reads, nanos) -> {
            disk.assumeSlow();
            (DiskReads.isPoolThread() ? readsAhead : readsOfApply).addAndGet(reads);
            onRead.run();
          });
      AppliedEntry applied = applier.apply(batch, index, 1, log.get(0));
      stop.run();
      tablet.commit(batch);

      assertThat(StateHash.of(tablet)).isEqualTo(StateHash.of(model.tablet()));
      assertThat(expired.allKeys()).isEqualTo(model.expiredKeys());
      applier.load(inMemory);
      assertThat(applied).isEqualTo(applier.apply(inMemory.newBatch(), index, 1, log.get(0)));
    }
  }

  private static void copy(Tablet from, Tablet to) {
    StorageBatch batch = to.newBatch();
    try (StorageCursor rows = from.scan(KeyRange.ALL)) {
      while (rows.next()) {
        batch.put(rows.key(), rows.value());
      }
    }
    to.commit(batch);
  }

  private static Named<Kind> kind(String name, Step fill, Step entry) {
    return Named.of(name, new Kind(fill, entry));
  }

  private static List<String> numbers(int count, int apart) {
    return IntStream.range(0, count).mapToObj(i -> Integer.toString(1000 + i * apart)).toList();
  }

  /** In a template, {@code #} stands for the number and {@code @} for the padding. */
  private static List<Bytes> words(String template, String number) {
    return Stream.of(template.replace("#", number).replace("@", PADDING).split(" ", 0))
        .map(Bytes::utf8)
        .toList();
  }

  private static List<Bytes> words(String start, String part, List<String> numbers) {
    List<Bytes> call = new ArrayList<>(words(start, ""));
    numbers.forEach(n -> call.addAll(words(part, n)));
    return call;
  }

  private static Step call(int database, String start, String part) {
    return (group, numbers) ->
        assertThat(group.callIn(database, words(start, part, numbers)))
            .isNotInstanceOf(RedisReply.Error.class);
  }

  private static Step scripted(String start, String part) {
    return call(0, CALL + start, part);
  }

  private static Step singly(String call) {
    return (group, numbers) -> numbers.forEach(n -> group.call(words(call, n)));
  }

  private static Step multi(String call) {
    return (group, numbers) -> execute(group, numbers.stream().map(n -> words(call, n)));
  }

  private static Step queued(String start, String part) {
    return (group, numbers) -> execute(group, Stream.of(words(start, part, numbers)));
  }

  /** Runs {@code calls} in a transaction that writes. */
  private static void execute(InMemoryRedis group, Stream<List<Bytes>> calls) {
    List<RedisCommand> steps =
        Stream.concat(calls, Stream.of(words("incr done", "")))
            .map(call -> CommandTable.parse(call).orElseThrow())
            .toList();
    group.execute(new RedisTransaction(Map.of(), steps), TestOptions.INLINE).join();
  }

  private static Step entry(Function<Bytes, Command> command) {
    return (group, numbers) -> group.applyAll(commands(numbers, command));
  }

  private static List<Command> commands(List<String> numbers, Function<Bytes, Command> command) {
    return numbers.stream().map(Bytes::utf8).map(command).toList();
  }

  private static Step later(Command purge) {
    return (group, numbers) -> {
      group.pass(5000);
      group.apply(purge);
    };
  }

  private static void overwrite(InMemoryRedis group, List<String> numbers) {
    List<Bytes> items =
        numbers.stream()
            .map(n -> new RecordItem(RecordId.key(Bytes.utf8(n)), 5, 1, 0, VALUE).encode())
            .toList();
    RestoreCommand put =
        new RestoreCommand.Put(
            Bytes.wrap(new byte[16]), RestoreRule.OVERWRITE, Family.KV.id(), items);
    group.apply(Command.of(Family.RESTORE.id(), put.encode()));
  }

  private static Command kv(KvCommand command) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(command));
  }

  private static Command tree(TreeCommand command) {
    return Command.of(Family.TREE.id(), TreeCommandCodec.encode(command));
  }
}
