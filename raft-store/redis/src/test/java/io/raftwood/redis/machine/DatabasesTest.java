package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordItem;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.object.StoredKey;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Family;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.DatabaseCodec;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Databases 1 to 15 are like database 0, apart from it, and lost by nothing. */
class DatabasesTest {

  private static final long SEED = Long.getLong("raftwood.redis.seed", 20261227);
  private static final GoldenFile GOLDEN = GoldenFile.read("databases-1.hex");
  private static final RecordArchive ARCHIVE = new RecordArchive();
  private static final List<Integer> SOME = List.of(0, 1, 7, 15);

  private final InMemoryRedis redis = new InMemoryRedis();
  private final RedisMachine machine = new RedisMachine();

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private RedisReply call(int database, String call) {
    return redis.callIn(database, arguments(call));
  }

  private static RedisCommand parse(int database, String call) {
    return CommandTable.parse(call.split(" ")[0], arguments(call), database).orElseThrow();
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  private static Map<Bytes, Bytes> rows(StorageView view) {
    Map<Bytes, Bytes> rows = new TreeMap<>();
    try (StorageCursor cursor = view.scan(new KeyRange(Bytes.of(1), Optional.empty()))) {
      while (cursor.next()) {
        rows.put(cursor.key(), cursor.value());
      }
    }
    return rows;
  }

  @Test
  void theFormatsAreFixed() {
    Bytes persist = RedisWriteCodec.encode(new RedisWrite.Persist(Bytes.utf8("k")));
    Bytes get = RedisReadCodec.encode(new RedisRead.Get(Bytes.utf8("k")));
    assertThat(DatabaseCodec.wrap(3, Family.REDIS.id(), persist)).isEqualTo(GOLDEN.get("command"));
    assertThat(DatabaseCodec.wrap(3, Family.REDIS.id(), get)).isEqualTo(GOLDEN.get("query"));
    assertThat(DatabaseCodec.SIZES).isEqualTo(GOLDEN.get("sizes"));

    call(0, "del k");
    call(3, "set k v");
    assertThat(rows(redis.tablet()))
        .containsOnlyKeys(GOLDEN.get("slot-key"), GOLDEN.get("totals-key"), GOLDEN.get("name-key"))
        .containsEntry(GOLDEN.get("slot-key"), GOLDEN.get("slot-value"))
        .containsEntry(GOLDEN.get("name-key"), GOLDEN.get("name-value"));
    assertThat(items(redis, true, 1000)).containsExactly(GOLDEN.get("item"));
  }

  @Test
  void onlyRemovalsPassFullDisks() {
    for (String call : List.of("del k", "set k v")) {
      Bytes plain = RedisWriteCodec.encode((RedisWrite) parse(0, call));
      assertThat(machine.adds(DatabaseCodec.wrap(3, Family.REDIS.id(), plain)))
          .isEqualTo(call.startsWith("set"));
    }
  }

  @Test
  void aCopyWithinDatabaseZeroIsTheRecordOfEarlierLevels() {
    RedisWrite copy = new RedisWrite.Copy(Bytes.utf8("a"), Bytes.utf8("b"), false);
    assertThat(parse(0, "copy a b db 0")).isEqualTo(copy);
    assertThat(parse(2, "copy a b db 2")).isEqualTo(new InDatabase(2, copy));
    assertThat(parse(2, "copy a b db 0")).isInstanceOf(GenericCommand.class);
  }

  @Test
  void malformedPayloadsAndItemsAreRefused() {
    QueryContext context = new QueryContext(redis.tablet(), 0, 6);
    for (String query :
        List.of(
            "0181",
            "01810306",
            "018100060101016b",
            "018110060101016b",
            "018103040101016b",
            "01810306018103060101016b")) {
      assertThatThrownBy(() -> machine.query(context, Bytes.fromHex(query)))
          .as(query)
          .isInstanceOf(MalformedBytesException.class);
    }
    Bytes key = GOLDEN.get("item").slice(3);
    Bytes field =
        new RecordItem(RecordId.field(Bytes.utf8("t"), Bytes.utf8("f")), 1, 0, 0, Bytes.of(1))
            .encode();
    assertThat(ARCHIVE.level(Bytes.of(1, 5, 3).concat(field))).isEqualTo(10);
    for (Bytes item :
        List.of(
            Bytes.of(1, 5, 0).concat(key),
            Bytes.of(1, 5, 16).concat(key),
            Bytes.of(1, 5, 3),
            Bytes.of(1, 5, 3).concat(GOLDEN.get("item")))) {
      assertThatThrownBy(() -> ARCHIVE.slotOf(item, SlotRule.WHOLE_NAME))
          .isInstanceOf(MalformedBytesException.class);
    }
  }

  @Test
  void anyCallHasTheReplyAndTheRowsThatItHasInDatabaseZero() {
    SplittableRandom random = new SplittableRandom(SEED);
    ExtremeArguments extreme = new ExtremeArguments(random);
    List<Supplier<List<Bytes>>> kinds =
        List.of(
            new RandomCalls(random, RandomCalls.OF_KEYS)::next,
            new RandomCalls(random, RandomCalls.OF_OBJECTS)::next,
            new SortedSetCalls(random)::next);
    InMemoryRedis plain = new InMemoryRedis();
    for (int i = 0; i < 4000; i++) {
      List<Bytes> arguments = extreme.any(kinds.get(random.nextInt(kinds.size())).get());
      // Parsed once, since some commands draw a seed.
      for (RedisCommand command : accepted(arguments)) {
        boolean together = random.nextInt(5) == 0 && !(command instanceof RedisListing);
        assertThat(execute(redis, InDatabase.of(15, command), together))
            .as("seed %d, call %d", SEED, i)
            .isEqualTo(execute(plain, command, together));
      }
    }
    assertThat(rows(Databases.in(15, redis.tablet()))).isNotEmpty().isEqualTo(rows(plain.tablet()));
    assertThat(rows(redis.tablet()).keySet()).allMatch(key -> key.startsWith(Databases.prefix(15)));
    assertThat(redis.tablet().openReaders()).isZero();
  }

  @Test
  void aGenericCallHasTheReplyAndTheRowsThatItHasInDatabaseZero() {
    InMemoryRedis plain = new InMemoryRedis();
    List<String> templates = new ArrayList<>(GenericCalls.ALL);
    templates.addAll(List.of(StreamCalls.OF_STREAMS, StreamCalls.OF_GROUPS));
    for (String template : templates) {
      GenericCalls calls = new GenericCalls(new SplittableRandom(SEED), template);
      for (int i = 0; i < 300; i++) {
        List<Bytes> arguments = calls.next();
        assertThat(redis.callIn(15, arguments))
            .as("seed %d, call %d", SEED, i)
            .isEqualTo(plain.call(arguments));
      }
    }
    assertThat(rows(Databases.in(15, redis.tablet()))).isNotEmpty().isEqualTo(rows(plain.tablet()));
  }

  /** None if the syntax refuses it, or it may name another database. */
  private static List<RedisCommand> accepted(List<Bytes> arguments) {
    try {
      return CommandTable.parse(arguments)
          .filter(command -> !(command instanceof GenericCommand))
          .stream()
          .toList();
    } catch (RedisSyntaxException e) {
      return List.of();
    }
  }

  private static RedisReply execute(InMemoryRedis store, RedisCommand command, boolean together) {
    RedisCommand sent = together ? new RedisTransaction(Map.of(), List.of(command)) : command;
    return store.execute(sent, TestOptions.INLINE).join().value();
  }

  @Test
  void extremeCallsBetweenDatabasesLeaveWhatABackupCarries() {
    SplittableRandom random = new SplittableRandom(SEED);
    ExtremeArguments extreme = new ExtremeArguments(random);
    DatabaseCalls calls = new DatabaseCalls(random);
    for (int i = 1; i <= 3000; i++) {
      List<Bytes> arguments = extreme.any(calls.next());
      if (!arguments.get(0).toUtf8().equals("select")) {
        assertThat(redis.callIn(SOME.get(random.nextInt(SOME.size())), arguments)).isNotNull();
      }
      if (i % 500 == 0) {
        assertRestorable();
      }
    }
  }

  @Test
  void aBackupHasEveryDatabaseWhereverItsPagesEnd() {
    for (int database : SOME) {
      // "a" and "b" have neighbouring slots, "Aa" and "BB" the same.
      call(database, "mset a 1 b 2 Aa " + database);
      call(database, "hset BB f 1 g 2");
      call(database, "zadd z 1 m");
      call(database, "expire z 100");
    }
    assertThat(assertRestorable()).hasSize(6 * SOME.size());
    assertThat(
            items(redis, false, 1).stream()
                .map(item -> ARCHIVE.slotOf(item, SlotRule.WHOLE_NAME))
                .toList())
        .isSorted();
  }

  private List<Bytes> assertRestorable() {
    List<Bytes> items = items(redis, false, 1 << 20);
    assertThat(items(redis, false, 1))
        .isEqualTo(items)
        .hasSize((int) ARCHIVE.count(redis.tablet()));
    assertThat(items(redis, true, 1)).containsExactlyInAnyOrderElementsOf(items);
    InMemoryRedis restored = new InMemoryRedis();
    StorageBatch batch = restored.tablet().newBatch();
    ApplyContext context = new ApplyContext(batch, 1, redis.clockMillis(), FeatureLevel.NEWEST);
    items.forEach(item -> ARCHIVE.put(context, RestoreRule.RESTORE, item));
    restored.tablet().commit(batch);
    assertThat(items(restored, false, 1000)).isEqualTo(items);
    assertThat(execute(restored, new RedisListing.Sizes(), false))
        .isEqualTo(execute(redis, new RedisListing.Sizes(), false));
    return items;
  }

  private static List<Bytes> items(InMemoryRedis store, boolean asStored, int pageBytes) {
    List<Bytes> items = new ArrayList<>();
    for (Optional<Bytes> after = Optional.of(Bytes.EMPTY); after.isPresent(); ) {
      ArchivePage page =
          asStored
              ? ARCHIVE.pageAsStored(store.tablet(), after.get(), pageBytes)
              : ARCHIVE.page(store.tablet(), after.get(), pageBytes);
      items.addAll(page.items());
      after = page.next();
    }
    return items;
  }

  @Test
  void everyDatabaseIsPurged() {
    for (int database : SOME) {
      call(database, "set s v px 10");
      call(database, "eval for\ti=1,200\tdo\tredis.call('sadd','large',i)end 0");
      assertThat(call(database, "pexpire large 10")).isEqualTo(number(1));
    }
    ExpiryPurger purger = new ExpiryPurger();
    assertThat(purger.next(redis.tablet(), redis.clockMillis())).isEmpty();
    redis.pass(10);
    for (int i = 0; i < 50 && purger.next(redis.tablet(), redis.clockMillis()).isPresent(); i++) {
      KvResult.Purged purged = (KvResult.Purged) redis.apply(new KvCommand.PurgeExpired(50));
      assertThat(purged.removed()).isLessThanOrEqualTo(50);
    }
    assertThat(purger.next(redis.tablet(), redis.clockMillis())).isEmpty();
    assertThat(redis.expiredKeys()).isEqualTo(2L * SOME.size());
    call(0, "script flush");
    // The totals and the number of the last object stay.
    assertThat(rows(redis.tablet())).hasSize(2 * SOME.size());
  }

  @Test
  void aBusyDatabaseDoesNotKeepOthersFromBeingPurged() {
    call(9, "set k v px 1");
    for (int i = 0; i < 20; i++) {
      for (int key = 0; key < 3; key++) {
        call(0, "set k" + i + "." + key + " v px 1");
        call(1, "set k" + i + "." + key + " v px 1");
      }
      redis.pass(1);
      redis.apply(new KvCommand.PurgeExpired(2));
    }
    assertThat(call(9, "dbsize")).isEqualTo(number(0));
  }

  @Test
  void httpSeesDatabaseZeroOnly() {
    call(1, "set k v");
    assertThat(redis.query(new KvQuery.Get(RecordId.key(Bytes.utf8("k")))))
        .isEqualTo(new KvResult.Absent());
    assertThat(((KvResult.Totals) redis.query(new KvQuery.CountAll())).keys().count()).isZero();
    PendingChanges reported = new PendingChanges();
    ApplyContext watched = new ApplyContext(redis.tablet().newBatch(), 1, 0, 6, reported);
    new StoredKey(Databases.in(1, watched), Bytes.utf8("k")).write(Bytes.EMPTY, 0);
    assertThat(reported.mark()).isZero();
  }

  @Test
  void scriptsAreSharedAndTheirChoiceEndsWithThem() {
    RedisReply sha =
        call(4, "script load return(redis.call('select',5)and(redis.call('incr','n')))");
    assertThat(call(9, "evalsha " + ((RedisReply.Bulk) sha).value().toUtf8() + " 0"))
        .isEqualTo(number(1));
    assertThat(call(5, "incr n")).isEqualTo(number(2));
    assertThat(call(9, "dbsize")).isEqualTo(number(0));
    assertThat(call(5, "randomkey")).isEqualTo(new RedisReply.Bulk(Bytes.utf8("n")));
    assertThat(call(9, "randomkey")).isEqualTo(RedisReply.NIL);
  }

  @Test
  void aFlushIsAllowedByDatabase() {
    redis.apply(new KvCommand.Put(RecordId.key(Bytes.utf8("k")), Bytes.utf8("v"), 0, 0));
    SOME.forEach(database -> call(database, "set k v"));
    RedisStore usual = new ReplicatedRedisStore(redis, redis, database -> database != 0);
    RedisStore strict = new ReplicatedRedisStore(redis, redis, database -> false);
    assertThat(
            List.of(
                flush(usual, 0, "flushdb"),
                flush(usual, 1, "flushall"),
                flush(strict, 1, "flushdb")))
        .allMatch(RedisReply.Error.class::isInstance);
    assertThat(flush(usual, 7, "flushdb")).isEqualTo(RedisReply.OK);
    assertThat(SOME.stream().map(database -> call(database, "dbsize")))
        .containsExactly(number(1), number(1), number(0), number(1));
    assertThat(call(7, "flushall")).isEqualTo(RedisReply.OK);
    assertThat(ARCHIVE.count(redis.tablet())).isZero();
  }

  private static RedisReply flush(RedisStore store, int database, String call) {
    return store.execute(parse(database, call), TestOptions.INLINE).join().value();
  }
}
