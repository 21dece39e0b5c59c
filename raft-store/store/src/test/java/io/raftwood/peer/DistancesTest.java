package io.raftwood.peer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DistancesTest {
  private final Distances distances = new Distances();

  @Test
  void aNewAddressDisplacesOnlyThoseThatHaveFallenSilent() {
    long later = 2 * Distance.PERIOD_NANOS;
    reply(1, 0, 10);
    reply(2, later - 1, 10);
    reply(3, later, 10);

    assertThat(reply(1, later, 50)).as("its shorter time is forgotten").isEqualTo(50);
    assertThat(reply(2, later, 50)).isEqualTo(10);
  }

  private long reply(int port, long now, long took) {
    NodeAddress address = new NodeAddress("127.0.0.1", port);
    distances.sample(address, now - took, now);
    return distances.nanos(address, now);
  }
}
