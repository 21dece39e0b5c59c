package io.raftwood.server.samples;

import static io.raftwood.server.samples.Samples.follower;
import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.NodeSample;
import java.util.List;
import org.junit.jupiter.api.Test;

class SampleStoreTest {
  private long now = 1_000_000;
  private final SampleStore store = new SampleStore(() -> now);

  @Test
  void keepsOneSampleOfEachNodeAndStepForAnHour() {
    for (int step = 0; step < 2_000; step++) {
      now += NodeSample.STEP_SECONDS;
      store.add(List.of(follower("n1", now), follower("n2", now), follower("n1", now)));
    }
    assertThat(store.after(0)).hasSize(2 * 720).startsWith(follower("n1", now - 3_595));
  }

  @Test
  void aStepIsShownOnceTheOthersHadTimeToReportIt() {
    store.add(List.of(follower("n1", now)));
    assertThat(store.settled()).isEmpty();
    now += SampleStore.SETTLING_SECONDS;
    assertThat(store.settled()).hasSize(1);
  }

  @Test
  void wrongClocksFillNothing() {
    store.add(List.of(follower("n1", now), follower("n2", 5), follower("n3", Long.MAX_VALUE)));
    assertThat(store.after(0)).containsExactly(follower("n1", now));
    assertThat(store.after(Long.MAX_VALUE)).isEmpty();

    now -= 600;
    store.add(List.of(follower("n1", now)));
    assertThat(store.after(0)).containsExactly(follower("n1", now));
    assertThat(store.newest("n1")).isEqualTo(now);
  }
}
