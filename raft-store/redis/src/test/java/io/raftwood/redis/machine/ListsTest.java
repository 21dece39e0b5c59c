package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.ByteWriter;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyEvent;
import io.raftwood.change.PendingChanges;
import io.raftwood.fixtures.GoldenFile;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.object.StoredObject;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.EntryBudget;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisLimits;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.storage.Keyspace;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the comparison with Redis does not show of lists: rows, costs, limits and full disks. */
class ListsTest {
  private static final int MANY = RedisLimits.KEYS_MAX;

  private InMemoryRedis redis = new InMemoryRedis();

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private String call(String call) {
    return text(redis.call(arguments(call)));
  }

  private static String text(RedisReply reply) {
    if (reply instanceof RedisReply.Array array) {
      return array.replies().stream().map(ListsTest::text).collect(Collectors.joining(" "));
    }
    if (reply instanceof RedisReply.Number number) {
      return Long.toString(number.number());
    }
    if (reply instanceof RedisReply.Status status) {
      return status.text();
    }
    return reply instanceof RedisReply.Bulk bulk ? bulk.value().toUtf8() : reply.toString();
  }

  /** Each element is its index. */
  private void fill(int size) {
    fill(0, size);
  }

  private void fill(int first, int end) {
    for (int from = first; from < end; from += MANY) {
      Stream<String> values =
          IntStream.range(from, Math.min(end, from + MANY)).mapToObj(i -> "" + i);
      redis.call(Stream.concat(Stream.of("rpush", "q"), values).map(Bytes::utf8).toList());
    }
  }

  /** As {@link #fill}, but without rows in the middle: reading one of those would throw. */
  private void fillEnds(int size) {
    fill(MANY + 10);
    StorageBatch batch = redis.tablet().newBatch();
    StoredObject list =
        new StoredObject(
            new ApplyContext(batch, 2, redis.clockMillis(), FeatureLevel.NEWEST), Bytes.utf8("q"));
    list.reshape(size - MANY - 10, list.found().orElseThrow().floor(), Bytes.EMPTY);
    list.save();
    redis.tablet().commit(batch);
    fill(size - MANY - 10, size);
  }

  private int rowsAfterPurge() {
    KvResult.Purged purged;
    do {
      purged = (KvResult.Purged) redis.apply(new KvCommand.PurgeExpired(1000));
    } while (purged.more());
    int count = 0;
    try (StorageCursor rows = redis.tablet().scan(Keyspace.ELEMENT.range())) {
      while (rows.next()) {
        count++;
      }
    }
    return count;
  }

  @Test
  void rowsKeepTheirFormat() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_2);
    GoldenFile golden = GoldenFile.read("lists-1.hex");
    call("rpush q a b");
    call("lpush q z");
    assertThat(redis.tablet().get(StoredObject.row(Bytes.utf8("q")))).contains(golden.get("head"));
    assertThat(redis.tablet().get(golden.get("element-key"))).contains(golden.get("element"));

    call("del q");
    fill(100);
    call("del q");
    Bytes dropped = new ByteWriter(10).u8(Keyspace.OBJECT.tag()).u8(2).u64(2).toBytes();
    assertThat(redis.tablet().get(dropped)).contains(golden.get("dropped"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "lpush q v",
        "rpop q",
        "lpop q 20",
        "lmove q other left right",
        "lrange q 0 -1",
        "lpos q absent rank -1",
        "lrem q 0 3010",
        "linsert q before 3010 v",
        "ltrim q 5 10",
        "sort q",
        "copy q other",
        "memory usage q",
        "del q"
      })
  void nothingStepsOverWhatWasPopped(String command) {
    fill(6000);
    call("lpop q 3000");
    call("rpop q 2950");
    long before = redis.tablet().tombstonesPassed();

    assertThat(call(command)).doesNotContain("Error");
    assertThat(redis.tablet().tombstonesPassed()).isEqualTo(before);
  }

  @Test
  void thePurgeRemovesAllRowsOfAListAndStepsOverNone() {
    fill(6000);
    call("lpop q 1000");
    call("rpop q 1000");
    call("del q");
    long before = redis.tablet().tombstonesPassed();
    for (int i = 0; i < 4; i++) {
      redis.apply(new KvCommand.PurgeExpired(1000));
    }
    assertThat(redis.tablet().tombstonesPassed()).isEqualTo(before);
    assertThat(rowsAfterPurge()).isZero();
  }

  /** Scripts call these at apply, so another cost needs a feature level. */
  @ParameterizedTest
  @CsvSource({
    "lpush new a b, 1996, lpush new",
    "rpushx q a, 1272, rpush q",
    "rpushx new a, 833, ''",
    "lpop q 2, 1788, lpop q",
    "lpop q 0, 630, ''",
    "lmpop 2 new q right count 99, 7275, rpop q del q",
    "lmove one new left right, 3526, rpush new lpop one del one",
    "rpoplpush one one, 2172, lpush one rpop one",
    "lset q 3 v, 1272, lset q",
    "linsert q after 15 v, 6442, linsert q",
    "linsert q after absent v, 5800, ''",
    "lrem q -1 4, 6700, lrem q",
    "lrem one 0 x, 1788, lrem one del one",
    "ltrim q 2 -3, 2296, ltrim q",
    "ltrim q 1 0, 7219, ltrim q del q",
    "sort q store one, 20620, sortstore one",
    "lrange q 1 12, 3408, ''",
    "lpos q 17, 4961, ''"
  })
  void workAndEventsAreFixed(String call, long work, String events) {
    fill(20);
    call("rpush one x");
    GenericCommand command = (GenericCommand) CommandTable.parse(arguments(call)).orElseThrow();
    WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    StorageBatch batch = MeteredBatch.ofCommand(redis.tablet().newBatch(), account);
    PendingChanges changes = new PendingChanges();
    changes.begin(3, redis.clockMillis());

    new RedisMachine()
        .apply(
            new ApplyContext(batch, 3, redis.clockMillis(), 6, changes, new EntryBudget()),
            InvocationCodec.encode(command.invocation()));

    assertThat(
            changes.events().stream()
                .map(KeyEvent.class::cast)
                .map(event -> event.name().text() + " " + event.key().toUtf8())
                .collect(Collectors.joining(" ")))
        .isEqualTo(events);
    assertThat(account.spent()).isEqualTo(work);
  }

  @Test
  void commandsOnKeysKnowLists() {
    fill(100);
    call("hset h f v");
    assertThat(call("scan 0 count 2000 type list")).isEqualTo("0 q");
    assertThat(call("object encoding q")).isEqualTo("quicklist");
    assertThat(call("memory usage q samples 0")).isEqualTo("" + (1 + 100 * Long.BYTES + 190));
    call("expire q 10");
    assertThat(call("move q 1")).isEqualTo("1");
    assertThat(text(redis.callIn(1, arguments("lrange q 98 -1")))).isEqualTo("98 99");
    redis.pass(10_000);
    assertThat(text(redis.callIn(1, arguments("rpush q new")))).isEqualTo("1");
    assertThat(text(redis.callIn(1, arguments("ttl q")))).isEqualTo("-1");
  }

  @Test
  void belowLevelSevenALongListIsChangedNearItsEndsAndTrimmedToAShortOne() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);

    int size = 1_000_000_000;
    fillEnds(size);
    call("expire q 1000");
    assertThat(call("lrem q 1 2")).isEqualTo("1");
    assertThat(call("lrem q -1 " + (size - 2))).isEqualTo("1");
    assertThat(call("lrem q -1 " + (size - 3))).isEqualTo("1");
    assertThat(call("linsert q after 0 left")).isEqualTo("" + (size - 2));
    assertThat(call("lrange q 0 3")).isEqualTo("0 left 1 3");
    assertThat(call("lrange q -3 -1")).isEqualTo((size - 5) + " " + (size - 4) + " " + (size - 1));

    assertThat(call("lrem q 0 1")).contains("only searched within 100000");
    assertThat(call("ltrim q 0 " + MANY)).contains("trim in several steps");
    assertThat(call("llen q")).isEqualTo("" + (size - 2));

    assertThat(call("ltrim q 50000 50001")).isEqualTo("OK");
    assertThat(call("lrange q 0 -1")).isEqualTo("50000 50001");
    assertThat(call("ttl q")).isEqualTo("1000");
  }

  /** The middle may have an earlier match, which Redis would take. */
  @Test
  void belowLevelSevenAMatchBehindTheUnreadMiddleOfALongListIsNotTaken() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);

    int size = 1_000_000_000;
    fillEnds(size);
    for (String far :
        List.of("lrem q 1 " + (size - 1), "lrem q -1 0", "linsert q after " + (size - 1) + " v")) {
      assertThat(call(far)).as(far).contains("only searched within 100000");
    }
    assertThat(call("llen q")).isEqualTo("" + size);
  }

  @Test
  void belowLevelSevenWhatMovesTooManyElementsChangesNothing() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);

    int size = 2 * MANY + 3;
    fill(size);
    assertThat(call("lrem q 1 " + (MANY + 1))).contains("too far from both ends");
    assertThat(call("linsert q after " + MANY + " v")).contains("too far from both ends");
    assertThat(call("lpop q " + (MANY + 1))).contains("take fewer elements");
    assertThat(call("copy q other")).contains("cannot be copied at once");
    assertThat(call("llen q")).isEqualTo("" + size);

    call("lset q -2 1");
    assertThat(call("lrem q 0 1")).isEqualTo("2");
    assertThat(call("lrange q 0 1")).isEqualTo("0 2");
    assertThat(call("ltrim q 0 9")).isEqualTo("OK");
    assertThat(rowsAfterPurge()).isEqualTo(10);
  }

  @Test
  void theLongestElementUnderTheLongestKeyCanBePopped() {
    String key = "k".repeat(KvLimits.KEY_BYTES_MAX);
    String value = "v".repeat(KvLimits.LIST_ELEMENT_BYTES_MAX);
    assertThat(text(redis.call("rpush", key, value + "v"))).contains("at most 8000000 bytes");
    redis.call("rpush", key, value, value);

    assertThat(text(redis.call("lset", key, "0", value + "v"))).contains("at most 8000000 bytes");
    assertThat(text(redis.call("lpop", key, "2"))).contains("use a smaller count");
    assertThat(text(redis.call("rpoplpush", key, key)).length()).isEqualTo(value.length());
    assertThat(text(redis.call("lmpop", "1", key, "left")).length())
        .isEqualTo(key.length() + 1 + value.length());
  }

  @ParameterizedTest
  @CsvSource({
    "lpop q, true",
    "rpop q 2, true",
    "lmpop 1 q left, true",
    "lmove q other left right, true",
    "rpoplpush q other, true",
    "lrem q 0 1, true",
    "ltrim q 0 0, true",
    "lpush q v, false",
    "rpushx q v, false",
    "lset q 0 v, false",
    "linsert q after 0 v, false",
    "sort q store other, false"
  })
  void queuesCanBeDrainedWhileDisksAreFull(String command, boolean allowed) {
    fill(3);
    GenericCommand plain = (GenericCommand) CommandTable.parse(arguments(command)).orElseThrow();
    assertThat(new RedisMachine().adds(InvocationCodec.encode(plain.invocation())))
        .isEqualTo(!allowed);

    GenericCommand script =
        (GenericCommand)
            CommandTable.parse(arguments("eval return(redis.call(unpack(ARGV))) 0 " + command))
                .orElseThrow();
    RedisReply reply =
        redis
            .execute(script.inMode(Invocation.Mode.REMOVE_ONLY), TestOptions.INLINE)
            .join()
            .value();
    assertThat(reply instanceof RedisReply.Error error ? error.code() : "done")
        .isEqualTo(allowed ? "done" : "OOM");
  }
}
