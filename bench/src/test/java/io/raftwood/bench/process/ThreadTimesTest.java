package io.raftwood.bench.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.List;
import org.junit.jupiter.api.Test;

class ThreadTimesTest {
  @Test
  void aLapHasOnlyTheTimeSinceTheLast() throws IOException {
    long own = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
    ThreadTimes times = new ThreadTimes(List.of(ProcessHandle.current().pid()));

    long first = times.lap();

    assertThat(first).isGreaterThanOrEqualTo(own);
    assertThat(times.lap()).isBetween(0L, first - 1);
  }

  @Test
  void aProcessThatDoesNotRunIsAnError() {
    assertThatIOException()
        .isThrownBy(new ThreadTimes(List.of(0L))::lap)
        .withMessage("process 0 does not run");
  }
}
