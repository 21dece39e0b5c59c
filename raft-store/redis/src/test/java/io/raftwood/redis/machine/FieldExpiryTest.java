package io.raftwood.redis.machine;

import static io.raftwood.redis.machine.HashCalls.descending;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.KeyEvent;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.object.ExpiryTally;
import io.raftwood.kv.object.ObjectRow;
import io.raftwood.kv.redis.ObjectType;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.QueryClock;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.ObjectRead;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.machine.hash.FieldExpiryCommands;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a comparison with Redis does not show of fields that expire. */
class FieldExpiryTest {
  private final InMemoryRedis redis = new InMemoryRedis();
  private final HashCalls store = new HashCalls(redis);

  private void expireOneAfterAnother() {
    store.call("hsetex h px 10 fields 1 a 1");
    store.call("hsetex h px 20 fields 1 b 2");
    store.call("hsetex h px 30 fields 1 c 3");
  }

  @ParameterizedTest
  @CsvSource({
    "0, hsetex h px 5 fields 1 d 4, hset hexpire",
    "0, hsetex other px 0 fields 1 d 4, hset hdel del",
    "0, hsetex h fnx fields 1 a 4, ''",
    "0, hexpire h 9 fields 2 a b, hexpire",
    "0, hexpire h 9 nx fields 1 a, ''",
    "0, hexpire h 0 fields 3 a b c, hdel del",
    "0, hpersist h fields 1 a, hpersist",
    "0, hgetex h fields 1 a, ''",
    "0, hgetdel h fields 1 a, hdel",
    "10, hset h a 9, hexpired hset",
    "20, hlen h, hexpired",
    "20, hdel h c, hexpired hdel del",
    "20, rename h other, rename_from rename_to hexpired",
    "20, move h 1, move_from move_to",
    "30, hlen h, hexpired del",
    "30, set h text, hexpired del set"
  })
  void aCommandAndThePurgeReportEachChangeOnce(int after, String command, String events) {
    expireOneAfterAnother();
    List<String> heard = new ArrayList<>();
    redis.onEvents(all -> all.forEach(event -> heard.add(((KeyEvent) event).name().text())));
    redis.pass(after);
    store.call(command);
    store.purge(100);
    store.purge(100);
    assertThat(String.join(" ", heard)).isEqualTo(events);
  }

  @ParameterizedTest
  @CsvSource({
    "hget h b, 20",
    "hexists h c, 30",
    "hlen h, 20",
    "hgetall h, 20",
    "hscan h 0, 20",
    "hrandfield h, 20",
    "exists h, 30"
  })
  void aReadIsOutdatedOnceItsFieldsHaveExpiredByTheLeadersClock(String line, int end) {
    expireOneAfterAnother();
    long start = redis.clockMillis();
    RedisRead read = (RedisRead) CommandTable.parse(HashCalls.arguments(line)).orElseThrow();
    for (int leader : new int[] {end - 1, end}) {
      QueryClock clock = new QueryClock(start + 10, () -> start + leader);
      RedisMachine.readBriefly(
          new QueryContext(redis.tablet(), clock, FeatureLevel.NEWEST), 0, read);
      assertThat(clock.isOutdated()).isEqualTo(leader == end);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "20, hlen h, 2",
    "20, hset h a 9, 2",
    "20, hexpire h 9 fields 1 c, 2",
    "20, hdel h c, 2",
    "30, hlen h, 3",
    "30, set h text, 3",
    "0, hexpire h 0 fields 1 a, 0"
  })
  void anExpiredFieldCountsOnceWhoeverRemovesIt(int after, String command, long count) {
    expireOneAfterAnother();
    redis.pass(after);
    store.call(command);
    store.purge(100);
    assertThat(redis.expiredFields()).isEqualTo(count);
    assertThat(redis.expiredKeys()).isZero();
  }

  @Test
  void manyStatusCodesAreNoStoredData() {
    List<Bytes> call = HashCalls.arguments("hexpire h 9 fields 2000" + " f".repeat(2000));
    assertThat(CommandTable.parse(call).orElseThrow().repliesWithValue()).isFalse();
  }

  @Test
  void theWatchedRevisionChangesWithEachExpiryAndNotWithAnIdlePurge() {
    expireOneAfterAnother();
    store.call("hpersist h fields 1 a");
    RedisReply first = revision();
    redis.pass(10);
    store.purge(100);
    assertThat(revision()).isEqualTo(first);
    redis.pass(10);
    RedisReply second = revision();
    redis.pass(10);
    assertThat(List.of(first, second, revision())).doesNotHaveDuplicates();
  }

  private RedisReply revision() {
    return redis
        .execute(
            new RedisRead.Inspect(Bytes.utf8("h"), RedisRead.Trait.REVISION), TestOptions.INLINE)
        .join()
        .value();
  }

  @Test
  void aHashEndsWithItsLastFieldButHasNoExpiryOfItsOwn() {
    expireOneAfterAnother();
    QueryContext now = new QueryContext(redis.tablet(), redis.clockMillis(), FeatureLevel.NEWEST);
    assertThat(store.call("pttl h")).isEqualTo("-1");
    assertThat(new ExpiryTally().count(0, now, 1)).isZero();
    store.call("pexpire h 1000");
    assertThat(new ExpiryTally().count(0, now, 1)).isOne();
    redis.pass(30);
    assertThat(store.call("keys *")).isEmpty();
    assertThat(store.call("eval return(redis.call('keys','*')) 0")).isEmpty();
    store.call("hset h a 1");
    assertThat(store.call("pttl h")).isEqualTo("-1");
  }

  @Test
  void manyFieldsExpireAtOnceAndArePurgedInSteps() {
    store.call("hset h lasting v " + descending(8000, "f%d v"));
    assertThat(store.call("hpexpire h 10 fields 8000 " + descending(8000, "f%d")))
        .isEqualTo("1 ".repeat(8000).strip());
    redis.pass(10);
    assertThat(store.call("hlen h")).isEqualTo("1");
    assertThat(store.call("hrandfield h")).isEqualTo("lasting");
    assertThat(store.call("hscan h 0 count 5")).as("only a cursor").matches("[1-9][0-9]*");
    assertThat(store.purge(1000)).isEqualTo(new KvResult.Purged(1000, true));
    store.call("hsetex h ex 9 fields 500 " + descending(500, "g%d v"));
    assertThat(store.purge(10_000)).isEqualTo(new KvResult.Purged(6500, false));
    assertThat(store.call("hlen h")).isEqualTo("501");
  }

  @Test
  void manyPicksAmongExpiredFieldsStayWithinTheWorkLimit() {
    store.call("hset h a 1 b 2 c 3");
    store.call("hsetex h px 10 fields 8000 " + descending(8000, "f%d " + "v".repeat(500)));
    redis.pass(10);
    assertThat(store.call("hrandfield h -5000").split(" "))
        .hasSize(5000)
        .containsOnly("a", "b", "c");
  }

  @Test
  void longNamesAreCountedBrieflyAndPurgedOneByOne() {
    String name = "n".repeat(1 << 20);
    for (int i = 1; i <= 6; i++) {
      store.call("hsetex h px " + i + " fields 1 " + name + i + " " + i);
    }
    redis.pass(5);
    QueryContext now = new QueryContext(redis.tablet(), redis.clockMillis(), FeatureLevel.NEWEST);
    RedisRead count =
        new RedisRead.IfShort(new ObjectRead.CountElements(ObjectType.HASH, Bytes.utf8("h")));
    assertThat(RedisMachine.readBriefly(now, 0, count)).isEqualTo(new RedisReply.Number(1));
    assertThat(store.purge(100)).isEqualTo(new KvResult.Purged(5, false));
    assertThat(store.call("hvals h")).isEqualTo("6");
  }

  @Test
  void aSplitLeavesEachHashWithItsExpiriesInOneGroup() {
    InMemoryShards groups = new InMemoryShards(SlotRule.WHOLE_NAME);
    List<String> keys = List.of("a", "b");
    keys.forEach(
        key -> groups.call(0, "hsetex", key, "exat", "4000000000", "fields", "1", "f", "v"));
    groups.split('b');
    assertThat(groups.trimmedRows(Bytes.of(Keyspace.EXPIRY.tag()))).isEqualTo(2);
    for (String key : keys) {
      assertThat(groups.call(0, "hpersist", key, "fields", "1", "f"))
          .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Number(1))));
    }
    assertThat(groups.trimmedRows(Bytes.of(Keyspace.EXPIRY.tag()))).isZero();
    assertThat(groups.trimmedRows(Bytes.of(Keyspace.ELEMENT.tag()))).isEqualTo(2);
  }

  @Test
  void aCommandThatWouldRewriteTooMuchChangesNothing() {
    redis.call("hset", "h", "a", "v".repeat(1 << 20));
    assertThat(store.call("hexpire h 9 fields 40" + " a".repeat(40)))
        .isEqualTo(RedisErrors.ELEMENTS_WRITTEN.toString());
    assertThat(store.call("httl h fields 1 a")).isEqualTo("-1");
  }

  @Test
  void rowsAndItemsKeepTheirFormat() {
    store.call("hsetex h pxat " + (1L << 42) + " fields 1 f v");
    String expiry = "80808080808001";
    assertThat(store.rows(Keyspace.ELEMENT).get(0))
        .isEqualTo(Bytes.fromHex("0201" + expiry + "76"));
    assertThat(ObjectRow.decode(store.rows(Keyspace.OBJECT).get(1)).detail())
        .isEqualTo(Bytes.fromHex("0201" + expiry + expiry));
    Bytes item = store.items(Bytes.EMPTY).get(0);
    assertThat(item.slice(0, 13)).isEqualTo(Bytes.fromHex("0204" + "0000040000000000" + "010168"));
  }

  @Test
  void scriptsKnowTheCommandsFromLevelSeven() {
    assertThat(FieldExpiryCommands.ALL).allMatch(spec -> spec.level() == 7);
  }
}
