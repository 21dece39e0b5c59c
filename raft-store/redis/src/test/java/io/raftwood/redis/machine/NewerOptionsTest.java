package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.FeatureLevel;
import io.raftwood.redis.GenericCommand;
import io.raftwood.redis.RedisCommand;
import io.raftwood.redis.RedisRead;
import io.raftwood.redis.RedisReply;
import io.raftwood.redis.RedisWrite;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What Redis 7.0 lacks begins at level 7, and entries of level 6 keep their outcomes. */
class NewerOptionsTest {
  private static final String CALLER = "eval return(redis.pcall(unpack(ARGV))) 0 ";

  private final InMemoryRedis former = new InMemoryRedis(6);
  private final InMemoryRedis redis = new InMemoryRedis(7);

  private static RedisReply call(InMemoryRedis store, String call) {
    return store.call(call.split(" "));
  }

  private static RedisCommand parse(String call) {
    return CommandTable.parse(Stream.of(call.split(" ")).map(Bytes::utf8).toList()).orElseThrow();
  }

  private static int level(String call) {
    GenericCommand command = (GenericCommand) parse(call);
    return CommandTable.findSent(command.invocation().arguments(), FeatureLevel.NEWEST)
        .orElseThrow()
        .level();
  }

  @ParameterizedTest
  @CsvSource({
    "set k v px 5 ifeq w, syntax error",
    "set k v ifne w, syntax error",
    "hscan h 0 novalues, syntax error",
    "zrank z m withscore, Wrong number of args calling Redis command from script",
    "zrevrank z m withscore, Wrong number of args calling Redis command from script",
    "xread streams s +, Invalid stream ID specified as stream command argument",
    "delex k, Unknown Redis command called from script",
    "delifeq k v, Unknown Redis command called from script",
    "digest k, Unknown Redis command called from script"
  })
  void needsLevelSeven(String call, String formerError) {
    assertThat(level(call)).isEqualTo(7);
    assertThat(call(former, CALLER + call)).isEqualTo(RedisReply.Error.of(formerError));
    assertThat(call(redis, CALLER + call)).isNotInstanceOf(RedisReply.Error.class);
  }

  @Test
  void keysAndValuesAreNotTakenForOptions() {
    assertThat(level("xread streams + 0")).isEqualTo(6);
    assertThat(parse("set ifeq ifeq nx get")).isInstanceOf(RedisWrite.class);
    assertThat(parse("set k v ex ifeq ex 9")).isInstanceOf(RedisWrite.class);
    assertThat(parse("hscan novalues 0 match novalues")).isInstanceOf(RedisRead.class);
    assertThat(parse("zrank z withscore")).isInstanceOf(RedisRead.class);
  }

  @Test
  void scriptsSeeTheVersionOfTheLevel() {
    String script = "eval return(('%s/%x'):format(redis.REDIS_VERSION,redis.REDIS_VERSION_NUM)) 0";
    assertThat(call(former, script)).isEqualTo(new RedisReply.Bulk(Bytes.utf8("7.0.15/7000f")));
    assertThat(call(redis, script)).isEqualTo(new RedisReply.Bulk(Bytes.utf8("7.4.0/70400")));
  }

  @Test
  void anExpiredLockIsNeitherExtendedNorReleased() {
    call(redis, "set lock mine px 100");
    assertThat(call(redis, "set lock mine ifeq mine px 500")).isEqualTo(RedisReply.OK);
    redis.pass(501);
    assertThat(call(redis, "set lock mine ifeq mine px 500")).isEqualTo(RedisReply.NIL);
    assertThat(call(redis, "delex lock ifeq mine")).isEqualTo(new RedisReply.Number(0));
  }
}
