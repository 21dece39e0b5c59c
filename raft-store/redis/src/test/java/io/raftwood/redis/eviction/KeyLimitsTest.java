package io.raftwood.redis.eviction;

import static io.raftwood.kv.redis.EvictionPolicy.ALLKEYS_LRU;
import static io.raftwood.kv.redis.EvictionPolicy.NOEVICTION;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.change.Event;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.machine.KeyLimitMachine;
import io.raftwood.raft.ReadConsistency;
import io.raftwood.raft.failure.GroupUnavailableException;
import io.raftwood.redis.RedisErrors;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No command makes a key larger than the limit of its whole database. */
class KeyLimitsTest {
  private static final String HALF = "v".repeat(500);
  private static final RedisReply REFUSED = RedisErrors.aboveLimit(1);

  private final LimitedNode node = new LimitedNode();

  /** A {@code #} stands for half of the limit. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "1 set k ##",
        "1 set list ##",
        "1 getset string ##",
        "1 mset a 1 k ##",
        "1 setrange k 1000 v",
        "1 setbit k 8000 1",
        "1 bitfield k set u8 8000 1",
        "1 append string ##",
        "1 hset k a # b #",
        "1 sadd k a# b#",
        "1 zadd k 1 a# 2 b#",
        "1 rpush list # #",
        "1 lset list 0 ##",
        "1 xadd k * f ##",
        "1 json.set k $ \"##\"",
        "1 eval redis.call('del','list');redis.pcall('set','k',string.rep('v',1000)) 0",
        "2 eval redis.call('select',1);redis.call('rpush','k','##') 0",
        "2 copy large k db 1",
        "2 copy members string db 1 replace",
        "2 move large 1",
        "2 move members 1"
      })
  void aCommandThatWouldIsUndoneAndNothingIsEvicted(String call) {
    node.call(1, "set string v");
    node.call(1, "rpush list v");
    node.call(2, "set large " + HALF + HALF);
    node.call(2, "sadd members a" + HALF + " b" + HALF);
    node.limit(1, 1000, ALLKEYS_LRU);
    node.rounds(1);
    List<Event> events = new ArrayList<>();
    node.redis.onEvents(events::addAll);

    assertThat(node.call(call.charAt(0) - '0', call.substring(2).replace("#", HALF)))
        .isEqualTo(REFUSED);

    node.rounds(3);
    assertThat(events).isEmpty();
    assertThat(List.of(node.keys(1), node.keys(2))).containsOnly(2L);
    assertThat(node.call(1, "get string")).isEqualTo(bulk("v"));
    assertThat(node.call(1, "lrange list 0 -1"))
        .isEqualTo(new RedisReply.Array(List.of(bulk("v"))));
  }

  @Test
  void aKeyMayHaveAllOfTheLimitAlsoAfterAFlush() {
    node.limit(1, 501, NOEVICTION);
    node.rounds(1);
    node.call(1, "flushall");
    assertThat(node.call(1, "set k " + HALF)).isEqualTo(RedisReply.OK);
    assertThat(node.call(1, "append k v")).isEqualTo(REFUSED);
    assertThat(node.call(0, "set k " + HALF + HALF)).isEqualTo(RedisReply.OK);
  }

  @Test
  void inATransactionOnlyThatCommandFails() {
    node.limit(1, 100, ALLKEYS_LRU);
    node.rounds(1);
    RedisTransaction calls =
        new RedisTransaction(
            Map.of(),
            Stream.of("set a 1", "mset a 2 b " + HALF, "rpush c " + HALF, "incr a")
                .map(call -> LimitedNode.parse(1, call))
                .toList());
    assertThat(node.store.execute(calls, TestOptions.INLINE).join().value())
        .isEqualTo(
            new RedisReply.Array(
                List.of(RedisReply.OK, REFUSED, REFUSED, new RedisReply.Number(2))));
    assertThat(node.keys(1)).isOne();
  }

  @Test
  void keysFromBeforeTheLimitCanBeRenamedExpiredAndDrained() {
    node.call(1, "set string " + HALF);
    node.repeat(1, 4, "rpush queue " + HALF);
    node.limit(1, 100, NOEVICTION);
    node.rounds(1);
    for (String call :
        List.of(
            "expire string 100",
            "rename string renamed",
            "rename queue waiting",
            "lpop waiting",
            "lmove waiting active left left",
            "eval redis.call('hset','done','job',redis.call('lpop','waiting')) 0")) {
      assertThat(node.call(1, call)).as(call).isNotInstanceOf(RedisReply.Error.class);
    }
  }

  @Test
  void roundsGoOnUntilAGroupKnowsThatItsLimitIsLifted() {
    node.limit(1, 100, ALLKEYS_LRU);
    node.rounds(1);
    node.limit(1, 0, NOEVICTION);
    node.confirmation = CompletableFuture.failedFuture(new GroupUnavailableException("no leader"));
    assertThat(node.evictor.round(0, node.memory)).isTrue();
    node.confirmation = CompletableFuture.completedFuture(null);
    node.rounds(1);
    assertThat(node.evictor.round(0, node.memory)).isFalse();
    assertThat(node.call(1, "set k " + HALF)).isEqualTo(RedisReply.OK);
  }

  @Test
  void atLevelNineAGroupGetsNoCopy() {
    LimitedNode older = new LimitedNode(9);
    older.limit(1, 100, ALLKEYS_LRU);
    List<Bytes> entries = new ArrayList<>();
    older.redis.onEntry(entries::add);
    older.rounds(1);
    assertThat(entries).isEmpty();
    assertThat(older.call(1, "set k " + HALF)).isEqualTo(RedisReply.OK);
  }

  @Test
  void theFormatIsFixed() {
    assertThat(command()).isEqualTo("0100");
    node.limit(1, 5, ALLKEYS_LRU);
    assertThat(command()).isEqualTo("01100005" + "00".repeat(14));
  }

  private String command() {
    return KeyLimitMachine.command(node.limits(ReadConsistency.LOCAL).join()).payload().toHex();
  }

  private static RedisReply bulk(String value) {
    return new RedisReply.Bulk(Bytes.utf8(value));
  }
}
