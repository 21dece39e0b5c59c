package io.raftwood.redis.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.bytes.Bytes;
import io.raftwood.bytes.MalformedBytesException;
import io.raftwood.fixtures.InMemoryKvGroups;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.Family;
import io.raftwood.raft.Query;
import io.raftwood.raft.transaction.TransactionCodec;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisTransaction.Watched;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.slot.SlotRange;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls that are carried out as one. */
@Tag("compute")
class RedisTransactionTest {
  private static final Bytes K = Bytes.utf8("k");
  private static final Watched WATCHED = new Watched(0, K);
  private static final int LONG = 10 << 20;

  private InMemoryRedis redis = new InMemoryRedis();

  /** Each call is a line, its words are separated by spaces. */
  private static List<RedisCommand> calls(String... calls) {
    return Stream.of(calls)
        .map(call -> RedisSyntax.read(arguments(call.split(" "))).orElseThrow())
        .toList();
  }

  private static List<Bytes> arguments(String... arguments) {
    return Stream.of(arguments).map(Bytes::utf8).toList();
  }

  private RedisReply run(Map<Watched, Long> watched, List<RedisCommand> calls) {
    return redis.execute(new RedisTransaction(watched, calls), TestOptions.INLINE).join().value();
  }

  private RedisReply run(String... calls) {
    return run(Map.of(), calls(calls));
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  private static RedisReply array(RedisReply... replies) {
    return new RedisReply.Array(List.of(replies));
  }

  private long revision(Bytes key) {
    RedisReply found =
        redis
            .execute(RedisTransaction.revisions(List.of(new Watched(0, key))), TestOptions.INLINE)
            .join()
            .value();
    return ((RedisReply.Number) ((RedisReply.Array) found).replies().get(0)).number();
  }

  @Test
  void eachCallSeesTheOnesBeforeIt() {
    assertThat(run("set k 1", "get k", "append k x", "incr k", "get k", "exists k k none"))
        .isEqualTo(
            array(
                RedisReply.OK,
                new RedisReply.Bulk(Bytes.utf8("1")),
                number(2),
                RedisErrors.NOT_AN_INTEGER,
                new RedisReply.Bulk(Bytes.utf8("1x")),
                number(2)));
  }

  @Test
  void whatOnlyReadsIsNoCommandOfTheLog() {
    run("set k 1");
    long before = revision(K);
    assertThat(run("get k", "ttl k", "strlen none"))
        .isEqualTo(array(new RedisReply.Bulk(Bytes.utf8("1")), number(-1), number(0)));
    run("incr k");
    assertThat(revision(K)).isEqualTo(before + 1);
  }

  @Test
  void nothingIsDoneOnceAWatchedKeyHasChanged() {
    assertThat(revision(K)).isZero();
    assertThat(run(Map.of(WATCHED, 0L), calls("set k 1"))).isEqualTo(array(RedisReply.OK));
    assertThat(run(Map.of(WATCHED, 0L), calls("set k 2"))).isEqualTo(RedisReply.NO_ARRAY);
    long written = revision(K);
    assertThat(run(Map.of(WATCHED, written), calls("get k")))
        .isEqualTo(array(new RedisReply.Bulk(Bytes.utf8("1"))));
    redis.apply(new KvCommand.Put(RecordId.key(K), Bytes.utf8("by HTTP"), 0, 0));
    assertThat(run(Map.of(WATCHED, written), calls("incr n"))).isEqualTo(RedisReply.NO_ARRAY);
    assertThat(run(Map.of(WATCHED, written), calls("get k"))).isEqualTo(RedisReply.NO_ARRAY);
    assertThat(run(Map.of(WATCHED, written), List.of())).isEqualTo(RedisReply.NO_ARRAY);
    assertThat(run(Map.of(WATCHED, revision(K)), List.of())).isEqualTo(array());
    assertThat(redis.call("exists", "n")).isEqualTo(number(0));
  }

  @Test
  void aWatchedKeyThatExpiresHasChanged() {
    redis.call("set", "k", "1", "px", "100");
    Map<Watched, Long> watched = Map.of(WATCHED, revision(K));
    redis.pass(99);
    assertThat(run(watched, calls("set n 1"))).isEqualTo(array(RedisReply.OK));
    redis.pass(1);
    assertThat(run(watched, calls("set n 2"))).isEqualTo(RedisReply.NO_ARRAY);
    assertThat(run(Map.of(WATCHED, 0L), calls("set n 3"))).isEqualTo(array(RedisReply.OK));
  }

  @Test
  void thousandsOfCallsAreOne() {
    List<RedisCommand> calls = new ArrayList<>();
    for (int i = 0; i < RedisTransaction.PARTS_MAX; i++) {
      calls.add(new RedisWrite.Increment(Bytes.utf8("n" + i % 10), 1));
    }
    List<RedisReply> replies = ((RedisReply.Array) run(Map.of(), calls)).replies();
    assertThat(replies).hasSize(RedisTransaction.PARTS_MAX).endsWith(number(10_000));
  }

  @Test
  void popsOfOneSortedSetDoNotReadWhatThoseBeforeThemRemoved() {
    List<Bytes> add = new ArrayList<>(arguments("zadd", "z"));
    for (int i = 0; i < 5000; i++) {
      add.addAll(arguments("1", "m" + i));
    }
    redis.call(add);
    List<RedisCommand> pops = Collections.nCopies(4999, calls("zpopmin z").get(0));
    assertThat(run(Map.of(), pops)).isInstanceOf(RedisReply.Array.class);
    assertThat(redis.call("zcard", "z")).isEqualTo(number(1));
  }

  /** At level 5 each looks for the first member behind all that are gone. */
  @Test
  void tooManyRemovalsAtTheStartOfASortedSetAreRefused() {
    redis = new InMemoryRedis(5);
    List<Bytes> add = new ArrayList<>(arguments("zadd", "z"));
    for (int i = 0; i < 5000; i++) {
      add.addAll(arguments("1", "m" + i));
    }
    assertThat(redis.call(add)).isEqualTo(number(5000));
    List<RedisCommand> pops = Collections.nCopies(5000, calls("zpopmin z").get(0));
    assertThat(run(Map.of(), pops.subList(0, 2000))).isInstanceOf(RedisReply.Array.class);
    assertThat(redis.call("zcard", "z")).isEqualTo(number(3000));
    assertThat(redis.call(add)).isEqualTo(number(2000));
    assertThat(run(Map.of(), pops)).isInstanceOf(RedisReply.Error.class);
    assertThat(redis.call("zcard", "z")).isEqualTo(number(5000));
  }

  @Test
  void repliesThatAreTooLongUndoAll() {
    redis.call("set", "k", "x".repeat(LONG));
    assertNothingDone(run("set n 1", "get k"));
    assertThat(run("strlen k", "get k")).as("only reads").isInstanceOf(RedisReply.Array.class);
    assertNothingDone(run("get k", "get k", "get k", "get k"));
  }

  private void assertNothingDone(RedisReply reply) {
    assertThat(reply)
        .isInstanceOfSatisfying(
            RedisReply.Error.class,
            error -> assertThat(error.message()).startsWith("nothing was done"));
    assertThat(redis.call("exists", "n")).isEqualTo(number(0));
  }

  /** One of them alone would be told so, and the others done. */
  @Test
  void shortCallsThatWriteTooMuchAreUndone() {
    String lengthen = " " + LONG + " x";
    assertNothingDone(
        run(
            "abcdefghijk"
                .chars()
                .mapToObj(key -> "setrange " + (char) key + lengthen)
                .toArray(String[]::new)));
    assertThat(redis.call("exists", "a", "b")).isEqualTo(number(0));
    assertThat(run("setrange a" + lengthen, "set n 1")).isInstanceOf(RedisReply.Array.class);
  }

  /** All others of the group would wait for minutes. */
  @Test
  void shortCallsThatReadTooMuchAreUndone() {
    redis.call("hset", "k", "f", "x".repeat(LONG));
    List<RedisCommand> looks = Collections.nCopies(2000, calls("hstrlen k f").get(0));
    List<RedisCommand> all = new ArrayList<>(calls("set n 1"));
    all.addAll(looks);
    assertNothingDone(run(Map.of(), all));
    assertNothingDone(run(Map.of(), looks));
    assertThat(run(Map.of(), looks.subList(0, 10))).isInstanceOf(RedisReply.Array.class);
  }

  @Test
  void keysOfSeveralGroupsAreRefused() {
    InMemoryKvGroups groups = new InMemoryKvGroups(4, List.of("n1"));
    ReplicatedRedisStore store = new ReplicatedRedisStore(redis, groups, database -> false);
    RedisTransaction apart = new RedisTransaction(Map.of(), calls("set a 1", "set zzz 1"));
    assertThat(store.execute(apart, TestOptions.INLINE).join().value())
        .isInstanceOfSatisfying(
            RedisReply.Error.class, error -> assertThat(error.code()).isEqualTo("CROSSSLOT"));
    RedisTransaction watching =
        new RedisTransaction(Map.of(new Watched(0, Bytes.utf8("zzz")), 0L), calls("set a 1"));
    assertThat(store.execute(watching, TestOptions.INLINE).join().value())
        .isInstanceOf(RedisReply.Error.class);
    assertThat(redis.call("exists", "a")).isEqualTo(number(0));
  }

  @Test
  void itsBytesAreThoseOfTheManual() {
    RedisTransaction calls = new RedisTransaction(Map.of(WATCHED, 7L), calls("persist k", "get k"));
    Bytes encoded =
        TransactionCodec.encode(
            new TransactionSteps(StorePolicy.flushing(any -> false))
                .together(calls, SlotRange.ALL));
    String expected =
        "02" // format
            + "01"
            + "01"
            + "06"
            + "05"
            + "0105016b09" // the revision of k
            + "01"
            + "0000000000000007"
            + "00"
            + "00"
            + "00" // is 7
            + "02"
            + "01"
            + "06"
            + "04"
            + "010b016b" // persist k
            + "00"
            + "06"
            + "04"
            + "0101016b" // get k
            + "00";
    assertThat(HexFormat.of().formatHex(encoded.unsafeArray())).isEqualTo(expected);
  }

  @Test
  void aQueryThatWritesIsNone() {
    RedisTransaction writes = new RedisTransaction(Map.of(), calls("set k 1"));
    Bytes encoded =
        TransactionCodec.encode(
            new TransactionSteps(StorePolicy.flushing(any -> false))
                .together(writes, SlotRange.ALL));
    for (Bytes wrong : List.of(encoded, encoded.slice(0, 5), Bytes.of(9), Bytes.EMPTY)) {
      assertThatThrownBy(
              () -> redis.read(0, new Query(Family.TRANSACTION.id(), wrong), TestOptions.INLINE))
          .isInstanceOf(MalformedBytesException.class);
    }
  }
}
