package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bench.fixtures.LoopbackServer;
import io.raftwood.bench.torture.check.CheckResult;
import io.raftwood.bench.torture.timeline.Timeline;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What is said of a store that tells its changes, and of one that keeps one to itself. */
class WatchWorkloadTest {
  private static final int CLIENTS = 8;
  private static final int STEPS = 150;

  @Test
  void whereEveryChangeIsToldNothingIsWrong() throws IOException {
    assertThat(results(0)).hasSize(3).allMatch(CheckResult::green);
  }

  @Test
  void aChangeThatIsNotToldIsNoticed() throws IOException {
    List<CheckResult> results = results(100);
    assertThat(results.get(1).status()).isEqualTo(CheckResult.Status.FAILED);
    assertThat(results.get(1).detail()).contains(" in place of ");
  }

  private static List<CheckResult> results(int dropped) throws IOException {
    try (LoopbackServer one = new LoopbackServer(new WatchedStore(dropped)::response)) {
      Endpoints endpoints =
          new Endpoints(
              List.of(one.address(), one.address()), Duration.ofSeconds(30), new Timeline(), 7);
      WatchWorkload workload = new WatchWorkload();
      workload.prepare(endpoints);
      List<Workload.Client> clients = new ArrayList<>();
      for (int number = 0; number < CLIENTS; number++) {
        clients.add(workload.client(endpoints, number));
      }
      for (int step = 0; step < STEPS; step++) {
        clients.forEach(Workload.Client::step);
      }
      clients.forEach(Workload.Client::close);
      workload.finish(endpoints);
      return workload.check();
    }
  }
}
