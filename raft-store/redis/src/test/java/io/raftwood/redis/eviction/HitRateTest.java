package io.raftwood.redis.eviction;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.fixtures.Seeds;
import io.raftwood.kv.redis.EvictionPolicy;
import io.raftwood.redis.RedisReply;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A cache under a Zipf load, beside an exact LRU cache with as many keys. */
@Tag("compute")
class HitRateTest {
  private static final int KEYS = Integer.getInteger("raftwood.eviction.keys", 3000);
  private static final int KEY_BYTES = 10;

  @ParameterizedTest
  @ValueSource(doubles = {0.7, 0.99})
  void isWithinTwoPointsOfAnExactLru(double exponent) {
    double[] cumulative =
        IntStream.rangeClosed(1, 10 * KEYS)
            .mapToDouble(rank -> Math.pow(rank, -exponent))
            .toArray();
    for (int i = 1; i < cumulative.length; i++) {
      cumulative[i] += cumulative[i - 1];
    }
    Random random = new Random(Seeds.chosen());
    LimitedNode node = new LimitedNode();
    node.limit(1, (long) KEYS * KEY_BYTES, EvictionPolicy.ALLKEYS_LRU);
    Set<Integer> exact = new LinkedHashSet<>();
    int requests = 10 * KEYS;
    int hits = 0;
    int exactHits = 0;
    for (int i = -requests / 2; i < requests; i++) {
      int key =
          100_000_000
              + Math.abs(
                  Arrays.binarySearch(
                      cumulative, random.nextDouble(cumulative[cumulative.length - 1])));
      hits += fetch(node, key) && i >= 0 ? 1 : 0;
      exactHits += exact.remove(key) && i >= 0 ? 1 : 0;
      exact.add(key);
      node.rounds(i % 200 == 0 ? 1 : 0);
      while (exact.size() > node.keys(1)) {
        exact.remove(exact.iterator().next());
      }
    }
    System.out.printf(
        "Zipf %s, %d keys: hit rate %.1f%%, exact LRU %.1f%%%n",
        exponent, KEYS, 100.0 * hits / requests, 100.0 * exactHits / requests);
    assertThat(node.keys(1)).isBetween(KEYS - 200L, KEYS + 200L);
    assertThat(hits).isGreaterThan(exactHits - requests / 50);
  }

  private static boolean fetch(LimitedNode node, int key) {
    boolean hit = node.call(1, "get " + key) instanceof RedisReply.Bulk;
    if (!hit) {
      node.call(1, "set " + key + " v");
    }
    return hit;
  }
}
