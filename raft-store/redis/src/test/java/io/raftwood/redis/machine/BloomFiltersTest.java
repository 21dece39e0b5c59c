package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.ArchivePage;
import io.raftwood.backup.RestoreRule;
import io.raftwood.bytes.Bytes;
import io.raftwood.change.ChangeSink;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.ObjectSample;
import io.raftwood.fixtures.Seeds;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.WorkAccount;
import io.raftwood.raft.machine.ApplyContext;
import io.raftwood.raft.machine.MeteredBatch;
import io.raftwood.redis.Invocation;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.codec.InvocationCodec;
import io.raftwood.redis.machine.command.CommandSpec;
import io.raftwood.slot.SlotRange;
import io.raftwood.storage.StorageBatch;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A filter keeps its error rate, writes few rows, and never denies an item that it was given. */
class BloomFiltersTest {
  private static final int ITEMS = Integer.getInteger("raftwood.bloom.items", 50_000);
  private static final int BATCH = 1000;
  private static final RedisReply YES =
      new RedisReply.Resp3(RedisReply.Resp3.Type.BOOLEAN, Bytes.of('t'));

  private final InMemoryRedis redis = ObjectSample.newStore();

  /** How many of the items with {@code prefix} get a yes. */
  private static long count(InMemoryRedis store, String command, String prefix, int items) {
    long yes = 0;
    for (int first = 0; first < items; first += BATCH) {
      String[] call =
          Stream.concat(
                  Stream.of(command, "f"),
                  IntStream.range(first, first + BATCH).mapToObj(i -> prefix + i))
              .toArray(String[]::new);
      yes += ((RedisReply.Array) store.call(call)).replies().stream().filter(YES::equals).count();
    }
    return yes;
  }

  @ParameterizedTest
  @ValueSource(strings = {"# nonscaling", "#", "100"})
  void itKeepsItsErrorRate(String capacity) {
    String prefix = Seeds.chosen() + ":";
    redis.call(("bf.reserve f 0.01 " + capacity.replace("#", "" + ITEMS)).split(" ", 0));
    count(redis, "bf.madd", prefix, ITEMS);

    long wrong = count(redis, "bf.mexists", "out", ITEMS);
    System.out.printf("capacity %s: %d false positives of %d%n", capacity, wrong, ITEMS);
    assertThat(count(redis, "bf.mexists", prefix, ITEMS)).isEqualTo(ITEMS);
    assertThat(wrong).isLessThanOrEqualTo(ITEMS * 12L / 1000);
  }

  @Test
  void anAddWritesOnlyItsOwnBlocks() {
    redis.call("bf.reserve", "f", "0.01", "1000000000");
    assertThat(ObjectSample.backup(redis)).hasSize(1);
    redis.call("bf.add", "f", "item");
    assertThat(ObjectSample.backup(redis)).hasSize(1 + 8);
  }

  @Test
  void itsBitsArePartOfTheFormat() {
    count(redis, "bf.madd", "in", BATCH);
    assertThat(((RedisReply.Bulk) redis.call("dump", "f")).value().hashCode())
        .isEqualTo(-399057571);
  }

  @Test
  void anImportNeverMixesTwoFiltersOrServesAPart() {
    count(redis, "bf.madd", "in", BATCH);
    List<Bytes> items = ObjectSample.backup(redis);
    InMemoryRedis target = ObjectSample.newStore();
    count(target, "bf.madd", "own", BATCH);

    for (RestoreRule rule : RestoreRule.values()) {
      if (!rule.overwrites() && rule != RestoreRule.REPLACE) {
        ObjectSample.restore(target, rule, items);
        assertThat(count(target, "bf.mexists", "own", BATCH)).as("%s", rule).isEqualTo(BATCH);
      }
    }
    ObjectSample.restore(target, RestoreRule.OVERWRITE, items.subList(0, 2));
    assertThat(((RedisReply.Error) target.call("bf.exists", "f", "in1")).code())
        .isEqualTo("LOADING");
    ObjectSample.restore(target, RestoreRule.OVERWRITE, items);
    assertThat(target.call("dump", "f")).isEqualTo(redis.call("dump", "f"));
  }

  @Test
  void theSameItemsInAnotherOrderAreAnotherFilter() {
    InMemoryRedis reversed = ObjectSample.newStore();
    for (int i = 0; i < BATCH; i++) {
      redis.call("bf.insert", "f", "error", "1e-9", "items", "in" + i);
      reversed.call("bf.insert", "f", "error", "1e-9", "items", "in" + (BATCH - 1 - i));
    }
    InMemoryRedis target = ObjectSample.newStore();
    ObjectSample.restore(target, RestoreRule.IMPORT, ObjectSample.backup(reversed).subList(0, 9));
    ObjectSample.restore(target, RestoreRule.IMPORT, ObjectSample.backup(redis));

    assertThat(count(target, "bf.mexists", "in", BATCH)).isEqualTo(BATCH);
  }

  @Test
  void theReplyEndsWithTheFirstItemThatDoesNotFit() {
    redis.call("bf.reserve", "f", "1e-9", "1", "nonscaling");

    assertThat(((RedisReply.Array) redis.call("bf.madd", "f", "a", "b", "c")).replies())
        .containsExactly(YES, RedisReply.Error.of("non scaling filter is full"));
  }

  @Test
  void aPrefetchTakesEachItemByItself() {
    redis.call("bf.reserve", "f", "0.01", "1000000");
    count(redis, "bf.madd", "in", BATCH);
    List<Bytes> call = Stream.of("bf.madd", "f", "a", "b", "c").map(Bytes::utf8).toList();
    Invocation add = new Invocation(call, 0, SlotRange.ALL, 0, Invocation.Mode.NORMAL);

    // The first item has gone ahead; the other two and the whole command follow.
    assertThat(new RedisMachine().prefetch(InvocationCodec.encode(add)).run(scratch())).hasSize(3);
  }

  @Test
  void thePrefetchOfAnItemDoesNotReadTheOptionsAgain() {
    redis.call("bf.reserve", "f", "0.01", "1000000");
    String words = "bf.insert f" + " nocreate".repeat(BATCH) + " items" + " a".repeat(BATCH);
    List<Bytes> call = Stream.of(words.split(" ", 0)).map(Bytes::utf8).toList();
    AtomicInteger looks = new AtomicInteger();
    List<Bytes> counted =
        new AbstractList<>() {
          @Override
          public Bytes get(int index) {
            looks.incrementAndGet();
            return call.get(index);
          }

          @Override
          public int size() {
            return call.size();
          }
        };
    CommandSpec spec =
        new CommandTable.AtLevel(FeatureLevel.NEWEST).find("bf.insert", call).orElseThrow();

    assertThat(RedisPrefetches.named(0, spec, counted).run(scratch()))
        .hasSize(BATCH - 1)
        .allSatisfy(item -> assertThat(item.run(scratch())).isEmpty());
    assertThat(looks.get()).isLessThan(5 * call.size());
  }

  private ApplyContext scratch() {
    StorageBatch batch =
        MeteredBatch.ofCommand(redis.tablet().newBatch(), WorkAccount.of(Long.MAX_VALUE));
    return new ApplyContext(batch, 9, redis.clockMillis(), FeatureLevel.NEWEST, ChangeSink.NONE);
  }

  @Test
  void aPageBeginsTheFilterAgainIfItHasChanged() {
    count(redis, "bf.madd", "in", BATCH);
    RecordArchive archive = new RecordArchive();
    ArchivePage first = archive.page(redis.tablet(), Bytes.EMPTY, 1000);
    count(redis, "bf.madd", "later", BATCH);
    List<Bytes> items = new ArrayList<>(first.items());
    items.addAll(archive.page(redis.tablet(), first.next().orElseThrow(), 1 << 20).items());

    for (RestoreRule rule : RestoreRule.values()) {
      assertThat(ObjectSample.restored(rule, items).call("dump", "f"))
          .as("%s", rule)
          .isEqualTo(redis.call("dump", "f"));
    }
  }
}
