package io.raftwood.server.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.raftwood.fixtures.Await;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** A stop that comes during a start. */
class LifecycleThreadTest {
  @Test
  void theCloseWaitsForAReplicaThatIsBeingStartedAndLetsNoOtherStart() {
    Thread closer = Thread.currentThread();
    AtomicBoolean started = new AtomicBoolean();
    LifecycleThread lifecycle = new LifecycleThread("lifecycle");
    lifecycle.execute(() -> {
      Await.until(
          Duration.ofMinutes(1),
          () -> "nobody waits",
          () -> closer.getState() == Thread.State.TIMED_WAITING);
      started.set(true);
    });
    lifecycle.close();
    assertThat(started).isTrue();
    assertThatThrownBy(() -> lifecycle.execute(() -> {}))
        .isInstanceOf(RejectedExecutionException.class);
  }
}
