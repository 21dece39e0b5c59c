package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import org.junit.jupiter.api.Test;

/** The count behind {@code expired_keys} of {@code INFO}. */
class ExpiredKeysTest {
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
