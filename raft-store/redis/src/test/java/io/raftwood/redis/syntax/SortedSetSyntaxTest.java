package io.raftwood.redis.syntax;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.raftwood.bytes.Bytes;
import io.raftwood.redis.Combination;
import io.raftwood.redis.Combination.Kind;
import io.raftwood.redis.Combination.Sum;
import io.raftwood.redis.LexBound;
import io.raftwood.redis.MemberRange;
import io.raftwood.redis.MemberSelection;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisSyntaxException;
import io.raftwood.redis.RedisWrite.When;
import io.raftwood.redis.ScoreBound;
import io.raftwood.redis.SortedSetRead;
import io.raftwood.redis.SortedSetWrite;
import io.raftwood.redis.SortedSetWrite.AddReply;
import io.raftwood.redis.SortedSetWrite.PopReply;
import io.raftwood.redis.SortedSetWrite.Scored;
import io.raftwood.redis.SortedSetWrite.Than;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What Redis itself answers is compared in {@code redis.machine.RedisComparisonIT}. */
class SortedSetSyntaxTest {
  private static final Bytes KEY = Bytes.utf8("k");
  private static final Bytes OTHER = Bytes.utf8("l");
  private static final Bytes MEMBER = Bytes.utf8("m");

  private static List<Bytes> arguments(String call) {
    return Stream.of(call.split(" ")).map(Bytes::utf8).toList();
  }

  private static void means(String call, RedisCommand command) {
    assertThat(RedisSyntax.read(arguments(call))).as(call).contains(command);
  }

  private static void refuses(String call, String message) {
    RedisSyntaxException refused =
        catchThrowableOfType(RedisSyntaxException.class, () -> RedisSyntax.read(arguments(call)));
    assertThat(refused).as(call).isNotNull();
    assertThat(refused.reply()).as(call).isEqualTo(RedisReply.Error.of(message));
  }

  private static RedisCommand add(When when, Than than, AddReply reply, double score) {
    return new SortedSetWrite.Add(KEY, when, than, reply, List.of(new Scored(score, MEMBER)));
  }

  @Test
  void membersAreAddedWithOptions() {
    means("zadd k 1.5 m", add(When.ALWAYS, Than.ANY, AddReply.ADDED, 1.5));
    means("zadd k XX gt CH -inf m", add(When.PRESENT, Than.LESS, AddReply.CHANGED, -1 / 0.0));
    means("zadd k nx incr 2 m", add(When.ABSENT, Than.ANY, AddReply.SCORE, 2));
    means("zincrby k 2 m", add(When.ALWAYS, Than.ANY, AddReply.SCORE, 2));
    refuses("zadd k 1 m 2", "syntax error");
    refuses("zadd k nx ch", "syntax error");
    refuses("zadd k one m", "value is not a valid float");
    refuses("zadd k nan m", "value is not a valid float");
    refuses("zadd k nx xx 1 m", "XX and NX options at the same time are not compatible");
    refuses("zadd k gt lt 1 m", "GT, LT, and/or NX options at the same time are not compatible");
    refuses("zadd k incr 1 m 2 m", "INCR option supports a single increment-element pair");
  }

  private static RedisCommand select(MemberRange range, boolean backward, long offset, long limit) {
    return new SortedSetRead.Select(
        new MemberSelection(KEY, range, backward, offset, limit), false);
  }

  private static MemberRange scores(double from, boolean behind, double to, boolean behindTo) {
    return new MemberRange.ByScore(new ScoreBound(from, behind), new ScoreBound(to, behindTo));
  }

  @Test
  void rangesAreByRankScoreOrName() {
    means("zrange k 0 -1", select(new MemberRange.ByRank(0, -1), false, 0, -1));
    means("zrevrange k 0 5", select(new MemberRange.ByRank(0, 5), true, 0, -1));
    means("zrange k (1 2 byscore", select(scores(1, true, 2, true), false, 0, -1));
    means("zrange k (2 1 rev byscore", select(scores(1, false, 2, false), true, 0, -1));
    means("zrangebyscore k 1 (2 limit 3 4", select(scores(1, false, 2, false), false, 3, 4));
    means(
        "zrangebylex k - +",
        select(new MemberRange.ByName(LexBound.START, LexBound.END), false, 0, -1));
    refuses("zrange k 0 x", "value is not an integer or out of range");
    refuses("zrangebyscore k 1 x", "min or max is not a float");
    refuses("zrangebylex k a +", "min or max not valid string range item");
    refuses("zrangebyscore k 1 2 byscore", "syntax error");
    refuses("zrangestore k l 0 1 withscores", "syntax error");
    refuses(
        "zrange k 0 1 limit 0 1",
        "syntax error, LIMIT is only supported in combination with either BYSCORE or BYLEX");
    refuses(
        "zrangebylex k - + withscores",
        "syntax error, WITHSCORES not supported in combination with BYLEX");
  }

  @Test
  void setsAreCombined() {
    Combination plain = new Combination(Kind.UNION, List.of(KEY, OTHER), List.of(), Sum.SUM);
    means("zunion 2 k l withscores", new SortedSetRead.Combine(plain, true));
    means(
        "zinterstore m 2 k l weights 2 0.5 aggregate MAX",
        new SortedSetWrite.StoreCombination(
            MEMBER,
            new Combination(
                Kind.INTERSECTION, List.of(KEY, OTHER), List.of(2.0, 0.5), Sum.GREATEST)));
    means("zintercard 1 k limit 5", new SortedSetRead.CountCommon(List.of(KEY), 5));
    refuses("zunion 0 k", "at least 1 input key is needed for 'zunion' command");
    refuses("zunion 3 k l", "syntax error");
    refuses("zunion 1 k weights x", "weight value is not a float");
    refuses("zdiff 1 k weights 1", "syntax error");
    refuses("zunionstore m 1 k withscores", "syntax error");
    refuses("zintercard 1 k limit -1", "LIMIT can't be negative");
  }

  @Test
  void theFirstOrLastAreTaken() {
    means("zpopmin k", new SortedSetWrite.Pop(List.of(KEY), false, 1, PopReply.ONE));
    means("zpopmax k 3", new SortedSetWrite.Pop(List.of(KEY), true, 3, PopReply.PAIRS));
    means(
        "zmpop 2 k l max count 3",
        new SortedSetWrite.Pop(List.of(KEY, OTHER), true, 3, PopReply.NAMED));
    refuses("zpopmin k -1", "value is out of range, must be positive");
    refuses("zpopmin k 1 2", "syntax error");
    refuses("zmpop 0 k min", "numkeys should be greater than 0");
    refuses("zmpop 1 k min count 0", "count should be greater than 0");
    refuses("zmpop 1 k least", "syntax error");
  }
}
