package io.raftwood.it.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.LocalReplica;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.TabletStore;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import io.raftwood.tree.TreeCommandCodec;
import io.raftwood.tree.TreeMachine;
import io.raftwood.tree.TreeQueryCodec;
import io.raftwood.tree.model.Fanout;
import io.raftwood.tree.model.TreeCommand;
import io.raftwood.tree.model.TreeId;
import io.raftwood.tree.model.TreeQuery;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the listings ask of a tablet on RocksDB, above its caches. */
class ListingBudgetsTest {
  private static final int RECORDS = 2000;
  private static final Bytes VALUE = Bytes.utf8("v");
  private static final Bytes SMALL = Bytes.utf8("small");
  private static final Bytes LARGE = Bytes.utf8("large");
  private static final TreeId TREE = TreeId.of("t");

  /** Cursors, seeks and lookups, then the request. A count that rises needs a reason. */
  private static final String BUDGETS =
      """
      1   0   2  hkeys of a small hash
      3  30 101  hkeys, first page
      9  59 101  hkeys, last page
      4   0 100  keys
      4   0  10  keys at an offset
      3  30 101  scan of a table
      1  60 100  scan of a prefix
      2   0   0  scan of names
      0   0   1  stat
      0   0   1  stat of a table
      1   0   0  stat_all
      2   0   1  dt seek
      1   0   1  dt range
      0   0   1  dt getroot
      6   0   6  RANDOMKEY
      """;

  private final List<String> calls = new ArrayList<>();

  @Test
  void listingsKeepTheirBudgetsAndTakeNoSnapshot(@TempDir Path directory) {
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        LocalReplica replica =
            new LocalReplica(
                observed(TabletStore.class, store),
                FeatureLevel.NEWEST,
                List.of(new KvMachine(), new TreeMachine(), new RedisMachine()))) {
      for (int from = 0; from < RECORDS; from += 100) {
        List<Command> entry = new ArrayList<>();
        for (int i = from; i < from + 100; i++) {
          entry.addAll(writes(i));
        }
        replica.apply(1000, entry);
      }
      StringBuilder counts = new StringBuilder();
      queries()
          .forEach((request, query) -> {
            calls.clear();
            replica.ask(query);
            assertThat(calls).as(request).doesNotContain("moment", "snapshot");
            long cursors = count("scan", "scanBackward", "first");
            counts.append(
                "%d %3d %3d  %s\n".formatted(cursors, count("skipTo"), count("get"), request));
          });
      assertThat(counts).hasToString(BUDGETS);
    }
  }

  private static Map<String, Query> queries() {
    Map<String, Query> all = new LinkedHashMap<>();
    all.put("hkeys of a small hash", hkeys(SMALL, 0));
    all.put("hkeys, first page", hkeys(LARGE, 0));
    all.put("hkeys, last page", hkeys(LARGE, RECORDS - 100));
    all.put("keys", kv(new KvQuery.ListRecords(SlotRange.ALL, 0, 100, true)));
    all.put("keys at an offset", kv(new KvQuery.ListRecords(SlotRange.ALL, 50, 10, true)));
    all.put("scan of a table", scan(LARGE, ""));
    all.put("scan of a prefix", scan(Bytes.EMPTY, "m1"));
    all.put(
        "scan of names",
        kv(
            new KvQuery.Scan(
                Bytes.EMPTY, Bytes.EMPTY, Optional.empty(), 100, false, Optional.empty(), true)));
    all.put("stat", kv(new KvQuery.CountAll()));
    all.put("stat of a table", kv(new KvQuery.CountTable(LARGE)));
    all.put("stat_all", kv(new KvQuery.CountTables(Bytes.EMPTY, 100)));
    all.put("dt seek", tree(new TreeQuery.Seek(TREE, name(50))));
    all.put("dt range", tree(new TreeQuery.Range(TREE, name(1), Bytes.EMPTY, 10, false)));
    all.put("dt getroot", tree(new TreeQuery.GetRoot(TREE)));
    Bytes randomKey = RedisReadCodec.encode(new ObjectRead.PickName(1));
    all.put("RANDOMKEY", new Query(Family.REDIS.id(), randomKey));
    return all;
  }

  private static List<Command> writes(int i) {
    Command key = put(RecordId.key(name(i)));
    Command field = put(RecordId.field(LARGE, name(i)));
    TreeCommand insert = new TreeCommand.Insert(TREE, name(i), VALUE, Optional.of(Fanout.DEFAULT));
    return i >= 100
        ? List.of(key, field)
        : List.of(
            key,
            field,
            put(RecordId.field(SMALL, name(i))),
            Command.of(Family.TREE.id(), TreeCommandCodec.encode(insert)));
  }

  private static Bytes name(int i) {
    return Bytes.utf8("m" + i);
  }

  private static Command put(RecordId id) {
    return Command.of(Family.KV.id(), KvCommandCodec.encode(new KvCommand.Put(id, VALUE, 0, 0)));
  }

  private static Query hkeys(Bytes table, int offset) {
    return kv(
        new KvQuery.ListTable(RecordKind.HASH_FIELD, table, SlotRange.ALL, offset, 100, true));
  }

  private static Query scan(Bytes table, String prefix) {
    return kv(new KvQuery.Scan(table, Bytes.utf8(prefix), Optional.empty(), 100, true));
  }

  private static Query kv(KvQuery query) {
    return new Query(Family.KV.id(), KvQueryCodec.encode(query));
  }

  private static Query tree(TreeQuery query) {
    return new Query(Family.TREE.id(), TreeQueryCodec.encode(query));
  }

  private long count(String... methods) {
    return Stream.of(methods).mapToLong(method -> Collections.frequency(calls, method)).sum();
  }

  /** Notes the calls of {@code target}, and of the tablets, snapshots and cursors that it opens. */
  private <T> T observed(Class<T> type, Object target) {
    InvocationHandler noting =
        (_, method, arguments) -> {
          calls.add(method.getName());
          Object result = method.invoke(target, arguments);
          boolean reads = result instanceof StorageView || result instanceof StorageCursor;
          return reads && !method.getName().equals("newBatch")
              ? observed(method.getReturnType(), result)
              : result;
        };
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, noting));
  }
}
