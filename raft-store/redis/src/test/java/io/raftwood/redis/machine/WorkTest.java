package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.raft.entry.BundleCodec;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.redis.LimitErrors;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.RedisWrite;
import io.raftwood.redis.codec.RedisReplyCodec;
import io.raftwood.redis.codec.RedisWriteCodec;
import io.raftwood.redis.syntax.RedisSyntax;
import io.raftwood.storage.KeyRange;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a call costs, and what becomes of one that costs too much. */
@Tag("compute")
class WorkTest {
  private static final String LONG = "a".repeat(2 << 20);

  private final InMemoryRedis redis = new InMemoryRedis();

  private static List<Bytes> arguments(String start, List<String> rest) {
    return Stream.concat(Stream.of(start.split(" ")), rest.stream()).map(Bytes::utf8).toList();
  }

  private static List<String> names(String prefix, int from, int to) {
    return IntStream.range(from, to).mapToObj(i -> prefix + i).toList();
  }

  private static RedisCommand command(String start, String... rest) {
    return RedisSyntax.read(arguments(start, List.of(rest))).orElseThrow();
  }

  private static RedisReply execute(InMemoryRedis redis, RedisCommand command) {
    return redis.execute(command, TestOptions.INLINE).join().value();
  }

  private static RedisReply number(long number) {
    return new RedisReply.Number(number);
  }

  /** The sets {@code s0} to {@code s99}, with 250 members each. */
  private static List<String> manySmallSets(InMemoryRedis redis) {
    for (int i = 0; i < 100; i++) {
      redis.call(arguments("sadd s" + i, names("m", 250 * i, 250 * i + 250)));
    }
    return names("s", 0, 100);
  }

  @Test
  void manySmallSetsCostTheSumOfTheirSizes() {
    List<String> sets = manySmallSets(redis);

    assertThat(redis.call(arguments("sunionstore all", sets))).isEqualTo(number(25_000));
    redis.call("sadd", "all", "extra");
    assertThat(redis.call(arguments("sdiffstore rest all", sets))).isEqualTo(number(1));
    assertThat(redis.call(arguments("zdiffstore rest 101 all", sets))).isEqualTo(number(1));
    assertThat(redis.call(arguments("sinterstore rest", Collections.nCopies(1000, "all"))))
        .isEqualTo(number(25_001));
  }

  @Test
  void atLevel5AWriteIsRefusedAsByEarlierBuildsButAReadIsAnswered() {
    InMemoryRedis old = new InMemoryRedis(5);
    List<String> sets = manySmallSets(old);

    assertThat(old.call(arguments("sunionstore all", sets)).toString())
        .contains("1000000 elements");
    assertThat(((RedisReply.Shaped) old.call(arguments("sunion", sets))).replies()).hasSize(25_000);
  }

  /** Such members make long separators, so the counts above them are long and have many levels. */
  @Test
  void aRequestFullOfMembersWithALongCommonPrefixIsCarriedOut() {
    List<String> members = names("p".repeat(300), 100_000, 200_000);

    for (String score : List.of("0", "1")) {
      List<String> scored = members.stream().flatMap(one -> Stream.of(score, one)).toList();
      assertThat(redis.call(arguments("zadd z ch", scored))).isEqualTo(number(100_000));
    }
    assertThat(redis.call("zrank", "z", members.get(20_000))).isEqualTo(number(20_000));
    assertThat(redis.call("zremrangebyrank", "z", "1", "9999")).isEqualTo(number(9999));
    assertThat(redis.call("zrank", "z", members.get(10_000))).isEqualTo(number(1));
  }

  /** Bounds that end within the prefix would have each search for the ends pass all removals. */
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void aTransactionRemovesManyMembersWithALongCommonPrefix(int level) {
    InMemoryRedis there = new InMemoryRedis(level);
    List<String> members = names("p".repeat(130), 100_000, 125_000);
    there.call(arguments("zadd z", members.stream().flatMap(one -> Stream.of("0", one)).toList()));
    List<RedisCommand> calls = members.stream().map(one -> command("zrem z", one)).toList();

    assertThat(execute(there, new RedisTransaction(Map.of(), calls)))
        .isInstanceOf(RedisReply.Array.class);
    assertThat(there.call("exists", "z")).isEqualTo(number(0));
  }

  /** With work that grows as the square of their number, this would take ten minutes. */
  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void aUnionOfAsManyAbsentKeysAsACallMayNameIsEmpty(int level) {
    assertThat(
            new InMemoryRedis(level).call(arguments("sunionstore to", names("none", 0, 100_000))))
        .isEqualTo(number(0));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "exists k k",
        "type k",
        "ttl k",
        "strlen k",
        "object encoding k",
        "scard k",
        "sadd k m",
        "del k",
        "mset k v"
      })
  void aLongValueIsNotReadBy(String call) {
    redis.call("set", "k", LONG);
    long before = redis.tablet().bytesRead();

    redis.call(call.split(" "));

    assertThat(redis.tablet().bytesRead() - before).isLessThan(1000);
  }

  /** Only rows that are shown are charged, and a transaction could repeat this for nothing. */
  @Test
  void aScanDoesNotReadTheRowBehindTheLastOneThatItShows() {
    redis.call("zadd", "z", "1", "a", "2", "b", "3", LONG);
    long before = redis.tablet().bytesRead();

    execute(redis, new RedisTransaction(Map.of(), List.of(command("zrange z 0 1"))));

    assertThat(redis.tablet().bytesRead() - before).isLessThan(1000);
  }

  @Test
  void theSummaryOfAValueFollowsItsChanges() {
    redis.call("set", "k", "short");
    redis.call("append", "k", LONG);
    redis.call("expire", "k", "100");
    assertThat(redis.call("strlen", "k")).isEqualTo(number(5 + LONG.length()));
    assertThat(redis.call("ttl", "k")).isEqualTo(number(100));

    redis.call("mset", "k", "1", "l", LONG);
    assertThat(redis.call("strlen", "k")).isEqualTo(number(1));
    assertThat(redis.call("ttl", "k")).isEqualTo(number(-1));
    assertThat(redis.call("keys", "l"))
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Bulk(Bytes.utf8("l")))));
    assertThat(redis.call("del", "k", "l")).isEqualTo(number(2));
    assertThat(redis.call("dbsize")).isEqualTo(number(0));
  }

  @Test
  void withoutASummaryAValueIsReadOnceHoweverOftenItIsNamed() {
    InMemoryRedis old = new InMemoryRedis(5);
    old.call("set", "k", LONG);
    long before = old.tablet().bytesRead();

    assertThat(old.call(arguments("exists", Collections.nCopies(5000, "k"))))
        .isEqualTo(number(5000));

    assertThat(old.tablet().bytesRead() - before).isLessThan(2L * LONG.length());
  }

  @Test
  void aCostlyPatternLeavesTheIoThreadAndIsRefusedElsewhere() {
    String pattern = "*" + "a".repeat(30_000) + "b";
    redis.call("sadd", "s", "a".repeat(60_000));
    redis.call("set", "a".repeat(60_000), "v");
    RedisRead.OfObjects scan = (RedisRead.OfObjects) command("sscan s 0 match", pattern);

    assertThat(execute(redis, new RedisRead.IfShort(scan))).isEqualTo(RedisErrors.LONG);
    assertThat(execute(redis, scan)).isEqualTo(LimitErrors.WORK);
    assertThat(redis.call("keys", pattern)).isEqualTo(LimitErrors.WORK);
    assertThat(redis.call("scan", "0", "match", pattern)).isEqualTo(LimitErrors.WORK);
  }

  @ParameterizedTest
  @ValueSource(ints = {5, 6})
  void aCostlyPatternUndoesItsTransactionFromLevel6On(int level) {
    InMemoryRedis there = new InMemoryRedis(level);
    there.call("sadd", "s", "a".repeat(22_000));
    RedisCommand scan = command("sscan s 0 match", "*" + "a".repeat(11_000) + "b");

    RedisReply reply =
        execute(there, new RedisTransaction(Map.of(), List.of(command("set k v"), scan)));

    assertThat(reply).isInstanceOf(level == 5 ? RedisReply.Array.class : RedisReply.Error.class);
    assertThat(there.call("exists", "k")).isEqualTo(number(level == 5 ? 1 : 0));
  }

  /** Shows the same long record, which has no summary, under every key of a string. */
  private record LongValues(StorageView rest, Bytes row) implements StorageView {
    @Override
    public Optional<Bytes> get(Bytes key) {
      return key.at(0) == Keyspace.KV_BY_NAME.tag() ? Optional.of(row) : rest.get(key);
    }

    @Override
    public StorageCursor scan(KeyRange range) {
      return rest.scan(range);
    }

    @Override
    public StorageCursor scanBackward(KeyRange range) {
      return rest.scanBackward(range);
    }
  }

  @Test
  void aWriteThatPassesItsLimitHalfWayChangesAndReportsNothing() {
    List<String> keys = names("k", 0, 40);
    keys.forEach(key -> redis.call("set", key, "v"));
    byte[] row = new byte[32 << 20];
    row[0] = 1;
    OverlayBatch batch = new OverlayBatch(new LongValues(redis.tablet(), Bytes.wrap(row)));
    PendingChanges changes = new PendingChanges();
    ApplyContext context = new ApplyContext(batch, 99, redis.clockMillis(), 6, changes);
    RedisWrite delete = (RedisWrite) RedisSyntax.read(arguments("del", keys)).orElseThrow();

    Bytes result = new RedisMachine().apply(context, RedisWriteCodec.encode(delete));

    assertThat(RedisReplyCodec.decode(result)).isEqualTo(LimitErrors.atLevel(6, LimitErrors.WORK));
    assertThat(batch.changes()).isZero();
    assertThat(changes.mark()).isZero();
  }

  @Test
  void theCommandsOfOneEntryShareALimit() {
    redis.call("set", "k", "a".repeat(16 << 20));
    Command reading =
        Command.of(Family.REDIS.id(), RedisWriteCodec.encode((RedisWrite) command("setnx k v")));
    Command bundle = BundleCodec.ofCommands(Collections.nCopies(40, reading));

    Bytes results =
        redis.write(0, bundle.family(), bundle.payload(), TestOptions.INLINE).join().value();

    List<RedisReply> replies =
        BundleCodec.parts(results, 40).stream().map(RedisReplyCodec::decode).toList();
    assertThat(replies.subList(0, 32)).containsOnly(number(0));
    assertThat(replies.subList(32, 40)).containsOnly(RedisErrors.CROWDED);
  }

  @Test
  void aRangeByBytesFindsMembersWhoseScoresRiseWithThem() {
    redis.call("zadd z 1 a 2 b 3 c 4 d".split(" "));

    assertThat(redis.call("zrange z [b [c bylex".split(" ")))
        .isEqualTo(redis.call("zrange z 1 2".split(" ")));
    assertThat(redis.call("zremrangebylex z (a (d".split(" "))).isEqualTo(number(2));
    assertThat(redis.call("zlexcount z [b [zz".split(" "))).isEqualTo(number(1));
  }
}
