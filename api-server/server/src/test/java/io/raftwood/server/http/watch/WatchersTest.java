package io.raftwood.server.http.watch;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.raftwood.memory.ByteBudget;
import io.raftwood.server.client.settings.WatchSettings;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchersTest {
  private final Watchers watchers =
      new Watchers(
          new WatchSettings(9, 9, Duration.ofSeconds(10), 30 << 20),
          new ByteBudget(1 << 30),
          new PrometheusRegistry());

  @Test
  void aWatcherThatHasWaitedForMemoryIsNotPressedToGiveItBackOnItsOwnAccount() {
    Watchers.Registration first = enter();
    Watchers.Registration second = enter();
    assertThat(first.memory().tryTake(20 << 20)).isTrue();
    assertThat(second.memory().tryTake(20 << 20)).isFalse();

    first.leave();

    assertThat(second.memory().tryTake(20 << 20)).isTrue();
    assertThat(second.isCrowded()).isFalse();
  }

  private Watchers.Registration enter() {
    return watchers.enter(Optional.empty(), 0, groups -> QuorumProbes.Contact.CURRENT);
  }
}
