package io.raftwood.redis.machine;

import static io.raftwood.redis.machine.HashCalls.descending;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.machine.RecordArchive;
import io.raftwood.kv.redis.ElementItem;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.storage.Keyspace;
import org.junit.jupiter.api.Test;

/** Where the order of small hashes and sets begins and ends. */
class SmallOrderTest {
  private final HashCalls store = new HashCalls(new InMemoryRedis());

  @Test
  void aHashKeepsItsOrderUpTo512Fields() {
    store.call("hset h " + descending(512, "f%d v"));
    assertThat(store.call("hscan h 0 count 1")).isEqualTo("0 " + descending(512, "f%d v"));
    store.call("hset h more v");
    store.call("hdel h more");
    assertThat(store.call("hscan h 0 count 1").split(" ")).hasSize(3);
  }

  @Test
  void aLongValueEndsTheOrderAndAnExportThatResumesMissesNothing() {
    store.call("hset h " + descending(9, "f%d " + "v".repeat(64)));
    Bytes cursor =
        new RecordArchive().page(store.redis().tablet(), Bytes.EMPTY, 1).next().orElseThrow();
    store.call("hdel h f9");
    store.call("hset h f9 again");
    assertThat(store.items(cursor))
        .map(item -> ElementItem.decode(item).element().toUtf8())
        .startsWith("f8", "f7")
        .endsWith("f9")
        .hasSize(9);
    store.call("hset h f1 " + "v".repeat(65));
    assertThat(store.call("hscan h 0 count 1").split(" ")).hasSize(3);
    assertThat(store.items(cursor)).hasSize(9);
  }

  @Test
  void aSetIsSortedUpTo512Integers() {
    store.call("sadd s " + descending(512, "-%d"));
    assertThat(store.call("sscan s 0 count 1")).isEqualTo("0 " + descending(512, "-%d"));
    store.call("sadd s 0");
    String[] step = store.call("sscan s 0 count 500").split(" ", 0);
    assertThat(step).hasSize(501);
    store.call("srem s " + step[1]);
    assertThat(store.call("sscan s " + step[0] + " count 500").split(" ")).hasSize(14);
  }

  @Test
  void scriptsSeeTheOrderOfTheirLevelAndAnOldHashKeepsIts() {
    HashCalls old = new HashCalls(new InMemoryRedis(FeatureLevel.RELEASE_1_0));
    String script = "eval return(redis.call(unpack(ARGV))) 0 ";
    old.call("hset h " + descending(9, "-%d v"));
    old.call("sadd s " + descending(9, "-%d"));
    String byHash = old.call(script + "hkeys h");
    assertThat(old.call(script + "smembers s"))
        .isEqualTo(byHash)
        .isNotEqualTo(descending(9, "-%d"));
    assertThat(old.rows(Keyspace.ELEMENT)).containsOnly(Bytes.of(1, 'v'), Bytes.EMPTY);

    old.redis().apply(new KernelCommand.RaiseLevel(FeatureLevel.RELEASE_1_1).toCommand());
    assertThat(old.call(script + "smembers s")).isEqualTo(descending(9, "-%d"));
    assertThat(old.call("hpexpire h 10 fields 1 -5")).isEqualTo("1");
    assertThat(old.call(script + "hkeys h")).isEqualTo(byHash);
    assertThat(old.restored().call("hkeys h")).isEqualTo(byHash);
    old.redis().pass(10);
    assertThat(old.call("hlen h")).isEqualTo("8");
  }
}
