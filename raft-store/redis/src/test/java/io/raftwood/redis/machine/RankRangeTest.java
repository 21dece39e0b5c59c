package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisTransaction;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.syntax.RedisSyntax;
import java.math.BigInteger;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Ranges of ranks whose length does not fit into 64 bits, as earlier builds put them in the log.
 */
class RankRangeTest {
  private static final Bytes KEY = Bytes.utf8("z");
  private static final RedisReply NONE = new RedisReply.Number(0);

  private static InMemoryRedis withTwoMembers(int level) {
    InMemoryRedis redis = new InMemoryRedis(level);
    redis.call("zadd", "z", "1", "a", "2", "b");
    return redis;
  }

  private static RedisReply execute(InMemoryRedis redis, RedisCommand command) {
    return redis.execute(command, TestOptions.INLINE).join().value();
  }

  private static MemberRange backwardsFrom(long first) {
    return new MemberRange.ByRank(first, Long.MIN_VALUE);
  }

  @ParameterizedTest
  @ValueSource(ints = {4, 5, 6})
  void areEmptyAtEveryLevel(int level) {
    InMemoryRedis redis = withTwoMembers(level);
    MemberSelection selection = new MemberSelection(KEY, backwardsFrom(100), false, 0, -1);
    RedisCommand store = new SortedSetWrite.StoreSelection(Bytes.utf8("copy"), selection);
    RedisCommand select = new SortedSetRead.Select(selection, false);
    RedisCommand remove = new SortedSetWrite.RemoveRange(KEY, backwardsFrom(Long.MAX_VALUE));

    assertThat(execute(redis, store)).isEqualTo(NONE);
    assertThat(execute(redis, new RedisTransaction(Map.of(), List.of(select, remove))))
        .isEqualTo(new RedisReply.Array(List.of(new RedisReply.Array(List.of()), NONE)));
    assertThat(redis.call("zcard", "z")).isEqualTo(new RedisReply.Number(2));
  }

  @Test
  void whatEarlierBuildsRefuseIsRefusedAtTheirLevels() {
    RedisCommand remove = new SortedSetWrite.RemoveRange(KEY, backwardsFrom(100));

    assertThat(execute(withTwoMembers(5), remove))
        .isEqualTo(
            RedisReply.Error.of(
                "this is about more than 100000 members, nothing was changed: take a smaller range"));
    assertThat(execute(withTwoMembers(6), remove)).isEqualTo(NONE);
  }

  @Test
  void neverReachTheLogFromAClient() {
    List<Bytes> call =
        Stream.of("zremrangebyrank", "z", "" + Long.MAX_VALUE, "" + Long.MIN_VALUE)
            .map(Bytes::utf8)
            .toList();

    SortedSetWrite.RemoveRange command =
        (SortedSetWrite.RemoveRange) RedisSyntax.read(call).orElseThrow();

    MemberRange.ByRank range = (MemberRange.ByRank) command.range();
    BigInteger length =
        BigInteger.valueOf(range.last()).subtract(BigInteger.valueOf(range.first()));
    assertThat(length.bitLength()).isLessThan(Long.SIZE - 1);
    assertThat(withTwoMembers(5).call(call)).isEqualTo(NONE);
  }
}
