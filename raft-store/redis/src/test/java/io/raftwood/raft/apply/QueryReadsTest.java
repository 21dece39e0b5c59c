package io.raftwood.raft.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.cache.CacheCommand;
import io.raftwood.cache.CacheCommandCodec;
import io.raftwood.cache.CacheId;
import io.raftwood.cache.CacheQuery;
import io.raftwood.cache.CacheQueryCodec;
import io.raftwood.cache.CacheResult;
import io.raftwood.cache.CacheResultCodec;
import io.raftwood.cache.machine.CacheActivity;
import io.raftwood.cache.machine.CacheMachine;
import io.raftwood.fixtures.LocalReplica;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvQueryCodec;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.KvMachine;
import io.raftwood.level.FeatureLevel;
import io.raftwood.memory.MemoryMeter;
import io.raftwood.memory.WorkingMemory;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.QueryResult;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.transaction.Transaction;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReadCodec;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Queries of every kind have rows and time from one position, and notice what has ended. */
class QueryReadsTest {
  private static final long LIFE_SECONDS = 100;
  private static final long LIFE_MILLIS = LIFE_SECONDS * 1000;
  private static final Bytes A = Bytes.utf8("p:a");
  private static final Bytes TABLE = Bytes.utf8("table");

  /** Each shows something that ends {@link #LIFE_SECONDS} after the last {@link #writeAll}. */
  private static final Map<String, Query> QUERIES = queries();

  private final CacheActivity activity = new CacheActivity();
  private RocksDbTabletStore store;
  private LocalReplica replica;
  private long clock = 1_700_000_000_000L;

  private static Map<String, Query> queries() {
    Map<String, Query> all = new TreeMap<>();
    NameRange names = NameRange.prefix(Bytes.utf8("p:"));
    Stream.of(
            new KvQuery.Get(RecordId.key(A)),
            new KvQuery.Exist(RecordId.field(TABLE, A)),
            new KvQuery.Observe(RecordId.key(A)),
            new KvQuery.Range(RecordKind.KEY, Bytes.EMPTY, names, false, 2, true),
            new KvQuery.Range(RecordKind.KEY, Bytes.EMPTY, names, true, 2, true),
            new KvQuery.CountRange(RecordKind.KEY, Bytes.EMPTY, names),
            new KvQuery.ListTable(RecordKind.HASH_FIELD, TABLE, SlotRange.ALL, 0, 9, true),
            new KvQuery.Scan(Bytes.EMPTY, Bytes.EMPTY, Optional.empty(), 9, true),
            new KvQuery.ListRecords(SlotRange.ALL, 0, 20, true),
            new KvQuery.Scan(TABLE, Bytes.EMPTY, Optional.empty(), 9, true),
            new KvQuery.Scan(Bytes.EMPTY, A, Optional.empty(), 1, false, Optional.empty(), true),
            new KvQuery.Scan(Bytes.EMPTY, A, Optional.empty(), 99, false, Optional.empty(), true))
        .forEach(q -> all.put(q.toString(), new Query(Family.KV.id(), KvQueryCodec.encode(q))));
    Stream.of(
            "get p:a",
            "pttl p:a",
            "mget p:a p:z",
            "exists p:z",
            "pttl h",
            "hmget h a z",
            "hgetall h")
        .forEach(call -> all.put(call, read(call)));
    Stream.of(new CacheQuery.Get(CacheId.key(A)), new CacheQuery.TimeLeft(A))
        .forEach(q -> all.put("cache " + q, cache(q)));
    List<Transaction.Step> steps =
        Stream.of(read("pttl p:a"), read("get p:z"))
            .map(query -> new Transaction.Step(false, query.family(), query.payload()))
            .toList();
    all.put(
        "transaction",
        new Query(
            Family.TRANSACTION.id(), TransactionCodec.encode(Transaction.large(List.of(), steps))));
    return all;
  }

  @BeforeEach
  void open(@TempDir Path directory) {
    store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
    replica =
        new LocalReplica(
            store,
            FeatureLevel.NEWEST,
            List.of(new KvMachine(), new RedisMachine(), new CacheMachine(activity)));
    replica.apply(clock, List.of(cache(new CacheCommand.SetBudget(1 << 20))));
    writeAll();
  }

  @AfterEach
  void close() {
    replica.close();
    store.close();
  }

  @Test
  void aCommitAfterAnyLookLeavesTheAnswerOfOnePosition() {
    QUERIES.forEach((name, query) -> {
      for (int look = 1; look <= 12; look++) {
        int overtaken = look;
        assertOfOnePosition(name, query, number -> number == overtaken);
      }
    });
  }

  @Test
  void aQueryThatCommitsKeepOvertakingComesToAnEnd() {
    QUERIES.forEach((name, query) -> assertOfOnePosition(name, query, number -> true));
  }

  @Test
  void anAttemptThatWasOvertakenKeepsNoWorkingMemory() {
    replica.apply(clock, List.of(write("set large " + "v".repeat(1 << 20))));
    KvQuery listing = new KvQuery.ListRecords(SlotRange.ALL, 0, 20, true);
    Query query = new Query(Family.KV.id(), KvQueryCodec.encode(listing));
    long undisturbed = memoryOf(query);
    assertThat(undisturbed).isGreaterThan(1 << 20);
    replica.afterEachLook(() -> {
      if (MemoryMeter.mark() > 1 << 20) {
        replica.afterEachLook(() -> {});
        // A meter of its own keeps the commit out of the query's.
        MemoryMeter.withoutGrant().run(() -> replica.apply(clock, List.of(write("del none"))));
      }
    });
    assertThat(memoryOf(query)).isEqualTo(undisturbed);
  }

  private long memoryOf(Query query) {
    return MemoryMeter.failing(WorkingMemory.UNBOUNDED.grant(WorkingMemory.Purpose.QUERY))
        .run(() -> {
          replica.ask(query);
          return MemoryMeter.mark();
        });
  }

  @Test
  void aGetOfWhatNeverEndsIsOneLookThoughACommitOvertakesIt() {
    replica.apply(clock, List.of(write("set plain 1")));
    AtomicInteger looks = new AtomicInteger();
    replica.afterEachLook(() -> {
      replica.afterEachLook(looks::incrementAndGet);
      writeAll();
    });
    QueryResult reply =
        replica.state().query(read("get plain"), ReadConsistency.LEASE, () -> QueryClock.UNKNOWN);
    assertThat(RedisReplyCodec.decode(reply.result()))
        .isEqualTo(new RedisReply.Bulk(Bytes.utf8("1")));
    assertThat(reply.consistency()).isEqualTo(ReadConsistency.LEASE);
    assertThat(looks).as("after the commit: for its position").hasValue(1);
  }

  @Test
  void anAnswerIsOutdatedOnceWhatItShowsHasEndedByTheLeadersClock() {
    QUERIES.forEach((name, query) -> {
      assertThat(at(clock + LIFE_MILLIS - 1, query).consistency())
          .as(name)
          .isEqualTo(ReadConsistency.LEASE);
      for (long leader : List.of(clock + LIFE_MILLIS, QueryClock.UNKNOWN)) {
        QueryResult outdated = at(leader, query);
        assertThat(outdated.consistency()).as(name).isEqualTo(ReadConsistency.LOCAL);
        assertThat(outdated.result()).as(name).isEqualTo(replica.ask(query));
      }
    });
  }

  @Test
  void theTimeThatIsLeftRunsWithTheLeadersClock() {
    assertThat(RedisReplyCodec.decode(at(clock + 40_000, read("pttl h")).result()))
        .isEqualTo(new RedisReply.Number(60_000));
    assertThat(
            CacheResultCodec.decode(at(clock + 40_000, cache(new CacheQuery.TimeLeft(A))).result()))
        .isEqualTo(new CacheResult.TimeLeft(60));
  }

  @Test
  void anOutdatedAnswerIsNoHitOfTheCache() {
    at(clock + LIFE_MILLIS, cache(new CacheQuery.Get(CacheId.key(A))));
    assertThat(activity.hits()).isZero();
  }

  private QueryResult at(long leaderMillis, Query query) {
    return replica.state().query(query, ReadConsistency.LEASE, () -> leaderMillis);
  }

  /** Commits after the looks whose numbers, from 1, are {@code overtaken}. */
  private void assertOfOnePosition(String name, Query query, IntPredicate overtaken) {
    List<Bytes> possible = new ArrayList<>(List.of(replica.ask(query)));
    AtomicInteger looks = new AtomicInteger();
    replica.afterEachLook(
        new Runnable() {
          @Override
          public void run() {
            if (overtaken.test(looks.incrementAndGet())) {
              replica.afterEachLook(() -> {});
              writeAll();
              possible.add(replica.ask(query));
              replica.afterEachLook(this);
            }
          }
        });
    Bytes reply = replica.ask(query);
    replica.afterEachLook(() -> {});
    assertThat(reply).as(name).isIn(possible);
  }

  /** Gives everything a new value and a new life, with expired keys between the live ones. */
  private void writeAll() {
    clock += 1000;
    List<Command> commands = new ArrayList<>();
    for (int i = 0; i < 8; i++) {
      commands.add(write("set p:m" + i + " v pxat " + (clock + 1)));
    }
    replica.apply(clock, commands);
    clock += 1000;
    Bytes value = Bytes.utf8(Long.toString(clock));
    KvCommand field = new KvCommand.Put(RecordId.field(TABLE, A), value, LIFE_SECONDS, 0);
    replica.apply(
        clock,
        List.of(
            write("set p:a " + clock + " ex " + LIFE_SECONDS),
            write("set p:z " + clock + " ex " + LIFE_SECONDS),
            write("hset h a " + clock + " z " + clock),
            write("expire h " + LIFE_SECONDS),
            Command.of(Family.KV.id(), KvCommandCodec.encode(field)),
            cache(new CacheCommand.Put(CacheId.key(A), value, LIFE_SECONDS))));
  }

  private static RedisCommand parse(String call) {
    return RedisSyntax.read(Stream.of(call.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
  }

  private static Command write(String call) {
    return Command.of(Family.REDIS.id(), RedisWriteCodec.encode((RedisWrite) parse(call)));
  }

  private static Query read(String call) {
    return new Query(Family.REDIS.id(), RedisReadCodec.encode((RedisRead) parse(call)));
  }

  private static Command cache(CacheCommand command) {
    return Command.of(Family.CACHE.id(), CacheCommandCodec.encode(command));
  }

  private static Query cache(CacheQuery query) {
    return new Query(Family.CACHE.id(), CacheQueryCodec.encode(query));
  }
}
