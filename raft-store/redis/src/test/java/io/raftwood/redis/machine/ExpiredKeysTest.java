package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvCommandCodec;
import io.raftwood.kv.KvLimits;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.machine.ExpiryPurger;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.Command;
import io.raftwood.raft.Family;
import io.raftwood.redis.RedisReply;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expired keys before and in their purge, and the counts of them. */
class ExpiredKeysTest {
  @Test
  void onePurgeServesAllDatabasesAndTellsABacklog() {
    InMemoryRedis redis = expiredInEachDatabase(FeatureLevel.NEWEST);
    Command purge =
        Command.of(Family.KV.id(), KvCommandCodec.encode(new KvCommand.PurgeExpired(10)));
    assertThat(new ExpiryPurger().purgedOfBacklog(redis.apply(purge))).isEqualTo(10);
    assertThat(new ExpiryPurger().purgedOfBacklog(redis.apply(purge))).isZero();
    assertThat(redis.expiredKeys()).isEqualTo(KvLimits.DATABASES);
  }

  @Test
  void atLevelSevenOnePurgeServesTwoDatabases() {
    assertThat(expiredInEachDatabase(7).apply(new KvCommand.PurgeExpired(100)))
        .isEqualTo(new KvResult.Purged(2, true));
  }

  @Test
  void aStepOfAScanEndsAmongManyExpiredStrings() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("EVAL", "for i = 1, 11000 do redis.call('psetex', i, 1, '') end", "0");
    redis.pass(1);
    assertThat(((RedisReply.Array) redis.call("SCAN", "0")).replies().get(0))
        .isNotEqualTo(new RedisReply.Bulk(Bytes.utf8("0")));
  }

  private static InMemoryRedis expiredInEachDatabase(int level) {
    InMemoryRedis redis = new InMemoryRedis(level);
    redis.call(
        "EVAL",
        "for i = 0, 15 do redis.call('select', i) redis.call('psetex', 'k', 1, '') end",
        "0");
    redis.pass(1);
    return redis;
  }

  @ParameterizedTest
  @CsvSource({
    "SET k v, 0",
    "SET k v PX 1, 1",
    "PEXPIRE h 1, 1",
    "HPEXPIRE h 1 FIELDS 2 a b, 2",
    "RENAME h g, 0",
    "ZADD z 1 a 2 b, 4"
  })
  void writesCountWhatTheyMayLeaveToAPurge(String command, int items) {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("HSET", "h", "a", "1", "b", "2", "c", "3");
    long before = redis.applier().purgeable();
    redis.call(command.split(" "));
    redis.pass(1);
    redis.apply(new KvCommand.PurgeExpired(100));
    assertThat(redis.applier().purgeable() - before).isEqualTo(items);
  }

  @Test
  void aPurgeCountsEachExpiredKeyOnceAndNoElement() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("SET", "string", "v", "PX", "10");
    redis.call("HSET", "hash", "a", "1", "b", "2");
    redis.call("PEXPIRE", "hash", "10");
    redis.call("SET", "later", "v", "PX", "10000");
    redis.call("SET", "deleted", "v", "PX", "10");
    redis.call("DEL", "deleted");
    redis.pass(1000);
    redis.apply(new KvCommand.PurgeExpired(100));
    redis.apply(new KvCommand.PurgeExpired(100));
    assertThat(redis.expiredKeys()).isEqualTo(2);
  }

  @Test
  void aKeyThatIsOverwrittenBeforeThePurgeDoesNotCount() {
    InMemoryRedis redis = new InMemoryRedis();
    redis.call("SET", "k", "v", "PX", "10");
    redis.pass(1000);
    redis.call("SET", "k", "w");
    redis.apply(new KvCommand.PurgeExpired(100));
    assertThat(redis.expiredKeys()).isZero();
  }
}
