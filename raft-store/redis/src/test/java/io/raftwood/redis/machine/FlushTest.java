package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangePosition;
import io.raftwood.change.ChangeRing;
import io.raftwood.change.ChangeScan;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.redis.DatabaseSet;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.kv.row.Databases;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.PeerId;
import io.raftwood.raft.RetryKeys;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.FlushCommand;
import io.raftwood.redis.FlushCommand.Result;
import io.raftwood.redis.FlushCommand.Status;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.store.RedisStore;
import io.raftwood.redis.store.ReplicatedRedisStore;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.Models;
import io.raftwood.storage.OverlayBatch;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A flush as one command of a group. */
class FlushTest {
  private static final String CHECKPOINT = "raftwood-follow:id:0";
  private static final RecordId FIELD = RecordId.field(Bytes.utf8("table"), Bytes.utf8("f"));

  private final InMemoryRedis redis =
      new InMemoryRedis(FeatureLevel.NEWEST, new SweepMachine(List.of(RedisMachine.TRIM)));
  private final RedisStore byDefault =
      new ReplicatedRedisStore(redis, redis, database -> database != 0);
  private final List<KeyEvent> events = new ArrayList<>();

  private static List<Bytes> words(String call) {
    return Stream.of(call.split(" ", 0)).map(Bytes::utf8).toList();
  }

  private RedisReply call(int database, String call) {
    return redis.callIn(database, words(call));
  }

  private static RedisReply call(RedisStore store, String call) {
    RedisCommand command =
        call.equals("multi")
            ? new RedisTransaction(
                Map.of(), List.of(CommandTable.listingWithin(words("flushdb"), 0)))
            : CommandTable.parse(words(call)).orElseThrow();
    RedisReply reply = store.execute(command, TestOptions.INLINE).join().value();
    return reply instanceof RedisReply.Array array ? array.replies().get(0) : reply;
  }

  private long size(int database) {
    return Databases.size(database, redis.tablet());
  }

  private static Command flush(int database) {
    return Command.of(
        Family.FLUSH.id(),
        FlushCommand.LAYOUT.encode(new FlushCommand(DatabaseSet.of(database), false)));
  }

  /** Six keys; a {@code large} database has 220 more, whose names are too long to report. */
  private void fill(int database, boolean large) {
    Stream.of(
            "set s v ex 99",
            "hsetex h ex 99 fields 1 f v",
            "sadd e m",
            "zadd zz 1 m",
            "rpush l e",
            "xadd x 1-1 f v",
            "expire l 99")
        .forEach(
            write -> assertThat(call(database, write)).isNotInstanceOf(RedisReply.Error.class));
    for (int i = 0; large && i < 220; i++) {
      call(database, (i % 2 == 0 ? "set " : "sadd ") + "n".repeat(60_000) + i + " v");
    }
  }

  private void listen() {
    redis.onEvents(page -> page.forEach(event -> events.add((KeyEvent) event)));
  }

  private int rows(int database, Keyspace space) {
    return Models.drain(Databases.in(database, redis.tablet()).scan(space.range())).size();
  }

  @Test
  void theFormatsAreFixedAndFullDisksTakeIt() {
    assertThat(flush(3).payload()).isEqualTo(Bytes.fromHex("01000800a08d06"));
    assertThat(Result.LAYOUT.encode(new Result(Status.UNFINISHED, 7, 0)))
        .isEqualTo(Bytes.fromHex("01010700"));

    assertThat(new FlushMachine().adds(flush(3).payload())).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"0, false", "0, true", "3, false", "3, true"})
  void oneEntryRemovesAllRowsOfItsDatabase(int database, boolean large) {
    fill(database, large);
    fill(4, false);
    List<String> others = Models.entries(Databases.in(4, redis.tablet()));
    List<Bytes> entries = new ArrayList<>();
    redis.onEntry(entries::add);
    listen();

    assertThat(call(database, "flushdb")).isEqualTo(RedisReply.OK);

    assertThat(entries).hasSize(1);
    assertThat(size(database)).isZero();
    assertThat(List.of(Keyspace.KV, Keyspace.KV_BY_NAME, Keyspace.EXPIRY, Keyspace.ELEMENT))
        .allMatch(space -> rows(database, space) == 0);
    assertThat(rows(database, Keyspace.OBJECT)).as("the object counter").isOne();
    assertThat(Models.entries(Databases.in(4, redis.tablet()))).isEqualTo(others);
    assertThat(events)
        .hasSize(large ? 1 : 6)
        .allMatch(event -> event.isFlushMarker() == large && event.database() == database);
  }

  @Test
  void theCommandsOfItsEntryAreBeforeItOrAfterIt() {
    call(0, "eval for\ti=1,11000\tdo\tredis.call('sadd','e',i)end 0");
    Function<String, Command> write =
        call ->
            Command.of(
                Family.REDIS.id(),
                RedisWriteCodec.encode((RedisWrite) CommandTable.parse(words(call)).orElseThrow()));

    redis.applyAll(List.of(write.apply("sadd early m"), flush(0), write.apply("sadd e late")));

    assertThat(size(0)).isOne();
    assertThat(rows(0, Keyspace.ELEMENT)).isOne();
    assertThat(call(0, "sismember e late")).isEqualTo(new RedisReply.Number(1));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void onlyALargeOneDeletesRangesAndEachStampsItsKeys(boolean large) {
    fill(0, large);
    PendingChanges changes = new PendingChanges();
    assertThat(changes.stamps().of(Bytes.utf8("s"))).isZero();
    changes.begin(99, 0);
    OverlayBatch batch = new OverlayBatch(redis.tablet());

    new FlushMachine()
        .apply(new ApplyContext(batch, 99, 0, FeatureLevel.NEWEST, changes), flush(0).payload());

    assertThat(batch.deletedRanges()).hasSize(large ? 4 : 0);
    assertThat(changes.stamps().of(Bytes.utf8("s"))).isEqualTo(99);
    ChangeRing records = new ChangeRing(() -> 1 << 20);
    records.add(changes, 99);
    ChangeScan reported = records.walk(ChangePosition.FIRST).orElseThrow();
    assertThat(reported.next()).isTrue();
    assertThat(reported.change().isFlushMarker()).isEqualTo(large);
    assertThat(reported.change().version()).isEqualTo(large ? 0 : 1);
  }

  @Test
  void aRetryRemovesNothingAndHasTheFirstIndex() {
    fill(3, false);
    Command keyed =
        new Command(
            Family.FLUSH.id(),
            new RetryKeys().lend(CompletableFuture::completedFuture).join(),
            flush(3).payload());
    Bytes first = redis.apply(keyed);
    assertThat(Result.LAYOUT.decode(first))
        .isEqualTo(new Result(Status.DONE, redis.applier().position().index(), 0));
    call(3, "set later v");

    assertThat(redis.apply(keyed)).isEqualTo(first);
    assertThat(size(3)).isOne();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void tablesStayAndStillExpire(boolean large) {
    redis.apply(new KvCommand.Put(FIELD, Bytes.of(1), 50, 0));
    call(0, "set " + CHECKPOINT + " 1");
    fill(0, large);
    listen();

    assertThat(call(byDefault, "flushdb")).isEqualTo(RedisReply.OK);

    assertThat(events).hasSize(large ? 226 : 6);
    assertThat(size(0)).isOne();
    assertThat(Catalogue.totals(redis.tablet()).hashes().count()).isOne();
    assertThat(rows(0, Keyspace.EXPIRY)).isOne();
    redis.pass(100_000);
    redis.apply(new KvCommand.PurgeExpired(10));
    assertThat(rows(0, Keyspace.HASH_BY_NAME)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "flushdb, false",
    "flushdb, true",
    "multi, false",
    "eval return(redis.pcall('flushdb')) 0, false"
  })
  void theDefaultSparesCheckpointsAndEndsWithTheMark(String flush, boolean large) {
    call(0, "set " + CHECKPOINT + " 7");
    fill(0, large);
    listen();

    assertThat(call(byDefault, "flushall")).isEqualTo(RedisErrors.flushRefusal(0));
    assertThat(call(byDefault, flush)).isEqualTo(RedisReply.OK);
    assertThat(events).hasSize(large ? 1 : 6);
    assertThat(size(0)).isOne();
    assertThat(call(0, "incr " + CHECKPOINT)).isEqualTo(new RedisReply.Number(8));

    redis.apply(new KvCommand.Put(RecordId.key(Bytes.utf8("http")), Bytes.of(1), 0, 0));
    assertThat(call(byDefault, flush)).isEqualTo(RedisErrors.flushRefusal(0));
    Bytes unasked = FlushCommand.LAYOUT.encode(new FlushCommand(DatabaseSet.of(0), true));
    assertThat(Result.LAYOUT.decode(redis.apply(Command.of(Family.FLUSH.id(), unasked))).status())
        .isEqualTo(Status.SHARED);
    assertThat(size(0)).isEqualTo(2);
    assertThat(call(redis, flush)).isEqualTo(RedisReply.OK);
    assertThat(size(0)).isZero();
  }

  @Test
  void belowLevelEightTheDefaultRefusesInATransaction() {
    InMemoryRedis old = new InMemoryRedis(FeatureLevel.RELEASE_1_1);

    assertThat(call(new ReplicatedRedisStore(old, old, database -> database != 0), "multi"))
        .isEqualTo(RedisErrors.flushRefusal(0));
  }

  @ParameterizedTest
  @CsvSource({"100000, false, 6", "100001, false, 1", "100001, true, 6"})
  void theKeysOfAllGroupsDecideWhetherItIsLarge(long allKeys, boolean tables, int reported) {
    if (tables) {
      redis.apply(new KvCommand.Put(FIELD, Bytes.of(1), 0, 0));
    }
    fill(0, false);
    listen();
    FlushCommand share = new FlushCommand(DatabaseSet.of(0), true).shared(6, allKeys, 16);
    redis.apply(Command.of(Family.FLUSH.id(), FlushCommand.LAYOUT.encode(share)));
    assertThat(events).hasSize(reported);
    assertThat(size(0)).isZero();
  }

  @Test
  void whatIsSparedHasABound() {
    call(0, "mset k v " + CHECKPOINT + " " + "v".repeat(1 << 20));

    assertThat(call(byDefault, "flushdb").toString()).contains("raftwood-follow:");
    assertThat(size(0)).isEqualTo(2);
  }

  static IntStream steps() {
    return IntStream.range(0, 40);
  }

  @ParameterizedTest
  @MethodSource("steps")
  void theCountsOfASplitStayRightWheneverItComes(int after) {
    fill(0, false);
    redis.apply(new KvCommand.Put(FIELD, Bytes.of(1), 50, 0));
    redis.apply(
        new KernelCommand.PrepareSplit(SlotRange.ALL, SlotRule.WHOLE_NAME, 0, 112).toCommand());
    for (int step = 0; step < 80; step++) {
      if (step == after) {
        assertThat(call(0, "flushdb")).isEqualTo(RedisReply.OK);
        call(0, "set a v");
        call(0, "sadd b m");
      }
      boolean counted =
          redis.applier().ownership().isPreparing() && redis.applier().isSettled(redis.tablet());
      redis.apply(
          counted
              ? new KernelCommand.Split(
                      "data-1", 112, SlotRule.WHOLE_NAME, 1, List.of(new PeerId("n1", 1, 0)))
                  .toCommand()
              : SweepMachine.command(1));
    }
    assertThat(redis.applier().ownership().hasSplit()).isTrue();
    assertThat(size(0)).as("after %d steps", after).isEqualTo(2);
    assertThat(List.of(Keyspace.KV, Keyspace.KV_BY_NAME, Keyspace.ELEMENT, Keyspace.EXPIRY))
        .allMatch(space -> rows(0, space) == 1);
  }
}
