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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is said of a store that does as it says, and of those that do not. */
class ObjectsWorkloadTest {
  private static final int CLIENTS = 5;
  private static final int STEPS = 150;

  @Test
  void whereEveryAnswerIsTrueNothingIsWrong() throws IOException {
    List<CheckResult> results = results(StoredObjects.Defect.NONE, 40, Duration.ofSeconds(30));
    assertThat(results).hasSize(2).allMatch(result -> result.status() == CheckResult.Status.PASSED);
  }

  @ParameterizedTest
  @CsvSource({
    "LOSES_AN_ADDITION, 40, VIOLATION",
    "DOES_WHAT_IT_REFUSES, 40, VIOLATION",
    "EXPIRES_NEVER, 40, VIOLATION",
    "EXPIRES_EARLY, 60000, has expired too early",
    "EXPIRES_IN_PART, 40, has expired in part",
    "EXPIRES_OTHER_FIELDS, 1, VIOLATION",
    "COMES_BACK, 1, had expired and is back",
    "EXPIRES_NEVERTHELESS, 500, VIOLATION"
  })
  void aDefectIsNoticed(StoredObjects.Defect defect, int lifetimeMax, String told)
      throws IOException {
    assertThat(results(defect, lifetimeMax, Duration.ofMillis(600)))
        .filteredOn(result -> result.status() == CheckResult.Status.FAILED)
        .anySatisfy(result -> assertThat(result.detail()).contains(told));
  }

  private static List<CheckResult> results(
      StoredObjects.Defect defect, int lifetimeMax, Duration patience) throws IOException {
    try (LoopbackServer one = LoopbackServer.ofLines(new StoredObjects(defect)::response)) {
      Endpoints endpoints =
          new Endpoints(
              List.of(),
              List.of(one.address(), one.address()),
              Duration.ofSeconds(30),
              new Timeline(),
              7);
      ObjectsWorkload workload = new ObjectsWorkload(lifetimeMax, patience);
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
