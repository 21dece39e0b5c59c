package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryTablet;
import io.raftwood.level.Feature;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.CommandFlag;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.command.CommandContext;
import io.raftwood.redis.syntax.Arguments;
import io.raftwood.storage.CacheCounter;
import io.raftwood.storage.OverlayBatch;
import io.raftwood.storage.Tablet;
import io.raftwood.storage.rocksdb.RocksDbSettings;
import io.raftwood.storage.rocksdb.RocksDbTabletStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@link Feature#FEWER_LOOKUPS} changes no reply and no row, and only lowers prices. */
class FewerLookupsTest {
  private static final long SEED = Long.getLong("raftwood.redis.seed", 20270102);
  private static final int CALLS = Integer.getInteger("raftwood.redis.calls", 1000);
  private static final int LEVEL = Feature.FEWER_LOOKUPS.level();
  private static final Invocation SCRIPT =
      ((GenericCommand) CommandTable.parse(words("eval return 0")).orElseThrow()).invocation();

  private final InMemoryTablet tablet = new InMemoryTablet("g");
  private long revision = 1;

  /** The calls of a script, without the price of Lua. */
  private final class Calls {
    private final OverlayBatch rows = OverlayBatch.keepingLargeRows(tablet);
    private final WorkAccount account = WorkAccount.of(WorkAccount.COMMAND_MAX);
    private final ApplyContext applying;
    private final CommandContext context;

    Calls(int level) {
      applying =
          new ApplyContext(
              MeteredBatch.ofTransaction(rows, account, level),
              revision,
              1_700_000_000_000L + revision * 100,
              level);
      context =
          new CommandContext(new CommandTable.AtLevel(level), SCRIPT, applying, () -> applying);
    }

    Optional<RedisReply> call(List<Bytes> call) {
      return context
          .find(Arguments.lower(call.get(0)), call)
          .filter(spec -> spec.form().takes(call.size()))
          // Other features of the level change these.
          .filter(spec -> !spec.has(CommandFlag.ALL_KEYS) && !spec.has(CommandFlag.NO_SCRIPT))
          .map(spec -> context.call(spec, call));
    }

    long price(String call) {
      long before = account.spent();
      assertThat(call(words(call))).get().isNotInstanceOf(RedisReply.Error.class);
      return account.spent() - before;
    }

    long memory() {
      return rows.usage().heapBytes() + rows.usage().cachedBytes() + rows.usage().copiedBytes();
    }
  }

  private static List<Bytes> words(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  @Test
  void randomCallsDoTheSameForNoMoreWorkOrMemory() {
    SplittableRandom random = new SplittableRandom(SEED);
    List<Supplier<List<Bytes>>> kinds =
        new ArrayList<>(
            List.of(
                new RandomCalls(random, RandomCalls.OF_KEYS)::next,
                new RandomCalls(random, RandomCalls.OF_OBJECTS)::next,
                new SortedSetCalls(random)::next,
                new DatabaseCalls(random)::next,
                new GenericCalls(random, StreamCalls.OF_GROUPS)::next));
    GenericCalls.ALL.forEach(template -> kinds.add(new GenericCalls(random, template)::next));
    NewerCalls.ALL.forEach(calls -> kinds.add(new GenericCalls(random, calls.template())::next));
    for (Supplier<List<Bytes>> kind : kinds) {
      for (int i = 0; i < CALLS / 20; i++) {
        compare(Stream.generate(kind).limit(1 + random.nextInt(40)).toList(), random);
      }
    }
  }

  @Test
  void namesAndRowsBeyondTheMemoAreNotStale() {
    List<List<Bytes>> calls = new ArrayList<>();
    for (String form :
        List.of(
            "set k# v",
            "rpush l# a",
            "append k# " + "v".repeat(5000),
            "rpush l# b",
            "setrange k# 1 w",
            "get k#",
            "del k#",
            "rename l# k#",
            "llen k#")) {
      IntStream.range(0, 300).forEach(i -> calls.add(words(form.replace("#", "" + i))));
    }
    Calls former = new Calls(LEVEL - 1);
    Calls present = new Calls(LEVEL);

    calls.forEach(call -> compare(former, present, call));
  }

  private void compare(List<List<Bytes>> calls, SplittableRandom random) {
    Calls former = new Calls(LEVEL - 1);
    Calls present = new Calls(LEVEL);
    for (List<Bytes> call : calls) {
      int database = random.nextInt(8) / 7;
      former.context.select(database);
      present.context.select(database);
      List<Runnable> rollBacks = List.of(former.applying.savepoint(), present.applying.savepoint());
      compare(former, present, call);
      if (random.nextInt(20) == 0) {
        rollBacks.forEach(Runnable::run);
      }
    }
    former.rows.forEach((key, value) -> assertThat(present.rows.get(key)).isEqualTo(value));
    present.rows.forEach((key, value) -> assertThat(former.rows.get(key)).isEqualTo(value));
    tablet.commit(present.rows);
    revision++;
  }

  private static void compare(Calls former, Calls present, List<Bytes> call) {
    Supplier<String> where = () -> "seed " + SEED + ": " + call;
    assertThat(present.call(call)).as(where).isEqualTo(former.call(call));
    assertThat(present.account.spent()).as(where).isLessThanOrEqualTo(former.account.spent());
    assertThat(present.memory()).as(where).isLessThanOrEqualTo(former.memory());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"get string", "ttl string", "type hash", "hlen hash", "exists none", "lpop none"})
  void aKnownNameTakesNoLookupButHasAPrice(String call) {
    Calls calls = new Calls(LEVEL);
    Stream.of("set string v", "hset hash f v", call).forEach(calls::price);
    long hits = calls.rows.usage().cacheHits();
    long cached = calls.rows.usage().cachedBytes();

    assertThat(calls.price(call)).isGreaterThanOrEqualTo(32);
    assertThat(calls.rows.usage().cacheHits()).isEqualTo(hits);
    assertThat(calls.rows.usage().cachedBytes()).isEqualTo(cached);
  }

  @ParameterizedTest
  @CsvSource({"0, xack s g", "20, xack s g", "1500, xack s g", "0, xdel s", "1500, xdel s"})
  void fewerThanOneInTenStreamJobsOpensAnIterator(
      int backlog, String finish, @TempDir Path directory) {
    int jobs = 1000;
    try (RocksDbTabletStore store = new RocksDbTabletStore(directory, RocksDbSettings.DEFAULT);
        Tablet onDisk = store.open("g")) {
      InMemoryRedis redis = new InMemoryRedis(onDisk, LEVEL);
      redis.call(words("xgroup create s g $ mkstream"));
      long before = CacheCounter.WINDOW.misses();
      for (int id = 1; id <= backlog + jobs; id++) {
        redis.call(
            words("xadd s maxlen ~ %d %d job %s".formatted(backlog + 200, id, "j".repeat(190))));
        if (id > backlog) {
          redis.call(words("xreadgroup group g c count 1 streams s >"));
          assertThat(redis.call(words(finish + " " + (id - backlog))))
              .isEqualTo(new RedisReply.Number(1));
        }
      }

      assertThat(CacheCounter.WINDOW.misses() - before).isLessThan(jobs / 10);
    }
  }
}
