package io.raftwood.bench.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.wire.Dialect;
import io.raftwood.bench.wire.LoadMix;
import io.raftwood.bench.wire.RequestShape;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The steps of a curve. */
class LoadCurveTest {
  @Test
  void noThreadOfAStepDrawsTheKeysOfAnotherStep() {
    LoadPlan.Workload workload =
        new LoadPlan.Workload(
            LoadMix.records(0),
            new RequestShape(Optional.empty(), 1000, 10, 7),
            KeyDistribution.uniform,
            true,
            Dialect.HUSTDB);
    Duration second = Duration.ofSeconds(1);
    LoadPlan last =
        new LoadPlan(
            List.of(InetSocketAddress.createUnresolved("localhost", 1)),
            16,
            1,
            2,
            workload,
            new LoadPlan.Timing(second, second, second, 0));

    assertThat(LoadCurve.steps(last))
        .extracting(step -> step.workload().shape().seed())
        .as("two threads take two seeds; the last step has the one that was asked for")
        .containsExactly(11L, 9L, 7L);
  }
}
