package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Command;
import io.raftwood.raft.DiskSpace;
import io.raftwood.raft.GroupClient;
import io.raftwood.raft.Query;
import io.raftwood.raft.Replicated;
import io.raftwood.raft.RequestOptions;
import io.raftwood.raft.apply.DiskSpaceGate;
import io.raftwood.raft.failure.DiskFullException;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.InDatabase;
import io.raftwood.redis.InternalCommand;
import io.raftwood.redis.ReceiptOwner;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.codec.AllowanceCodec;
import io.raftwood.redis.machine.CommandTable;
import io.raftwood.redis.machine.RedisMachine;
import io.raftwood.slot.RoutingKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** While disks are full, workers may write what draining takes, and nobody may write more. */
class FullDiskWorkersTest {
  private static final RedisReply ONE = new RedisReply.Number(1);
  private static final RedisReply OOM = new RedisReply.Status("OOM");
  private static final String JOB = "j".repeat(100_000);

  private final InMemoryRedis redis = new InMemoryRedis();
  private final RedisStore store = new ReplicatedRedisStore(new Gated(), redis, database -> false);
  private DiskSpace space = DiskSpace.FULL;

  @BeforeEach
  void fillQueue() {
    redis.call("rpush", "queue", JOB, JOB);
  }

  @Test
  void aJobThatIsTakenPaysForItsCopyAndItsResultAndNoMore() {
    assertThat(call(0, "lpop empty")).isEqualTo(RedisReply.NIL);
    assertThat(call(0, "set result 1")).isEqualTo(OOM);

    call(0, "rpop queue");

    assertThat(multi(0, "zadd index 1 tag", "hset unacked tag " + JOB))
        .isEqualTo(new RedisReply.Array(List.of(ONE, ONE)));
    assertThat(call(0, "setex result 60 " + JOB)).isEqualTo(RedisReply.OK);
    assertThat(call(0, "set more " + JOB)).isEqualTo(OOM);
    assertThat(call(1, "set elsewhere " + JOB)).isEqualTo(OOM);
    assertThat(redis.call("exists", "index", "unacked", "result", "more"))
        .isEqualTo(new RedisReply.Number(3));
  }

  @ParameterizedTest
  @ValueSource(strings = {"xautoclaim s g ann 0 0", "xreadgroup group g ann streams s >"})
  void aPollOfAStreamPaysOnlyIfItBringsAnEntry(String poll) {
    redis.call("xgroup", "create", "s", "g", "0", "mkstream");
    call(0, poll);
    assertThat(call(0, "set result 1")).isEqualTo(OOM);

    redis.call("xadd", "s", "1-1", "f", "v");
    redis.call("xreadgroup", "group", "g", "ann", "streams", "s", ">");
    redis.call("xadd", "s", "1-2", "f", "v");
    call(0, poll);
    assertThat(call(0, "set result 1")).isEqualTo(RedisReply.OK);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "RPOPLPUSH queue queue",
        "lmove queue queue left right",
        "brpoplpush queue queue 0",
        "blmove queue queue left left 0",
        "xreadgroup group g ann streams s 0",
        "xreadgroup group g ann streams s s > 0",
        "xreadgroup group g bob streams s 0"
      })
  void whatDrainsNothingPaysForNothing(String line) {
    redis.call("xgroup", "create", "s", "g", "0", "mkstream");
    redis.call("xadd", "s", "1-1", "f", "v");
    redis.call("xreadgroup", "group", "g", "ann", "streams", "s", ">");

    assertThat(call(0, line)).isInstanceOfAny(RedisReply.Bulk.class, RedisReply.Shaped.class);
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    assertThat(
            eval("redis.call('%s') redis.call('set', 'k', 1)".formatted(line.replace(" ", "','"))))
        .isEqualTo(OOM);
  }

  @Test
  void aBlockedMovePaysOnlyIfItsTargetIsAnotherList() {
    execute(take(1, "brpoplpush queue queue 0"));
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    execute(take(2, "brpoplpush queue active 0"));
    assertThat(call(0, "set result 1")).isEqualTo(RedisReply.OK);
  }

  @Test
  void aWorkerCanRegisterInADatabaseOfItsOwn() {
    assertThat(call(3, "sadd bindings worker")).isEqualTo(ONE);
    assertThat(call(3, "sismember bindings worker")).isEqualTo(ONE);
    assertThat(call(3, "set long " + "v".repeat((int) WorkerAllowance.INITIAL_BYTES)))
        .isEqualTo(OOM);
  }

  @Test
  void theAllowanceDoesNotPileUp() {
    for (int i = 0; i < 50; i++) {
      call(0, "rpoplpush queue active");
      call(0, "rpoplpush active queue");
    }
    assertThat(call(0, "set long " + "v".repeat((int) WorkerAllowance.BYTES_MAX))).isEqualTo(OOM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"lpush queue j", "setrange k 9999999 v", "setbit k 9999999 1", "copy queue k"})
  void producersAndCommandsThatWriteMoreThanTheirArgumentsAreRefused(String call) {
    call(0, "rpop queue");
    assertThat(call(0, call)).isEqualTo(OOM);
    assertThat(multi(0, "sadd queues queue", call)).isEqualTo(OOM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hsetex h ex 9 fields 1 f v",
        "hexpire h 9 fields 1 f",
        "hgetex h ex 9 fields 1 f",
        "set lock a ifne b px 9"
      })
  void aWorkerMayWriteExpiringFieldsAndLocks(String call) {
    assertThat(call(0, call)).isEqualTo(OOM);
    call(0, "rpop queue");
    assertThat(call(0, call)).isNotEqualTo(OOM).isNotInstanceOf(RedisReply.Error.class);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zpopmin z",
        "zpopmax z 2",
        "zmpop 1 z min",
        "zpopmin z 9223372036854775807",
        "lmpop 2 empty l left count 9223372036854775807",
        "bzmpop 0 2 empty z max count 9223372036854775807",
        "rpop blank"
      })
  void aJobPaysHoweverItIsPopped(String take) {
    call(0, take);
    assertThat(call(0, "set result 1")).isEqualTo(OOM);

    redis.call("zadd", "z", "1", "m");
    redis.call("rpush", "l", "m");
    redis.call("rpush", "blank", "");
    call(0, take);

    assertThat(call(0, "set result 1")).isEqualTo(RedisReply.OK);
  }

  @Test
  void aJobThatATransactionTakesPaysInItsDatabase() {
    redis.callIn(2, Stream.of("zadd", "z", "1", JOB).map(Bytes::utf8).toList());
    multi(2, "zrange z 0 0", "rpop empty");
    assertThat(call(2, "set result " + JOB)).isEqualTo(OOM);

    multi(2, "incr taken", "zpopmin z");

    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    assertThat(call(2, "set result " + JOB)).isEqualTo(RedisReply.OK);
  }

  @Test
  void aTransactionMayMoveAJobBetweenLists() {
    call(0, "rpoplpush queue active");

    assertThat(multi(0, "lrem active 1 " + JOB, "rpush failed job"))
        .isEqualTo(new RedisReply.Array(List.of(ONE, ONE)));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zadd semaphore 1 holder; zrem semaphore holder",
        "zadd window 1 request, zcard window, zrem window request",
        "lrem recent 0 page, lpush recent page",
        "lpush capped line, rpop capped",
        "lrem unique 0 job, lpush unique job; rpop unique"
      })
  void anApplicationCannotPayWithWhatItAddsItself(String round) {
    int fitting = (int) WorkerAllowance.INITIAL_BYTES / 2048;
    for (int i = 0; i < fitting; i++) {
      Stream.of(round.split("; ")).forEach(calls -> multi(15, calls.split(", ")));
      call(15, "set " + i + " " + "v".repeat(2048));
    }
    assertThat(call(15, "set more " + "v".repeat(2048))).isEqualTo(OOM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lpop queue 0",
        "lpop queue -1",
        "zpopmin z 0",
        "zpopmin queue",
        "rpoplpush queue z",
        "xautoclaim queue g ann 0 0",
        "xautoclaim s g ann 0 0 count -1",
        "xautoclaim s g ann 0 0 count 9223372036854775807",
        "xclaim s g ann 0 9-9 justid"
      })
  void aTakeThatFailsOrGetsNothingPaysForNothing(String line) {
    redis.call("zadd", "z", "1", "m");
    redis.call("xgroup", "create", "s", "g", "0", "mkstream");

    assertThat(call(0, line)).isNotEqualTo(OOM);
    assertThat(multi(0, "zrange z 0 -1", line)).isInstanceOf(RedisReply.Array.class);
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    assertThat(
            eval("redis.pcall('%s') redis.call('set', 'k', 1)".formatted(line.replace(" ", "','"))))
        .isEqualTo(OOM);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zadd z # job#; zpopmin z",
        "zadd z# 1 job; zpopmin z#",
        "zadd z 1 a# 2 b#; zpopmin z 2",
        "rpoplpush short other; rpoplpush other short"
      })
  void jobsThatCameAfterTheDisksWereFullPayForNothing(String round) {
    redis.callIn(15, Stream.of("rpush", "short", "job").map(Bytes::utf8).toList());
    RedisReply reply = RedisReply.OK;
    for (int i = 0; i < 40 && reply.equals(RedisReply.OK); i++) {
      for (String call : round.replace("#", "" + i).split("; ")) {
        call(15, call);
      }
      reply = call(15, "set result" + i + " " + "r".repeat(3500));
    }
    assertThat(reply).isEqualTo(OOM);
  }

  @Test
  void aBacklogDrainsWithItsResultsWhileAProducerGoesOn() {
    IntStream.range(0, 300).forEach(i -> redis.call("zadd", "z", "" + i, "old" + i));
    int results = 0;
    for (int i = 0; i < 600; i++) {
      call(0, "zpopmin z");
      call(0, "zadd z " + (1000 + i) + " new" + i);
      boolean stored = call(0, "set result" + i + " " + "r".repeat(3900)).equals(RedisReply.OK);
      assertThat(stored || i >= 300).as("job %d", i).isTrue();
      results += stored ? 1 : 0;
    }
    assertThat(results).isLessThan(330);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"rpoplpush old next", "zrem due job#; lpush next job#", "rename old next"})
  void aBacklogThatMovesOnStillPaysForItsResults(String move) {
    for (int i = 0; i < 20; i++) {
      redis.call("rpush", "old", "job" + i);
      redis.call("zadd", "due", "1", "job" + i);
    }
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    call(0, "rpop queue");
    // Meets the next queue while it is empty.
    redis.call("rpush", "next", "job");
    call(0, "rpop next");
    for (int i = 0; i < 20; i++) {
      if (move.contains(";")) {
        multi(0, move.replace("#", "" + i).split("; "));
      } else {
        // A limit lets a rename pass; full disks do not.
        space = move.startsWith("rename") ? DiskSpace.AMPLE : DiskSpace.FULL;
        call(0, move);
        space = DiskSpace.FULL;
      }
    }
    for (int bytes = 1 << 18; bytes > 0; bytes /= 2) {
      call(0, "set spent " + "r".repeat(bytes));
    }

    for (int i = 0; i < 20; i++) {
      call(0, "rpop next");
      assertThat(call(0, "set result " + "r".repeat(4000)))
          .as("job %d", i)
          .isEqualTo(RedisReply.OK);
    }
  }

  @Test
  void eachGroupOfAStreamDrainsItsBacklog() {
    IntStream.range(0, 20).forEach(i -> redis.call("xadd", "s", "*", "f", "v"));
    for (String group : List.of("a", "b", "c")) {
      redis.call("xgroup", "create", "s", group, "0");
    }
    for (int i = 0; i < 60; i++) {
      call(0, "xreadgroup group " + "abc".charAt(i % 3) + " ann count 1 streams s >");
      assertThat(call(0, "set result " + "r".repeat(4000))).isEqualTo(RedisReply.OK);
    }
  }

  @Test
  void jobsThatCameWhileThereWasRoomAreABacklogAgain() {
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    Stream.of("rpop queue", "rpop queue").forEach(pop -> call(0, pop));
    space = DiskSpace.AMPLE;
    call(0, "rpush queue " + JOB.repeat(5));
    space = DiskSpace.FULL;
    call(0, "rpop queue");
    assertThat(call(0, "set result " + JOB.repeat(10))).isEqualTo(RedisReply.OK);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aQueueIsReadAgainAfterItWasIdleOrItsDatabaseHadRoom(boolean idle) {
    AtomicLong nanos = new AtomicLong();
    AtomicLong fullSince = new AtomicLong(1);
    QueueBacklogs backlogs = new QueueBacklogs(nanos::get, database -> fullSince.get());
    QueueBacklogs.Reader reader = read -> CompletableFuture.completedFuture(execute(read));
    List<Bytes> queue = List.of(Bytes.utf8("queue"));
    backlogs.noteFull(0);
    backlogs.meet(0, queue, reader).join();
    assertThat(Stream.generate(() -> backlogs.take(0, queue, reader)).limit(3))
        .containsExactly(true, true, false);
    (idle ? nanos : fullSince).set(QueueBacklogs.IDLE.toNanos());
    assertThat(backlogs.take(0, queue, reader)).isTrue();
  }

  @Test
  void aWatchedTakePaysOnlyIfItRuns() {
    RedisTransaction.Watched queue = new RedisTransaction.Watched(0, Bytes.utf8("queue"));
    long revision = ((RedisReply.Number) execute(queue.revision())).number();
    List<RedisCommand> pop = List.of(parse(0, "rpop", "queue"));

    execute(new RedisTransaction(Map.of(queue, revision + 1), pop));
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
    execute(new RedisTransaction(Map.of(queue, revision), pop));
    assertThat(call(0, "set result 1")).isEqualTo(RedisReply.OK);
  }

  @Test
  void aBlockedPopThatFindsNothingPaysForNothing() {
    execute(take(1, "brpop empty 0"));

    assertThat(call(0, "set result 1")).isEqualTo(OOM);
  }

  @Test
  void aDeletedFieldIsNoJob() {
    redis.call("hset", "h", "f", "v");
    assertThat(call(0, "hgetdel h fields 1 f")).isInstanceOf(RedisReply.Array.class);
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
  }

  @Test
  void aJobMayGoBackToItsQueue() {
    call(0, "rpop queue");
    call(0, "hset unacked tag job");
    assertThat(multi(0, "hdel unacked tag", "rpush queue job"))
        .isEqualTo(new RedisReply.Array(List.of(ONE, new RedisReply.Number(2))));
  }

  @Test
  void exhaustedDisksRefuseWorkersToo() {
    call(0, "rpop queue");
    space = DiskSpace.EXHAUSTED;
    assertThat(call(0, "set result 1")).isEqualTo(OOM);
  }

  @Test
  void theMarkIsPartOfTheLog() {
    Bytes marked = AllowanceCodec.mark(Bytes.of(1, 2));
    assertThat(marked).isEqualTo(Bytes.of(1, 131, 1, 2));
  }

  @Test
  void aScriptThatHasTakenAJobMayRecordItWithinABound() {
    String take = "redis.call('rpoplpush', 'queue', 'active') ";
    String record = "redis.call('set', 'lock', 't') return redis.call('hset', 'job', 'f', 'v')";
    assertThat(eval(record)).isEqualTo(OOM);
    assertThat(eval("redis.call('rpop', 'empty') redis.call('zpopmin', 'empty') " + record))
        .isEqualTo(OOM);
    assertThat(eval(take + "redis.call('copy', 'active', 'copy')")).isEqualTo(OOM);
    assertThat(eval(take + "for i = 1, 3 do redis.call('set', i, string.rep('v', 100000)) end"))
        .isEqualTo(OOM);
    assertThat(redis.call("dbsize")).isEqualTo(ONE);

    assertThat(eval(take + record)).isEqualTo(ONE);
    assertThat(redis.call("llen", "active")).isEqualTo(ONE);
  }

  @Test
  void aScriptMayRenewALockButNotTakeOne() {
    redis.call("set", "lock", "token");
    assertThat(eval("return redis.call('set', 'lock', 'token', 'px', 30000)"))
        .isEqualTo(RedisReply.OK);
    assertThat(eval("redis.call('set', 'lock', 'longer token')")).isEqualTo(OOM);
    assertThat(eval("redis.call('set', 'other', '')")).isEqualTo(OOM);
    assertThat(eval("redis.call('set', 'queue', 'v')")).isEqualTo(OOM);
  }

  private RedisReply call(int database, String line) {
    return execute(parse(database, line.split(" ")));
  }

  private RedisReply multi(int database, String... lines) {
    List<RedisCommand> calls =
        Stream.of(lines).map(one -> parse(database, one.split(" "))).toList();
    return execute(new RedisTransaction(Map.of(), calls));
  }

  private static RedisCommand take(long serial, String line) {
    GenericCommand call = (GenericCommand) parse(0, line.split(" "));
    InternalCommand.Take take =
        new InternalCommand.Take(
            new ReceiptOwner("n1", 1), serial, false, call.invocation().arguments());
    return new GenericCommand(InternalCommand.TAKE.with(take, 0), call.keys(), call.flags());
  }

  private RedisReply eval(String script) {
    return execute(parse(0, "eval", script, "0"));
  }

  private RedisReply execute(RedisCommand command) {
    return store
        .execute(command, TestOptions.INLINE)
        .thenApply(Replicated::value)
        .thenApply(
            reply -> reply instanceof RedisReply.Error e ? new RedisReply.Status(e.code()) : reply)
        .exceptionally(failure -> {
          assertThat(failure).hasCauseInstanceOf(DiskFullException.class);
          return OOM;
        })
        .join();
  }

  private static RedisCommand parse(int database, String... arguments) {
    List<Bytes> argv = Stream.of(arguments).map(Bytes::utf8).toList();
    return InDatabase.of(database, CommandTable.parse(argv).orElseThrow());
  }

  private final class Gated implements GroupClient {
    private final DiskSpaceGate gate =
        new DiskSpaceGate("data", List.of(new RedisMachine()), () -> space);

    @Override
    public CompletableFuture<Replicated<Bytes>> write(
        RoutingKey key, int family, Bytes command, RequestOptions options) {
      return gate.refusal(Command.of(family, command))
          .map(CompletableFuture::<Replicated<Bytes>>failedFuture)
          .orElseGet(() -> redis.write(key, family, command, options));
    }

    @Override
    public CompletableFuture<Replicated<Bytes>> read(
        RoutingKey key, Query query, RequestOptions options) {
      return redis.read(key, query, options);
    }
  }
}
