package io.raftwood.redis.eviction;

import static io.raftwood.kv.redis.EvictionPolicy.ALLKEYS_LRU;
import static io.raftwood.kv.redis.EvictionPolicy.NOEVICTION;
import static io.raftwood.kv.redis.EvictionPolicy.VOLATILE_LRU;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.change.EventName;
import io.raftwood.change.KeyEvent;
import io.raftwood.cluster.machine.LimitMachine;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.DatabaseGroupClient;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvStore;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.ReplicatedKvStore;
import io.raftwood.kv.machine.DatabaseSize;
import io.raftwood.kv.machine.Eviction;
import io.raftwood.kv.redis.DatabaseLimit;
import io.raftwood.kv.row.Catalogue;
import io.raftwood.raft.Deadline;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.eviction.UsageReport.Age;
import io.raftwood.slot.Ownership;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Which keys go at a limit, which stay, and which writes are refused. */
class EvictorTest {
  /** With a name of six bytes, a string has 100. */
  private static final String VALUE = "v".repeat(94);

  private final LimitedNode node = new LimitedNode();

  @Test
  void withoutALimitNothingIsRecordedOrSent() {
    node.repeat(1, 10, "set k# v");
    node.rounds(1);
    node.repeat(1, 10, "get k#");
    node.rounds(1);
    assertThat(node.sent).isEmpty();
    assertThat(node.memory.used()).isZero();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"set k# ", "hset k# f ", "sadd k# ", "zadd k# 1 ", "rpush k# ", "xadd k# * f "})
  void keysOfAnyTypeGoWithAnEventUnlessTheyWereRead(String write) {
    node.limit(1, 1 << 20, ALLKEYS_LRU);
    node.rounds(1);
    node.repeat(2, 100, write + VALUE);
    node.repeat(1, 100, write + VALUE);
    // SADD and ZADD are noted as uses too, and those of one round have no order.
    node.rounds(1);
    node.repeat(1, 10, "type k#");
    List<Event> events = new ArrayList<>();
    node.redis.onEvents(events::addAll);
    node.limit(1, 5000, ALLKEYS_LRU);
    node.rounds(3);

    assertThat(node.keys(1)).isBetween(38L, 50L);
    assertThat(node.keys(2)).isEqualTo(100);
    assertThat(node.matching(1, "k100[09]?")).isEqualTo(20);
    assertThat(node.gate.evictedKeys()).isEqualTo(100 - node.keys(1));
    assertThat(events)
        .hasSize(100 - (int) node.keys(1))
        .allMatch(event ->
            event instanceof KeyEvent key
                && key.name() == EventName.EVICTED
                && key.database() == 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {20, 2500})
  void volatileLruKeepsKeysWithoutAnExpiryAndThenRefusesWrites(int expiring) {
    node.repeat(1, 50, "set p# " + VALUE);
    node.call(1, "hset partly f v");
    node.call(1, "hexpire partly 100 fields 1 f");
    node.repeat(1, expiring, "setex e# 100 " + VALUE);
    node.limit(1, 1000, VOLATILE_LRU);
    node.rounds(30);
    assertThat(node.keys(1)).isEqualTo(51).isEqualTo(node.matching(1, "p*"));
    assertFull(node.call(1, "rpush queue job"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"append k# ", "rpush k# "})
  void aKeyThatIsWrittenAfterItWasChosenStays(String write) {
    node.repeat(1, 10, write + VALUE);
    chooseAll(1);
    node.repeat(1, 3, write + VALUE);
    node.confirmation.complete(null);
    assertThat(node.keys(1)).isEqualTo(3);
  }

  @Test
  void aLimitThatWasLiftedMeanwhileEvictsNothing() {
    node.repeat(1, 10, "set k# v");
    chooseAll(1);
    node.limit(1, 0, NOEVICTION);
    node.confirmation.complete(null);
    node.rounds(1);
    assertThat(node.keys(1)).isEqualTo(10);
    assertThat(node.memory.used()).isZero();
  }

  @Test
  void theMarkIsCheckedAtApplyAndTablesAndCheckpointsAlwaysStay() {
    node.repeat(0, 10, "set k# v");
    node.call(0, "set raftwood-follow:a 1");
    RecordId field = new RecordId(RecordKind.HASH_FIELD, Bytes.utf8("table"), Bytes.utf8("f"));
    put(field);
    chooseAll(0);
    put(RecordId.key(Bytes.utf8("hustdb")));
    node.confirmation.complete(null);
    node.rounds(2);
    assertThat(node.keys(0)).isEqualTo(12);

    node.allowFlush = Optional.of(true);
    node.rounds(2);
    assertThat(node.keys(0)).isOne().isEqualTo(node.matching(0, "raftwood-follow:*"));
    assertThat(Catalogue.totals(node.redis.tablet()).hashes().count()).isOne();
  }

  @Test
  void databaseZeroEvictsOnlyIfAllGroupsMayBeFlushed() {
    node.repeat(0, 10, "set k# " + VALUE);
    node.limit(0, 500, ALLKEYS_LRU);
    node.allowFlush = Optional.of(false);
    node.rounds(1);
    node.allowFlush = Optional.empty();
    hear(part(1, 0, 0, false, false));
    assertThat(node.keys(0)).isEqualTo(10);
    hear(part(1, 0, 0, true, false));
    assertThat(node.keys(0)).isEqualTo(5);
  }

  @Test
  void aGroupEvictsItsShareAndIgnoresASizeFromBeforeASplit() {
    node.repeat(1, 100, "set k# " + VALUE);
    node.limit(1, 20_000, ALLKEYS_LRU);
    hear(part(0, 1, 30_000, true, false));
    assertThat(node.keys(1)).isEqualTo(100);
    hear(part(1, 1, 30_000, true, false));
    assertThat(node.keys(1)).isEqualTo(50);
  }

  @Test
  void aGroupEvictsMoreThanItsShareOnlyIfTheOthersStopShrinking() {
    node.repeat(1, 100, "set k# " + VALUE);
    node.limit(1, 20_000, ALLKEYS_LRU);
    for (int bytes = 30_000; bytes >= 18_000; bytes -= 500) {
      hear(part(1, 1, bytes, true, false));
    }
    assertThat(node.keys(1)).isEqualTo(50);
    node.rounds(100);
    assertThat(node.keys(1)).isEqualTo(20);
  }

  /** Fills half of a limit of 20,000 bytes with keys that are ten seconds old. */
  private static void fillHalf(LimitedNode leader) {
    leader.limit(1, 20_000, ALLKEYS_LRU);
    leader.rounds(1);
    leader.repeat(1, 100, "set k# " + VALUE);
    leader.pass(11);
  }

  @Test
  void aGroupLeavesTheExcessToOneWithOlderKeys() {
    fillHalf(node);
    for (int i = 0; i < 30; i++) {
      hear(11_000, new Age(60_000, false));
    }
    assertThat(node.keys(1)).isEqualTo(100);
    assertThat(node.sent.get(node.sent.size() - 1).parts().get(0).age().millis())
        .isBetween(10_000L, 11_000L);
  }

  @Test
  void theGroupWithTheOldestKeysEvictsAllOfTheExcessButNoKeyInUse() {
    fillHalf(node);
    hear(14_000, new Age(1000, false));
    hear(14_000, new Age(1000, false));
    assertThat(node.keys(1)).isEqualTo(60);
    node.repeat(1, 100, "get k#");
    for (int i = 0; i < 5; i++) {
      hear(15_000, new Age(1000, false));
    }
    assertThat(node.keys(1)).isEqualTo(60);
  }

  @Test
  void writersDoNotWaitLongForAnOlderGroupThatEvictsNothing() {
    fillHalf(node);
    hear(15_000, new Age(60_000, false));
    node.pass(1);
    assertThat(node.keys(1)).isEqualTo(100);
    node.pass(2);
    assertThat(node.keys(1)).isLessThan(100);
  }

  @Test
  void aGroupWaitsOnlyBrieflyToHearHowOldTheKeysOfAnotherAre() {
    fillHalf(node);
    hear(11_000, Age.UNKNOWN);
    assertThat(node.keys(1)).isEqualTo(100);
    node.rounds(3);
    assertThat(node.keys(1)).isLessThan(100);
  }

  @Test
  void keysFromBeforeANodesStartAreNotTakenForYoung() {
    node.repeat(1, 100, "set k# " + VALUE);
    node.limit(1, 20_000, ALLKEYS_LRU);
    hear(30_000, new Age(60_000, false));
    assertThat(node.keys(1)).isEqualTo(50);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "set used v nx",
        "hsetnx used f v",
        "sadd used m",
        "zadd used nx 1 m",
        "setnx used v"
      })
  void aWriteThatChangesNothingIsAUse(String write) {
    node.limit(1, 5000, ALLKEYS_LRU);
    for (int i = 0; i < 20; i++) {
      node.call(1, write);
      node.repeat(1, 10, "set " + i + ":# " + VALUE);
      node.rounds(1);
      assertThat(node.matching(1, "used")).isOne();
    }
    assertThat(node.gate.evictedKeys()).isPositive();
  }

  @Test
  void aFullDatabaseRefusesAndCountsOnlyWhatAddsData() {
    node.repeat(1, 10, "set k# " + VALUE);
    node.limit(1, 500, NOEVICTION);
    node.rounds(1);
    assertFull(node.call(1, "set large " + VALUE.repeat(1000)));
    node.repeat(1, 2000, "expire k10000 #");
    node.repeat(1, 1, "rename k10001 other");
    node.repeat(1, 1, "eval redis.call('expire','other',60) 0");
    assertFull(node.call(1, "eval redis.call('append','other',60) 0"));
    assertThat(node.gate.refusedWrites(1)).isEqualTo(2);
  }

  @Test
  void aWriterThatOutrunsEvictionWaitsForIt() {
    node.repeat(1, 10, "set k# " + VALUE);
    chooseAll(1);
    node.call(1, "set more " + VALUE);
    node.rounds(1);
    CompletableFuture<RedisReply> write = node.send(1, "set late v", Duration.ofDays(1));
    assertThat(write).isNotDone();
    node.confirmation.complete(null);
    node.rounds(1);
    assertThat(write).isCompletedWithValue(RedisReply.OK);
  }

  @Test
  void aWriterWaitsThroughAnElection() {
    CompletableFuture<RedisReply> write = writeWhileEvictionsFail(Duration.ofDays(1));
    node.pass(8);
    assertThat(write).isNotDone();
    node.confirmation = CompletableFuture.completedFuture(null);
    node.rounds(2);
    assertThat(write).isCompletedWithValue(new RedisReply.Number(1));
  }

  @Test
  void aWriterWaitsNeitherBeyondItsDeadlineNorForEver() {
    assertFull(writeWhileEvictionsFail(Duration.ofHours(1).plusMillis(20)).join());
    node.pass(15);
    assertFull(node.send(1, "rpush late v", Duration.ofDays(1)).getNow(RedisReply.NIL));
  }

  private CompletableFuture<RedisReply> writeWhileEvictionsFail(Duration timeout) {
    node.repeat(1, 10, "set k# " + VALUE);
    node.confirmation = CompletableFuture.failedFuture(new GroupUnavailableException("no leader"));
    node.limit(1, 500, ALLKEYS_LRU);
    node.rounds(2);
    return node.send(1, "rpush late v", timeout);
  }

  @Test
  void aWriterIsRefusedSoonOnlyIfNoGroupHasAKeyToEvict() {
    node.repeat(1, 10, "set k# " + VALUE);
    node.limit(1, 500, VOLATILE_LRU);
    hear(part(1, 1, 100, true, false));
    CompletableFuture<RedisReply> write = node.send(1, "rpush late v", Duration.ofDays(1));
    node.pass(3);
    assertThat(write).isNotDone();
    hear(part(1, 1, 100, true, true));
    assertFull(write.getNow(RedisReply.NIL));
  }

  @Test
  void noevictionStopsProducersAndLetsWorkersDrain() {
    String job = "j".repeat(100_000);
    node.repeat(1, 3, "rpush queue " + job);
    node.limit(1, 250_000, NOEVICTION);
    node.rounds(2);
    assertFull(node.call(1, "rpush queue job"));
    assertFull(node.call(1, "set result " + job));
    assertFull(node.call(1, "eval redis.call('rpush','queue','job') 0"));
    assertThat(node.call(2, "set other " + job)).isEqualTo(RedisReply.OK);
    assertFull(node.call(2, "copy other other db 1"));
    assertFull(node.call(2, "move other 1"));

    assertThat(node.call(1, "lpop queue")).isInstanceOf(RedisReply.Bulk.class);
    assertThat(node.call(1, "set result " + job)).isEqualTo(RedisReply.OK);
    node.call(1, "del result");
    node.rounds(1);
    assertThat(node.call(1, "rpush queue job")).isEqualTo(new RedisReply.Number(3));
  }

  @Test
  void theFormatsAreFixed() {
    assertThat(
            new Eviction(2, true, List.of(new Eviction.Victim(Bytes.utf8("k"), 7)))
                .toCommand()
                .payload()
                .toHex())
        .isEqualTo("01020101016b07");
    assertThat(LimitMachine.set(3, new DatabaseLimit(5, VOLATILE_LRU)).payload().toHex())
        .isEqualTo("01030502");
    UsageReport report =
        new UsageReport(
            List.of(new UsageReport.Part("g", 2, 3, 4, true, false, Age.UNKNOWN, 0)),
            5,
            List.of(6L));
    assertThat(UsageReport.LAYOUT.decode(Bytes.fromHex("01010167020304010005010000000000000006")))
        .isEqualTo(report);
    UsageReport.Part aged = new UsageReport.Part("g", 2, 3, 4, true, false, new Age(7, false), 0);
    assertThat(UsageReport.LAYOUT.encode(new UsageReport(List.of(aged), 0, List.of())).toHex())
        .isEqualTo("02010167020304010007000000");
  }

  @Test
  void keysMakeRoomForTablesUntilTheseAloneExceedTheLimit() {
    node.repeat(1, 100, "set k# " + VALUE);
    addFields(0, 30);
    node.limit(1, 5000, ALLKEYS_LRU);
    node.rounds(3);
    assertThat(node.keys(1)).isEqualTo(20);
    assertThat(node.gate.isFull(1)).isFalse();

    addFields(30, 60);
    node.rounds(30);
    assertThat(node.keys(1)).isEqualTo(20);
    assertThat(node.evictor.board().bytes(1, "data-0")).contains(8000L);
    assertThat(node.gate.admit(1, TestOptions.INLINE.until(Deadline.after(Duration.ofDays(1)))))
        .isCompletedExceptionally();
    assertThat(node.sent.getLast())
        .matches(sent -> UsageReport.LAYOUT.decode(UsageReport.LAYOUT.encode(sent)).equals(sent));
  }

  @ParameterizedTest
  @CsvSource({"3000, 20", "5001, 100"})
  void theTablesOfOtherGroupsCountAlike(long kept, long keysLeft) {
    node.repeat(1, 100, "set k# " + VALUE);
    node.limit(1, 5000, ALLKEYS_LRU);
    hear(new UsageReport.Part("data-1", 1, 1, kept, true, true, Age.UNKNOWN, kept));
    node.rounds(5);
    assertThat(node.keys(1)).isEqualTo(keysLeft);
  }

  @Test
  void aDatabaseOfTablesAloneHasASizeUnlessItIsTheFirst() {
    addFields(0, 3);
    put(RecordId.field(Bytes.utf8("t"), Bytes.utf8("f")));
    assertThat(DatabaseSize.of(node.redis.tablet(), Ownership.INITIAL))
        .containsExactly(new DatabaseSize(1, 0, 300));
  }

  /** Fields of 100 bytes in database 1. */
  private void addFields(int from, int to) {
    KvStore records = new ReplicatedKvStore(DatabaseGroupClient.of(1, node.redis));
    for (int i = from; i < to; i++) {
      RecordId id = RecordId.field(Bytes.utf8("t"), Bytes.utf8("f" + (10_000 + i)));
      records.execute(new KvCommand.Put(id, Bytes.utf8(VALUE), 0, 0), TestOptions.INLINE).join();
    }
  }

  private void chooseAll(int database) {
    node.confirmation = new CompletableFuture<>();
    node.limit(database, 5, ALLKEYS_LRU);
    node.rounds(1);
  }

  /** Of a group whose keys are as old as any. */
  private static UsageReport.Part part(
      int epoch, int database, long bytes, boolean mayEvict, boolean exhausted) {
    return new UsageReport.Part(
        "data-1", epoch, database, bytes, mayEvict, exhausted, new Age(1, true), 0);
  }

  private void hear(long bytes, Age age) {
    hear(new UsageReport.Part("data-1", 1, 1, bytes, true, false, age, 0));
  }

  private void hear(UsageReport.Part part) {
    node.evictor.receive(UsageReport.LAYOUT.encode(new UsageReport(List.of(part), 0, List.of())));
    node.rounds(1);
  }

  private void put(RecordId id) {
    node.redis.apply(new KvCommand.Put(id, Bytes.of(1), 0, 0));
  }

  private static void assertFull(RedisReply reply) {
    assertThat(reply.toString()).contains("OOM", "database 1 is at its limit");
  }
}
