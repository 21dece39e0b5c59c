package io.raftwood.tree;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.backup.Archive;
import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.NameRange;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.RecordKind;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.machine.SweepMachine;
import io.raftwood.kv.row.Databases;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.SlotRule;
import io.raftwood.storage.Keyspace;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The parent of a split at slot 512: it keeps the tag {@code a}, and loses {@code Zz}. */
class SplitLimitsTest {
  private final SplitGroup group = new SplitGroup(SlotRule.HASH_TAGS);
  private final InMemoryRedis store = group.store();

  private void split() {
    group.prepare(512);
    group.settle();
    group.split(false);
  }

  private void fill(String command) {
    assertThat(
            store.call(
                "eval", "for i=1,10500 do redis.call(ARGV[1], '{Zz}'..i, 'v') end", "0", command))
        .isEqualTo(RedisReply.NIL);
  }

  @Test
  void pagesEndAmongManyForeignRecordsAndGoOn() {
    fill("set");
    store.call("set", "{a}", "v");
    split();

    KvResult.Range range =
        (KvResult.Range)
            store.query(
                new KvQuery.Range(
                    RecordKind.KEY,
                    Bytes.EMPTY,
                    NameRange.ALL,
                    false,
                    1000,
                    false,
                    Optional.empty()));
    assertThat(range.records()).isEmpty();
    assertThat(range.last()).isPresent();
    KvResult.Page scan =
        (KvResult.Page)
            store.query(new KvQuery.Scan(Bytes.EMPTY, Bytes.EMPTY, Optional.empty(), 9, false));
    assertThat(scan.end()).isFalse();
    assertOnlyOwnKeyIsShown();
  }

  @Test
  void pagesEndAmongManyForeignObjectsAndGoOn() {
    fill("sadd");
    store.call("sadd", "{a}", "v");
    split();

    assertOnlyOwnKeyIsShown();
  }

  private void assertOnlyOwnKeyIsShown() {
    Archive archive = new RecordArchive();
    assertThat(archive.page(store.tablet(), Bytes.EMPTY, 1000).next()).isPresent();
    assertThat(SplitGroup.items(after -> archive.page(store.tablet(), after, 1000))).hasSize(1);
    assertThat(SplitGroup.items(after -> archive.pageAsStored(store.tablet(), after, 1000)))
        .hasSize(1);
    RedisReply own = new RedisReply.Bulk(Bytes.utf8("{a}"));
    assertThat(store.call("keys", "*")).isEqualTo(new RedisReply.Array(List.of(own)));
    assertThat(store.call("randomkey")).isEqualTo(own);
  }

  @Test
  void largeElementsAreTrimmedBySeveralCommands() {
    for (int field = 0; field < 5; field++) {
      store.call("hset", "{Zz}", "f" + field, "v".repeat(4 << 20));
    }
    split();

    assertThat(group.settle()).isEqualTo(3);
    assertThat(group.rowCounts()).doesNotContainKey(Keyspace.ELEMENT.tag());
  }

  @Test
  void foreignKeysExpireUnnoticed() {
    store.call("set", "{Zz}", "v", "px", "5");
    split();
    store.pass(9);
    store.apply(new KvCommand.PurgeExpired(9));

    assertThat(store.expiredKeys()).isZero();
    assertThat(new ExpiryPurger().next(store.tablet(), store.clockMillis())).isEmpty();
  }

  @Test
  void undeclaredKeysOfTheOtherHalfAreRefused() {
    store.call("set", "{Zz}1", "v");
    store.call("rpush", "{a}", "1");
    split();

    assertThat(store.call("eval", "return redis.call('get', '{Zz}1')", "0").toString())
        .contains("CROSSSLOT");
    assertThat(store.call("sort", "{a}", "get", "{Zz}*").toString()).contains("CROSSSLOT");
  }

  @Test
  void aDatabaseThatIsFirstUsedAfterTheCountIsCounted() {
    group.prepare(512);
    group.settle();
    for (String key : List.of("{a}", "{Zz}")) {
      store.call("set", key, "v");
      store.call("move", key, "3");
    }
    group.split(true);

    assertThat(Databases.size(3, store.tablet())).isOne();
  }

  @Test
  void anEmptyGroupStaysEmptyForARestore() {
    split();
    group.settle();

    assertThat(group.rowCounts()).isEmpty();
  }

  @Test
  void theFormatsAreFixed() {
    store.apply(
        new KvCommand.Put(RecordId.member(Bytes.utf8("t"), Bytes.utf8("a")), Bytes.EMPTY, 0, 0));
    group.prepare(512);
    group.sweep(1);
    group.sweep(1);

    assertThat(SweepMachine.command(2000).payload()).isEqualTo(Bytes.fromHex("01d00f"));
    assertThat(store.tablet().get(Bytes.fromHex("14")))
        .contains(Bytes.fromHex("0101050d740061000001"));
    assertThat(store.tablet().get(Bytes.fromHex("050400000200050174"))).isPresent();
  }
}
