package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.KvQuery;
import io.raftwood.kv.KvResult;
import io.raftwood.kv.RecordId;
import io.raftwood.kv.row.Databases;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What commands and queries on records make of a key that is an object. */
class WrongKindTest {
  private static final RecordId KEY = RecordId.key(Bytes.utf8("k"));
  private static final KvCommand PUT = new KvCommand.Put(KEY, Bytes.utf8("v"), 0, 0);

  private final InMemoryRedis redis = new InMemoryRedis();

  @ParameterizedTest
  @ValueSource(
      strings = {
        "hset k f v",
        "sadd k m",
        "zadd k 1 m",
        "rpush k e",
        "xadd k * f v",
        "json.set k $ 1",
        "bf.add k e"
      })
  void anObjectKeepsItsNameUntilItExpires(String write) {
    redis.call(write.split(" "));
    redis.call("pexpire", "k", "100");
    assertThat(
            new KvResult[] {
              redis.apply(PUT),
              redis.apply(new KvCommand.Delete(KEY, 0)),
              redis.query(new KvQuery.Get(KEY)),
              redis.query(new KvQuery.Exist(KEY)),
              ((KvResult.Observed) redis.query(new KvQuery.Observe(KEY))).record()
            })
        .containsOnly(new KvResult.WrongKind());

    redis.pass(100);
    assertThat(redis.apply(new KvCommand.Delete(KEY, 0))).isEqualTo(new KvResult.Absent());
    assertThat(redis.query(new KvQuery.Get(KEY))).isEqualTo(new KvResult.Absent());
    assertThat(redis.apply(PUT)).isEqualTo(new KvResult.Stored(1));
    assertThat(Databases.size(0, redis.tablet())).isOne();
  }
}
