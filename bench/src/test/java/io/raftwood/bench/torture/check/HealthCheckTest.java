package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A fault from second 0 to 30, with a bound of 10 s. */
class HealthCheckTest {
  private static final long SECOND = 1_000_000_000;
  private static final Optional<String> SPARE = Optional.of("One node may fail.");

  private final HealthCheck check = new HealthCheck();

  @Test
  void onlyResponsesBetweenTheBoundAndTheHealingAreJudged() {
    check.expect("n2");
    check.saw("n2", 9 * SECOND, 11 * SECOND, SPARE);
    check.saw("n2", 15 * SECOND, 15 * SECOND, Optional.empty());
    check.saw("n2", 29 * SECOND, 31 * SECOND, SPARE);

    assertThat(verdict()).hasValue("PASSED health: true at n2");
  }

  @Test
  void oneUntruthFails() {
    check.expect("n2");
    check.saw("n2", 15 * SECOND, 15 * SECOND, Optional.empty());
    check.saw("n2", 20 * SECOND, 20 * SECOND, SPARE);

    assertThat(verdict())
        .hasValue(
            "FAILED health: n2 said 'One node may fail.' after 20.0 s, untrue in 1 of 2 responses");
  }

  @Test
  void aNodeThatNeverRespondsFails() {
    check.expect("n2");

    assertThat(verdict()).hasValue("FAILED health: n2 gave no response");
  }

  @Test
  void withoutAQuestionThereIsNoVerdict() {
    assertThat(verdict()).isEmpty();
  }

  private Optional<String> verdict() {
    return check.result("health", 0, 10 * SECOND, 30 * SECOND).map(CheckResult::toString);
  }
}
