package io.raftwood.redis.machine;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.fixtures.Seeds;
import io.raftwood.fixtures.TestOptions;
import io.raftwood.kv.KvCommand;
import io.raftwood.kv.object.ExpiryTally;
import io.raftwood.level.FeatureLevel;
import io.raftwood.raft.machine.QueryContext;
import io.raftwood.redis.RedisListing;
import io.raftwood.redis.RedisReply;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code INFO keyspace} shows each write, and reads few rows. */
class ExpiryTallyTest {
  private static final String FILL = "for i = 1, ARGV[1] do redis.call('setex', i, 99, 'v') end";

  private static final List<String> WRITES =
      List.of(
          "set # v",
          "set # v px 500",
          "set # v keepttl",
          "expire # 99",
          "persist #",
          "del #",
          "rename # #0",
          "hset #h f v",
          "pexpire #h 500",
          "hpexpire #h 300 fields 1 f",
          "persist #h");

  private final InMemoryRedis redis = new InMemoryRedis();

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void theCountEqualsARecountAfterEachWrite(int database) {
    SplittableRandom random = new SplittableRandom(Seeds.chosen());
    for (int step = 0; step < 1500; step++) {
      if (step % 500 == 0) {
        call(database, "flushdb");
        call(database, "eval", FILL, "0", "200");
      }
      String write = WRITES.get(random.nextInt(WRITES.size()));
      call(database, write.replace("#", "" + random.nextInt(100)).split(" "));
      redis.pass(random.nextInt(10));
      if (random.nextInt(20) == 0) {
        redis.apply(new KvCommand.PurgeExpired(100));
      }
      QueryContext now = new QueryContext(redis.tablet(), 0, FeatureLevel.NEWEST);
      assertThat(expiring(database)).as(write).isEqualTo(new ExpiryTally().count(database, now, 1));
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {5000, 12_000})
  void onlyTheFirstCallReadsTheIndex(int keys) {
    call(3, "eval", FILL, "0", "" + keys);
    expiring(3);
    for (int i = 1; i <= 20; i++) {
      call(3, "setex", "new" + i, "99", "v");
      long before = redis.tablet().bytesRead();
      assertThat(expiring(3)).isEqualTo(keys + i);
      assertThat(redis.tablet().bytesRead() - before).isLessThan(2000);
    }
  }

  private void call(int database, String... words) {
    redis.callIn(database, Stream.of(words).map(Bytes::utf8).toList());
  }

  private long expiring(int database) {
    RedisReply sizes = redis.execute(new RedisListing.Sizes(), TestOptions.INLINE).join().value();
    return ((RedisReply.Number) ((RedisReply.Array) sizes).replies().get(2 * database + 1))
        .number();
  }
}
