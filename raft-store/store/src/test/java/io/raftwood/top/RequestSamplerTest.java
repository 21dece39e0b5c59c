package io.raftwood.top;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.top.Cost.Measure;
import io.raftwood.top.CostTable.Row;
import io.raftwood.top.Subject.Kind;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The sampler draws unseeded numbers, so each tolerance is at least seven standard deviations. */
class RequestSamplerTest {
  private static final long SECOND = 1_000_000_000;

  private final RequestSampler sampler = new RequestSampler(0);
  private int samples;

  private void request(long now, String user, String key, long bytes, long nanos) {
    long weight = sampler.draw(now, bytes, nanos);
    if (weight > 0) {
      samples++;
      sampler.add(
          now,
          new Requester("redis", user, 1),
          Optional.of(key(key)),
          Cost.weighted(weight, 0, bytes, nanos));
    }
  }

  private static Subject key(String name) {
    return new Subject(Kind.KEY, 1, Bytes.utf8(name));
  }

  private Row first(Kind kind, Measure measure, int seconds, long now) {
    CostTable table = new CostTable();
    table.addNode("n1", sampler.last(seconds, now));
    return table.ranking(kind, measure, 1).get(0);
  }

  @Test
  void aTwentiethOfTheRequestsStandsOutAmongAHundredThousandKeys() {
    for (int i = 0; i < 1_200_000; i++) {
      request(i * 50_000L, "shop", i % 20 == 0 ? "hot" : "k" + i % 100_003, 10, 1000);
    }

    Row hottest = first(Kind.KEY, Measure.REQUESTS, 60, 60 * SECOND);
    assertThat(hottest.subject()).isEqualTo(key("hot"));
    assertThat(hottest.cost().requests()).isBetween(45_000L, 75_000L);
    assertThat(first(Kind.NODE, Measure.REQUESTS, 60, 60 * SECOND).cost().requests())
        .isBetween(1_120_000L, 1_280_000L);
    assertThat(samples).isLessThan(60_000);
  }

  @Test
  void oneLargeOrSlowRequestIsNotLostInAFloodOfUsersAndKeys() {
    for (int i = 0; i < 50_000; i++) {
      request(i, "u" + i, "k" + i, 10, 1000);
    }
    request(SECOND - 1, "a", "large", 8 << 20, 1000);
    request(SECOND - 1, "b", "slow", 10, 5 * SECOND);

    assertThat(first(Kind.KEY, Measure.BYTES, 1, SECOND))
        .isEqualTo(new Row(key("large"), new Cost(1, 0, 8 << 20, 1000)));
    assertThat(first(Kind.KEY, Measure.TIME, 1, SECOND).subject()).isEqualTo(key("slow"));
    assertThat(sampler.last(1, SECOND)).hasSizeLessThanOrEqualTo(2 + 2 * 3 * CostTable.KEPT);
    assertThat(sampler.draw(SECOND, 0, 0)).as("the next second's first weight").isOne();
  }

  @Test
  void aQuietNodeCountsWholeSecondsExactlyAndForgetsThem() {
    for (int i = 0; i <= 200; i++) {
      request(i * SECOND / 2, "shop", "k", 3, 5);
    }

    assertThat(first(Kind.USER, Measure.REQUESTS, 10, 100 * SECOND).cost())
        .isEqualTo(new Cost(20, 0, 60, 100));
    assertThat(first(Kind.DATABASE, Measure.REQUESTS, 60, 100 * SECOND).cost().requests())
        .isEqualTo(120);
    assertThat(first(Kind.API, Measure.REQUESTS, 60, 160 * SECOND).cost().requests()).isOne();
    assertThat(sampler.last(60, 161 * SECOND)).isEmpty();
  }
}
