package io.raftwood.redis.machine;

import static io.raftwood.redis.machine.LargeCalls.each;
import static io.raftwood.redis.machine.LargeCalls.words;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.level.Feature;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.StorageBatch;
import io.raftwood.storage.StorageCursor;
import io.raftwood.storage.StorageView;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The ways that commands take on large collections: what they save, and that they agree. */
class LargeCollectionsTest {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20270109);
  private static final int LEVEL = Feature.RANK_SHORTCUTS.level();
  private static final Invocation SCRIPT =
      ((GenericCommand) CommandTable.parse(words("eval return 0")).orElseThrow()).invocation();

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private StorageBatch batch;
  private int lookups;
  private int steps;

  private record Outcome(RedisReply reply, long price, OverlayBatch rows) {}

  /** Runs {@code call} as a script would, and commits nothing. */
  private Outcome run(List<Bytes> call, int level) {
    OverlayBatch rows = OverlayBatch.keepingLargeRows(tablet);
    WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    ApplyContext applying =
        new ApplyContext(MeteredBatch.ofTransaction(rows, account, level), 1, 1000, level);
    CommandContext context =
        new CommandContext(new CommandTable.AtLevel(level), SCRIPT, applying, () -> applying);
    RedisReply reply =
        context.call(context.find(Arguments.lower(call.get(0)), call).orElseThrow(), call);
    return new Outcome(reply, account.spent(), rows);
  }

  @Test
  void shortcutsGiveTheSameRepliesAndRowsForNoHigherPrice() {
    LargeCalls calls = new LargeCalls(new SplittableRandom(SEED));
    calls.data().forEach(call -> tablet.commit(run(call, LEVEL).rows()));
    for (int i = 0; i < 400; i++) {
      List<Bytes> call = i % 12 == 0 ? calls.change() : calls.page();
      Outcome former = run(call, LEVEL - 1);
      Outcome present = run(call, LEVEL);

      String where = "seed " + SEED + ": " + call.stream().map(Bytes::toUtf8).toList();
      assertThat(present.reply()).as(where).isNotInstanceOf(RedisReply.Error.class);
      assertThat(present.reply()).as(where).isEqualTo(former.reply());
      assertThat(present.price()).as(where).isLessThanOrEqualTo(former.price());
      assertThat(present.rows().changes()).as(where).isEqualTo(former.rows().changes());
      former.rows().forEach((key, value) -> assertThat(present.rows().get(key)).isEqualTo(value));
      tablet.commit(present.rows());
    }
  }

  @Test
  void callsKeepTheirCountsOnRocksDb(@TempDir Path directory) {
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet onDisk = store.open("g")) {
      InMemoryRedis redis = new InMemoryRedis(counted(Tablet.class, onDisk), LEVEL);
      redis.call(words("zadd z " + each(0, 5000, i -> i + " m" + i)));
      redis.call(words("sadd s " + each(0, 1000, i -> "m" + i)));
      redis.call(words("sadd t " + each(500, 2000, i -> "m" + i)));
      redis.call(words("sadd few " + each(0, 100, i -> "m" + i)));
      redis.call(words("xgroup create x g 0 mkstream"));
      redis.call("eval", "for i = 1, 1000 do redis.call('xadd', 'x', i, 'f', 'v') end", "0");
      redis.call(words("xreadgroup group g c streams x >"));
      redis.call(words("xack x g " + each(100, 110, i -> "" + i)));

      expect(redis, "zrangebyscore z -inf +inf limit 2500 10", 10, 300);
      expect(redis, "zrevrangebyscore z 4000 10 limit 2500 10", 10, 300);
      expect(redis, "sinter s t", 80, 2500);
      expect(redis, "sdiff s t", 80, 2500);
      expect(redis, "zinterstore out 2 s t", 90, 2500);
      expect(redis, "zinter 2 few z", 110, 110);
      expect(redis, "zunionstore other 1 z", 30, 5010);
      expect(redis, "xpending x g idle 1000 - + 10", 80, 1000);
      expect(redis, "xpending x g idle 1000 - + 10 c", 150, 2000);

      RedisReply.Array pending = (RedisReply.Array) redis.call(words("xpending x g 5 + 2000 c"));
      assertThat(pending.replies())
          .map(entry -> ((RedisReply.Array) entry).replies().getFirst())
          .isEqualTo(
              IntStream.rangeClosed(5, 1000)
                  .filter(id -> id < 100 || id >= 110)
                  .mapToObj(id -> new RedisReply.Bulk(Bytes.utf8(id + "-0")))
                  .toList());
    }
  }

  @Test
  void noCursorPassesTheTombstonesOfManyAcknowledgedEntries() {
    InMemoryRedis redis = new InMemoryRedis(counted(Tablet.class, tablet), LEVEL);
    redis.call(words("xgroup create x g 0 mkstream"));
    redis.call("eval", "for i = 1, 1000 do redis.call('xadd', 'x', i, 'f', 'v') end", "0");
    redis.call(words("xreadgroup group g c streams x >"));
    redis.call(words("xack x g " + each(90, 990, i -> "" + i)));

    expect(redis, "xpending x g idle 1000 - + 10", 110, 0);
    expect(redis, "xpending x g idle 1000 - + 10 c", 210, 0);
  }

  @Test
  void noCursorReadsALongMemberForAFewLookups() {
    InMemoryRedis redis = new InMemoryRedis(counted(Tablet.class, tablet), LEVEL);
    redis.call(words("sadd few " + each(0, 100, i -> "m" + i)));
    redis.call(words("sadd wide " + each(100, 200, i -> "m" + i) + " " + "w".repeat(200_000)));

    // Only the first set is walked. A command can name the other one 100,000 times.
    expect(redis, "sdiff few wide", 110, 101);
    expect(redis, "sintercard 2 few wide", 110, 101);
  }

  @Test
  void aLongReadLeavesTheIoThreadEarlyAndAScriptCannotCatchThat() {
    InMemoryRedis redis = new InMemoryRedis(counted(Tablet.class, tablet), LEVEL);
    redis.call(words("rpush l " + each(0, 17_000, i -> "" + i)));
    redis.call(words("xgroup create x g 0 mkstream"));
    redis.call("eval", "for i = 1, 1100 do redis.call('xadd', 'x', i, 'f', 'v') end", "0");
    redis.call(words("xreadgroup group g c streams x >"));

    for (String call : List.of("lrange l 0 -1", "sort_ro l", "dump l", "lpos l none")) {
      steps = 0;
      assertThat(briefly(redis, call)).as(call).isEqualTo(RedisErrors.LONG);
      assertThat(steps).as(call).isLessThanOrEqualTo(call.startsWith("lpos") ? 1000 : 0);
    }
    String script = "eval_ro return{redis.pcall(unpack(ARGV))} 0 ";
    assertThat(briefly(redis, script + "lpos l none")).isEqualTo(RedisErrors.LONG);
    assertThat(briefly(redis, script + "xpending x g idle 1000 - + 1"))
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Array(List.of()))));
    assertThat(briefly(redis, "lpos l 999")).isEqualTo(new RedisReply.Number(999));
  }

  @Test
  void theSizeOfAHashIsEstimatedWithoutCountingItsExpiredFields() {
    InMemoryRedis redis = new InMemoryRedis(counted(Tablet.class, tablet), LEVEL);
    redis.call(words("hset h a 1 b 2 c 3"));
    redis.call(words("hpexpire h 10 fields 1 a"));
    redis.pass(20);
    redis.call(words("set time passes"));

    // Three rows and the end of their range. Anything more would raise the price at apply.
    expect(redis, "hgetall h", 10, 4);
    expect(redis, "dump h", 10, 4);
  }

  private static RedisReply briefly(InMemoryRedis redis, String call) {
    GenericCommand read = (GenericCommand) CommandTable.parse(words(call)).orElseThrow();
    return redis.execute(read.inMode(Invocation.Mode.BRIEF), TestOptions.INLINE).join().value();
  }

  private void expect(InMemoryRedis redis, String call, int lookupsMax, int stepsMax) {
    lookups = 0;
    steps = 0;
    assertThat(redis.call(words(call))).as(call).isNotInstanceOf(RedisReply.Error.class);
    assertThat(lookups).as("lookups of " + call).isLessThanOrEqualTo(lookupsMax);
    assertThat(steps).as("steps of " + call).isLessThanOrEqualTo(stepsMax);
  }

  private <T> T counted(Class<T> type, Object target) {
    InvocationHandler counting =
        (proxy, method, arguments) -> {
          if (method.getName().equals("commit")) {
            return method.invoke(target, batch);
          }
          Object result = method.invoke(target, arguments);
          switch (method.getName()) {
            case "get", "peek" -> lookups++;
            case "next" -> steps++;
            case "newBatch" -> batch = (StorageBatch) result;
            default -> {}
          }
          return result instanceof StorageView || result instanceof StorageCursor
              ? counted(method.getReturnType(), result)
              : result;
        };
    return type.cast(
        Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, counting));
  }

  @Test
  void autoclaimDropsADeletedEntryOfWhichTheCountersKnowNothing() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call(words("xgroup create x g 0 mkstream"));
    IntStream.of(2, 3, 4).forEach(id -> redis.call(words("xadd x " + id + " f v")));
    redis.call(words("xreadgroup group g c streams x >"));
    redis.call(words("xdel x 3"));
    redis.call(words("xsetid x 4 entriesadded 2 maxdeletedid 1"));

    RedisReply.Array reply = (RedisReply.Array) redis.call(words("xautoclaim x g d 1000 0"));

    assertThat(reply.replies().getLast())
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Bulk(Bytes.utf8("3-0")))));
  }
}
