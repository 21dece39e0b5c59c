package io.raftwood.redis.machine.string;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.InMemoryRedis;
import io.raftwood.level.Feature;
import io.raftwood.redis.RedisReply;
import java.util.BitSet;
import java.util.Random;
import org.junit.jupiter.api.Test;

class BitCountTest {
  private static final int BITS = 400;

  @Test
  void anyRangeCountsItsBits() {
    InMemoryRedis redis = new InMemoryRedis(Feature.GENERIC_COMMANDS.level());
    Random random = new Random(1);
    BitSet model = new BitSet();
    random.ints(BITS, 0, BITS).forEach(model::set);
    model.stream().forEach(bit -> redis.call("setbit", "bits", "" + bit, "1"));
    for (int i = 0; i < 2000; i++) {
      int first = random.nextInt(BITS);
      int last = random.nextInt(first, BITS);
      assertThat(redis.call("bitcount", "bits", "" + first, "" + last, "bit"))
          .as("%d to %d", first, last)
          .isEqualTo(new RedisReply.Number(model.get(first, last + 1).cardinality()));
    }
  }
}
