package io.raftwood.kv.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.InMemoryShards;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.RecordId;
import io.raftwood.raft.apply.OwnershipRow;
import io.raftwood.raft.entry.KernelCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.slot.Ownership;
import io.raftwood.slot.SlotRange;
import io.raftwood.slot.SlotRule;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The name {zz}1 has the slot 399, and its tag 832. */
class RuleCheckTest {
  private static final SlotRange LOWER = new SlotRange(0, 512);
  private final InMemoryRedis group = new InMemoryRedis();

  @Test
  void aNameIsFoundBehindManyPagesAndInAnyDatabase() {
    for (int i = 0; i < 300; i++) {
      group.call("set", "{a}" + "x".repeat(8000) + i, "v");
    }
    assertThat(obstacle()).isEmpty();
    group.callIn(7, Stream.of("rpush", "{zz}1", "v").map(Bytes::utf8).toList());
    assertThat(obstacle()).startsWith("the key '{zz}1' of database 7");
    group.call("sadd", "{zz}\n", "v");
    assertThat(obstacle()).startsWith("the key '{zz}?' would");
  }

  @Test
  void tagsOfTablesCountButNotThoseOfFields() {
    Bytes tagged = Bytes.utf8("{zz}1");
    Bytes plain = Bytes.utf8("a");
    group.apply(new KvCommand.Put(RecordId.field(plain, tagged), plain, 0, 0));
    group.apply(
        new KvCommand.SetScore(
            RecordId.scored(Bytes.utf8("b"), tagged), KvCommand.ScoreChange.SET, 1, 0, 0));
    assertThat(obstacle()).isEmpty();
    group.apply(new KvCommand.Put(RecordId.member(tagged, plain), Bytes.EMPTY, 0, 0));
    assertThat(obstacle()).startsWith("the table '{zz}1'");
  }

  @Test
  void aGroupThatTrimsRefuses() {
    InMemoryShards shards = new InMemoryShards(SlotRule.WHOLE_NAME);
    shards.split(512);
    Bytes page =
        shards
            .read(
                0,
                new RuleCheck(LOWER, SlotRule.HASH_TAGS, Bytes.EMPTY).toQuery(),
                TestOptions.INLINE)
            .join()
            .value();
    assertThat(RuleCheck.Page.LAYOUT.decode(page).obstacle()).contains("trimming");
  }

  @Test
  void theFenceHasAnEpochOfItsOwnAndStopsScripts() {
    group.apply(
        new KernelCommand.AdoptRule(LOWER, SlotRule.WHOLE_NAME, 1, SlotRule.HASH_TAGS).toCommand());
    group.apply(
        new KernelCommand.AdoptRule(LOWER, SlotRule.HASH_TAGS, 1, SlotRule.HASH_TAGS).toCommand());
    assertThat(OwnershipRow.read(group.tablet()))
        .isEqualTo(new Ownership(LOWER, SlotRule.WHOLE_NAME, 1, 0, 0, false, SlotRule.HASH_TAGS));
    String script = "return redis.call('get',ARGV[1])";
    assertThat(group.call("eval_ro", script, "0", "a")).isEqualTo(RedisReply.NIL);
    assertThat(group.call("eval_ro", script, "0", "{zz}1").toString()).contains("CROSSSLOT");
  }

  @Test
  void aPinIsCheckedAgainstTheNamesOfItsDatabaseAlone() {
    group.callIn(7, Stream.of("set", "zz", "v").map(Bytes::utf8).toList());
    SlotRule pinned = SlotRule.WHOLE_NAME.withPin(7, 5);
    assertThat(obstacle(pinned, pinned.withPin(7, 511).withPin(8, 512))).isEmpty();
    assertThat(obstacle(pinned, pinned.withHashTags(true))).isEmpty();
    assertThat(obstacle(pinned, pinned.withPin(7, 512))).startsWith("the key 'zz' of database 7");
    assertThat(obstacle(pinned, pinned.withoutPin(7))).startsWith("the key 'zz' of database 7");
  }

  @Test
  void theFenceOfAnUnpinStopsScriptsThatRelyOnThePin() {
    group.apply(
        new KernelCommand.AdoptRule(
                LOWER, SlotRule.WHOLE_NAME.withPin(7, 5), 1, SlotRule.WHOLE_NAME)
            .toCommand());
    String script = "redis.call('select',7) return redis.call(unpack(ARGV))";
    assertThat(group.call("eval_ro", script, "0", "get", "a")).isEqualTo(RedisReply.NIL);
    assertThat(group.call("eval_ro", script, "0", "get", "zz").toString()).contains("CROSSSLOT");
    assertThat(group.call("eval_ro", script, "0", "dbsize").toString()).contains("CROSSSLOT");
  }

  private String obstacle() {
    return obstacle(SlotRule.WHOLE_NAME, SlotRule.HASH_TAGS);
  }

  private String obstacle(SlotRule present, SlotRule next) {
    RuleCheck.Page page = new RuleCheck.Page("", Bytes.EMPTY);
    do {
      page = new RuleCheck(LOWER, next, page.next()).run(group.tablet(), present);
    } while (!page.next().isEmpty());
    return page.obstacle();
  }
}
