package io.raftwood.server.redis.connection;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class BarrierAllowanceTest {
  private final BarrierAllowance allowance = new BarrierAllowance(0);

  @Test
  void aBusyClientPaysOnlyForAMinuteAfterANewSubscriber() {
    assertThat(takenOfAThousand(0)).isEqualTo(BarrierAllowance.PER_SECOND);
    assertThat(takenOfAThousand(1)).isEqualTo(BarrierAllowance.PER_SECOND);

    allowance.newSubscriber(SECONDS.toNanos(1));

    assertThat(takenOfAThousand(60)).isEqualTo(1_000);
    assertThat(takenOfAThousand(61)).isEqualTo(BarrierAllowance.PER_SECOND);
  }

  private long takenOfAThousand(int second) {
    return IntStream.range(0, 1_000)
        .filter(i -> allowance.tryTake(SECONDS.toNanos(second)))
        .count();
  }
}
