package io.raftwood.bench.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.raftwood.bench.load.LoadReport;
import io.raftwood.bench.servers.ComparedWorkload;
import io.raftwood.bench.servers.FloorPeer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The comparison on the one peer that is always there. */
class CompareRunTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  @Test
  void whatStoresNothingIsMeasuredWithoutRecords() throws Exception {
    CompareRun.Settings settings =
        new CompareRun.Settings(List.of(2), 20_000, 100, 1, SHORT, SHORT, 0, true);
    try (FloorPeer floor = FloorPeer.start()) {
      Map<CompareRun.Cell, List<LoadReport>> reports =
          new CompareRun(settings, line -> {})
              .run(List.of(ComparedWorkload.GET_PLAIN), List.of(floor));
      CompareRun.Cell cell = new CompareRun.Cell(ComparedWorkload.GET_PLAIN, floor.name(), 2);
      assertEquals(1, reports.get(cell).size(), "rounds");
    }
  }
}
