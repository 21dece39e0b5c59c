package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

/** A fault from second 100 to 130, with a bound of 10 s; gaps of up to 2 s are steady. */
class ServiceCheckTest {
  private final ServiceCheck check =
      new ServiceCheck(Duration.ofSeconds(10), Duration.ofSeconds(2));

  @Test
  void steadyServiceLosesNoTime() {
    serve("put", 90, 140);

    assertThat(verdict(100)).startsWith("PASSED service: 0.0 s without steady service, bound 10 s");
  }

  @Test
  void theSlowestProbeCounts() {
    serve("get", 103, 130);
    serve("put", 110, 130);

    assertThat(verdict(100)).startsWith("PASSED service: 10.0 s").endsWith("gap of 10.0 s in put");
  }

  @Test
  void serviceAfterTheBoundIsLate() {
    serve("get", 100, 130);
    serve("put", 111, 130);
    check.failed("put", "503 no-quorum");

    assertThat(verdict(100))
        .startsWith("FAILED service: 11.0 s")
        .endsWith("(last failure: 503 no-quorum); late: put");
  }

  @Test
  void aGapThatBeginsOnceQueuesAreFullCountsFromTheOnset() {
    serve("put", 100, 107, 111, 130);

    assertThat(verdict(100)).startsWith("FAILED service: 11.0 s").contains("gap of 4.0 s");
  }

  @Test
  void aSecondGapIsNotSteady() {
    serve("put", 103, 120, 123, 130);

    assertThat(verdict(100)).startsWith("FAILED service: 23.0 s");
  }

  @Test
  void successesBeforeAndAfterTheFaultProveNothing() {
    serve("put", 90, 99, 131, 140);

    assertThat(verdict(100))
        .startsWith("FAILED service: 30.0 s")
        .contains("until the fault was healed");
  }

  @Test
  void eachOnsetHasItsOwnBound() {
    serve("put", 103, 119, 124, 130);

    assertThat(verdict(100, 120)).startsWith("PASSED service: 4.0 s").contains("of 2 onsets");
  }

  @Test
  void aLaterOnsetExcusesNoGapThatWasOpen() {
    serve("put", 112, 130);

    assertThat(verdict(100, 110)).startsWith("FAILED service: 12.0 s");
  }

  /** A success in each second of the {@code ranges}, which are pairs of first and last. */
  private void serve(String probe, int... ranges) {
    check.expect(probe);
    for (int i = 0; i < ranges.length; i += 2) {
      for (int second = ranges[i]; second <= ranges[i + 1]; second++) {
        check.succeeded(probe, nanos(second));
      }
    }
  }

  private String verdict(int... onsets) {
    return check
        .result(
            "service", Arrays.stream(onsets).mapToObj(ServiceCheckTest::nanos).toList(), nanos(130))
        .toString();
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }
}
