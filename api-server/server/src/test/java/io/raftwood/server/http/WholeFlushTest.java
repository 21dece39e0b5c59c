package io.raftwood.server.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheStore;
import io.raftwood.cache.ReplicatedCacheStore;
import io.raftwood.change.ChangeSink;
import io.raftwood.change.ChangeTarget;
import io.raftwood.change.Event;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.RecordedRemovals;
import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.kv.KvStats;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.machine.DatabaseMachine;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.kv.row.TreeTotals;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.machine.FlushMachine;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.server.http.RawClient.Response;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.Models;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageView;
import io.raftwood.tree.ReplicatedTreeStore;
import io.raftwood.tree.TreeMachine;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code POST /db/N/flush} removes, and what Redis' flushes leave, in one real group. */
class WholeFlushTest {
  private static final List<String> RECORDS =
      List.of(
          "put?key=k&val=v&ttl=99",
          "hset?tb=h&key=f&val=v&ttl=50",
          "sadd?tb=s&key=m",
          "zadd?tb=z&key=m&score=1");
  private static final List<Keyspace> OF_TABLES_AND_TREES =
      List.of(
          Keyspace.HASH,
          Keyspace.SET,
          Keyspace.SORTED_SET,
          Keyspace.TREE,
          Keyspace.HASH_BY_NAME,
          Keyspace.SET_BY_NAME);

  private final InMemoryRedis group =
      new InMemoryRedis(
          FeatureLevel.NEWEST,
          new DatabaseMachine(new KvMachine()),
          new TreeMachine(),
          new DatabaseMachine(new TreeMachine()),
          new SweepMachine(List.of(RedisMachine.TRIM, TreeMachine.TRIM)));
  private final AtomicBoolean allowed = new AtomicBoolean(true);
  private TestServer server;
  private RawClient client;

  @BeforeEach
  void start() throws IOException {
    server = new TestServer(TestServer.settings(), this::overGroup);
    client = server.connect();
  }

  private Stores overGroup(Stores usual) {
    return new Stores(
        database ->
            new DatabaseStores(
                new ReplicatedKvStore(DatabaseGroupClient.of(database, group)),
                usual.databases().apply(database).compare(),
                group,
                new ReplicatedTreeStore(database, group)),
        usual.cache(),
        usual.backups(),
        usual.bundles(),
        usual.transactions(),
        usual.changes(),
        usual.events(),
        new ReplicatedRedisStore(group, group, _ -> allowed.get()));
  }

  @AfterEach
  void stop() throws IOException {
    client.close();
    server.close();
  }

  private Response post(String target, String body) throws IOException {
    String type = "Content-Type: application/x-www-form-urlencoded";
    String head = RawClient.head("POST", target, type, "Content-Length: " + body.length());
    return client.send(head).send(body).read().orElseThrow();
  }

  private void write(int database, String call, String body) throws IOException {
    Response response = post("/db/" + database + "/" + call, body);
    assertThat(response.headers()).as(call).doesNotContainKey("error");
  }

  private RedisReply redis(int database, String call) {
    return group.callIn(database, words(call));
  }

  private static List<Bytes> words(String call) {
    return Stream.of(call.split(" ", 0)).map(Bytes::utf8).toList();
  }

  /** Something of each type, and a dropped tree that awaits its purge. */
  private void fill(int database) throws IOException {
    for (String call : RECORDS) {
      write(database, call, call.contains("add") ? "m" : "");
    }
    for (String tree : List.of("t", "dropped")) {
      write(database, "dt/create", "tree_id=" + tree);
      write(database, "dt/insert", "key=k&value=v&tree_id=" + tree);
    }
    write(database, "dt/drop", "tree_id=dropped");
    write(database, "cache/put?key=c&val=v", "");
    redis(database, "rpush l e");
    redis(database, "expire l 99");
  }

  /** Keys whose names are too long to report at once. */
  private void enlarge(int database) {
    for (int i = 0; i < 220; i++) {
      redis(database, "set " + "n".repeat(60_000) + i + " v ex 99");
    }
  }

  private StorageView view(int database) {
    return Databases.in(database, group.tablet());
  }

  private int rows(int database, Keyspace space) {
    return Models.drain(view(database).scan(space.range())).size();
  }

  private List<Integer> rowsOfTablesAndTrees() {
    return OF_TABLES_AND_TREES.stream().map(space -> rows(3, space)).toList();
  }

  private boolean isCached(int database) throws IOException {
    return client.ask("GET", "/db/" + database + "/cache/exist?key=c").status() == 200;
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void oneEntryEmptiesItsDatabaseAlone(boolean large) throws IOException {
    fill(0);
    fill(3);
    fill(4);
    if (large) {
      enlarge(3);
      write(3, "hset?tb=h&key=long", "v".repeat(8 << 20));
    }
    List<String> others = Models.entries(view(4));
    List<Bytes> entries = new CopyOnWriteArrayList<>();
    List<Event> events = new CopyOnWriteArrayList<>();
    group.onEntry(entries::add);
    group.onEvents(events::addAll);

    assertThat(post("/db/3/flush", "").status()).isEqualTo(200);

    assertThat(entries).hasSize(1);
    assertThat(events).as("as for FLUSHDB").hasSize(large ? 1 : 2);
    assertThat(Models.entries(view(3))).as("totals, object counter, last flush").hasSize(3);
    assertThat(Databases.size(3, group.tablet())).isZero();
    assertThat(Catalogue.tableRecords(view(3))).isEqualTo(KvStats.ZERO);
    assertThat(Catalogue.trees(view(3))).isEqualTo(TreeTotals.NONE);
    assertThat(Models.entries(view(4))).isEqualTo(others);
    assertThat(Catalogue.tableRecords(view(0)).count()).isOne();
    assertThat(List.of(isCached(0), isCached(3), isCached(4))).containsExactly(true, false, true);
    write(3, "sadd?tb=h", "a table may now be of another kind");
  }

  @Test
  void watchersOfEveryKindLearnOfItAndItNeedsNoSpaceButItsLevel() {
    Bytes flush = FlushCommand.LAYOUT.encode(FlushCommand.ofWhole(3));
    List<String> removed = new ArrayList<>();
    ChangeSink sink =
        RecordedRemovals.into((database, what, _) -> {
          assertThat(what).isEqualTo(ChangeTarget.whole(what.kind(), Bytes.EMPTY));
          removed.add(database + " " + what.kind());
        });
    FlushMachine machine = new FlushMachine();
    machine.apply(new ApplyContext(new OverlayBatch(group.tablet()), 9, 0, 10, sink), flush);
    assertThat(removed)
        .containsExactly("3 KEY", "3 HASH_FIELD", "3 SET_MEMBER", "3 SORTED_SET_MEMBER", "3 TREE");
    assertThat(flush).isEqualTo(Bytes.fromHex("01000802a08d06"));
    assertThat(machine.adds(flush)).isFalse();
    assertThat(List.of(machine.commandLevel(flush), machine.queryLevel(flush))).containsOnly(10);
  }

  static IntStream steps() {
    return IntStream.range(0, 25).map(step -> 3 * step);
  }

  @ParameterizedTest
  @MethodSource("steps")
  void theCountsOfASplitStayRightWheneverItComes(int after) throws IOException {
    fill(3);
    group.apply(
        new KernelCommand.PrepareSplit(SlotRange.ALL, SlotRule.WHOLE_NAME, 0, 112).toCommand());
    for (int step = 0; step < 120; step++) {
      if (step == after) {
        write(3, "flush", "");
        write(3, "hset?tb=h&key=a&val=v", "");
        write(3, "dt/create", "tree_id=b");
        write(3, "dt/insert", "tree_id=b&key=k&value=v");
      }
      boolean counted =
          group.applier().ownership().isPreparing() && group.applier().isSettled(group.tablet());
      List<PeerId> founders = List.of(new PeerId("n1", 1, 0));
      group.apply(
          counted
              ? new KernelCommand.Split("data-1", 112, SlotRule.WHOLE_NAME, 1, founders).toCommand()
              : SweepMachine.command(1));
    }
    Ownership ownership = group.applier().ownership();
    assertThat(ownership.hasSplit() && group.applier().isSettled(group.tablet())).isTrue();
    assertThat(Databases.size(3, group.tablet())).isZero();
    assertThat(Catalogue.tableRecords(view(3))).isEqualTo(KvStats.ofRecord(2));
    assertThat(Catalogue.trees(view(3))).isEqualTo(new TreeTotals(1, 1, 3));
    assertThat(rows(3, Keyspace.CATALOGUE)).as("totals, table, its slot, tree").isEqualTo(4);
    assertThat(rows(3, Keyspace.EXPIRY)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "flushdb, false",
    "flushdb, true",
    "flushall, false",
    "flushall, true",
    "multi, false",
    "eval return(redis.call('flushdb')) 0, false",
    "eval return(redis.call('flushall')) 0, false"
  })
  void redisLeavesTablesTreesAndTheCacheAndTablesStillExpire(String flush, boolean large)
      throws IOException {
    fill(3);
    if (large) {
      enlarge(3);
    }
    List<Integer> before = rowsOfTablesAndTrees();
    List<Bytes> entries = new CopyOnWriteArrayList<>();
    group.onEntry(entries::add);

    if (flush.equals("multi")) {
      RedisCommand call = CommandTable.listingWithin(words("flushdb"), 3);
      group.execute(new RedisTransaction(Map.of(), List.of(call)), TestServer.direct()).join();
    } else {
      assertThat(redis(3, flush)).isEqualTo(RedisReply.OK);
    }

    assertThat(entries.size() > 1).as("pages").isEqualTo(large);
    assertThat(Databases.size(3, group.tablet())).isZero();
    assertThat(rowsOfTablesAndTrees()).isEqualTo(before);
    assertThat(Catalogue.tableRecords(view(3)).count()).isEqualTo(3);
    assertThat(Catalogue.trees(view(3)).entries()).isOne();
    assertThat(isCached(3)).isTrue();
    assertThat(rows(3, Keyspace.EXPIRY)).isOne();
    group.pass(100_000);
    group.apply(new ExpiryPurger().next(group.tablet(), group.clockMillis()).orElseThrow());
    assertThat(rows(3, Keyspace.HASH_BY_NAME)).isZero();
  }

  @Test
  void whatIsRefusedRemovesNothing() throws IOException {
    fill(3);
    for (String target : List.of("/flush", "/db/0/flush", "/flush?db=3", "/db/3/flush?db=4")) {
      assertThat(post(target, "").header("Error")).as(target).startsWith("wrong-database:");
    }
    assertThat(post("/db/3/flush?tb=h", "").header("Error")).isEqualTo("malformed-parameter:tb");
    assertThat(client.ask("GET", "/db/3/flush").status()).isEqualTo(405);
    assertThat(post("/db/3/batch", "{\"call\":\"flush\"}").status()).isEqualTo(400);
    allowed.set(false);
    Response refused = post("/db/3/flush", "");
    assertThat(refused.status()).isEqualTo(409);
    assertThat(refused.header("Error")).contains("redis.allow-flush");

    assertThat(Databases.size(3, group.tablet())).isEqualTo(2);
    assertThat(Catalogue.tableRecords(view(3)).count()).isEqualTo(3);
    assertThat(isCached(3)).isTrue();
  }

  @Test
  void aCacheOfSeveralPagesGoesWhole() throws IOException {
    CacheStore cache = new ReplicatedCacheStore(server.cache).in(3);
    for (int i = 0; i < 2001; i++) {
      Bytes name = Bytes.utf8("b" + i);
      cache.execute(new CacheCommand.Put(CacheId.key(name), name, 0), TestServer.direct()).join();
    }
    fill(3);
    write(3, "flush", "");
    assertThat(
            cache
                .query(new CacheQuery.Get(CacheId.key(Bytes.utf8("b0"))), TestServer.direct())
                .join()
                .value())
        .isEqualTo(new CacheResult.Absent());
    assertThat(isCached(3)).isFalse();
  }

  @Test
  void aCacheThatIsDownMakesItPartialUnlessItIsOff() throws IOException {
    fill(3);
    server.cache.failWith(new GroupUnavailableException("no leader"));
    Response partial = post("/db/3/flush", "");
    assertThat(partial.status()).isEqualTo(503);
    assertThat(partial.header("Error")).startsWith("partial:").contains("repeat", "no leader");
    assertThat(rowsOfTablesAndTrees()).containsOnly(0);
    server.cache.off = true;
    assertThat(post("/db/3/flush", "").status()).isEqualTo(200);
  }
}
