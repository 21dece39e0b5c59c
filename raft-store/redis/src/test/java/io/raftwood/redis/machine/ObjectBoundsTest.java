package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvLimits;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.RedisReply;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is too much for one call is refused, and changes nothing. */
class ObjectBoundsTest {
  private InMemoryRedis redis = new InMemoryRedis();

  private void add(String set, int members, int length) {
    List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("sadd"), Bytes.utf8(set)));
    for (int i = 0; i < members; i++) {
      call.add(Bytes.utf8(set + i + "x".repeat(length)));
    }
    assertThat(redis.call(call)).isEqualTo(new RedisReply.Number(members));
  }

  private void refuses(String reason, String... call) {
    assertThat(redis.call(call))
        .isInstanceOfSatisfying(
            RedisReply.Error.class, error -> assertThat(error.message()).contains(reason));
  }

  private void has(String set, long members) {
    assertThat(redis.call("scard", set)).isEqualTo(new RedisReply.Number(members));
  }

  @Test
  void largeSetsAreCountedRenamedAndRemovedButNotShownOrCopiedAtOnce() {
    add("a", 26, 1_000_000);
    add("b", 26, 1_000_000);
    refuses("use a smaller range, or HSCAN, SSCAN or ZSCAN", "sunion", "a", "b");
    refuses("writes too many elements", "sunionstore", "a", "a", "b");
    refuses("nothing was changed", "spop", "a", "2");
    has("a", 26);
    assertThat(redis.call("rename", "a", "c")).isEqualTo(RedisReply.OK);
    assertThat(redis.call("del", "c")).isEqualTo(new RedisReply.Number(1));
    has("b", 26);
  }

  @Test
  void belowLevelSevenNoCommandWritesMoreElementsThanACallCanHave() {
    redis = new InMemoryRedis(FeatureLevel.RELEASE_1_0);

    add("a", 60_000, 0);
    add("b", 60_000, 0);
    refuses("more than 100000 members", "sunionstore", "a", "a", "b");
    has("a", 60_000);
  }

  private void set(String field, int length) {
    List<Bytes> call =
        List.of(
            Bytes.utf8("hset"), Bytes.utf8("h"), Bytes.utf8(field), Bytes.wrap(new byte[length]));
    assertThat(redis.call(call)).isEqualTo(new RedisReply.Number(1));
  }

  @Test
  void theLongestValueCanBeReadInEveryWay() {
    set("f", KvLimits.FIRST_VALUE_BYTES_MAX);
    assertThat(redis.call("hget", "h", "f"))
        .isEqualTo(new RedisReply.Bulk(Bytes.wrap(new byte[KvLimits.FIRST_VALUE_BYTES_MAX])));
    for (String[] call : new String[][] {{"hgetall", "h"}, {"hscan", "h", "0"}}) {
      assertThat(redis.call(call)).isNotInstanceOf(RedisReply.Error.class);
    }
    assertThat(redis.call("copy", "h", "g")).isEqualTo(new RedisReply.Number(1));
  }

  /** A scan that asks for ten fields at a time gets fewer, and goes on. */
  @Test
  void scansShowAllHoweverLongItIs() {
    for (int i = 0; i < 10; i++) {
      set("f" + i, 4_000_000);
    }
    int fields = 0;
    String cursor = "0";
    do {
      RedisReply.Array step = (RedisReply.Array) redis.call("hscan", "h", cursor);
      cursor = ((RedisReply.Bulk) step.replies().get(0)).value().toUtf8();
      fields += ((RedisReply.Array) step.replies().get(1)).replies().size() / 2;
    } while (!cursor.equals("0"));
    assertThat(fields).isEqualTo(10);
  }

  @Test
  void tooManyKeysAreRefused() {
    List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("zmpop"), Bytes.utf8("100001")));
    call.addAll(Collections.nCopies(100_001, Bytes.utf8("z")));
    call.add(Bytes.utf8("min"));
    assertThat(redis.call(call))
        .isEqualTo(RedisReply.Error.of("a command has at most 100000 keys, not 100001"));
  }

  @Test
  void longFieldsAreRefused() {
    List<Bytes> call = new ArrayList<>(List.of(Bytes.utf8("hset"), Bytes.utf8("h")));
    call.add(Bytes.wrap(new byte[2_097_153]));
    call.add(Bytes.EMPTY);
    assertThat(redis.call(call))
        .isEqualTo(RedisReply.Error.of("a field or member has at most 2097152 bytes, not 2097153"));
    List<Bytes> range = new ArrayList<>(List.of(Bytes.utf8("zlexcount"), Bytes.utf8("z")));
    range.add(Bytes.utf8("[").concat(Bytes.wrap(new byte[2_097_153])));
    range.add(Bytes.utf8("+"));
    assertThat(redis.call(range)).isEqualTo(redis.call(call));
    call.set(2, Bytes.wrap(new byte[2_097_152]));
    assertThat(redis.call(call)).isEqualTo(new RedisReply.Number(1));
  }
}
