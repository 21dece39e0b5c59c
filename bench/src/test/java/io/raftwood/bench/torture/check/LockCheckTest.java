package io.raftwood.bench.torture.check;

import static io.raftwood.bench.torture.check.CheckResult.Status.FAILED;
import static io.raftwood.bench.torture.check.CheckResult.Status.PASSED;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class LockCheckTest {
  private final LockCheck check = new LockCheck();

  @BeforeEach
  void aHolderWrites() {
    check.acquired("a", 0, 7);
    check.wrote("a", 7, 0, false);
  }

  @Test
  void concurrentAcquisitionsMayReturnInAnyOrder() {
    check.acquired("a", 7, 12);
    check.acquired("a", 7, 9);
    check.acquired("b", 0, 9);
    check.wrote("a", 12, 7, false);
    check.wrote("a", 12, 12, true);
    assertThat(check.highestToken("a")).isEqualTo(12);
    assertThat(verdicts()).containsExactly(PASSED, PASSED);
  }

  @Test
  void aLowerTokenFails() {
    check.acquired("a", check.highestToken("a"), 6);
    assertThat(verdicts()).containsExactly(FAILED, PASSED);
  }

  @Test
  void aTokenOfTwoHoldersFails() {
    check.acquired("a", 0, 7);
    assertThat(verdicts()).containsExactly(FAILED, PASSED);
  }

  @Test
  void aWriteAfterThatOfALaterHolderFails() {
    check.wrote("a", 5, 7, false);
    assertThat(verdicts()).containsExactly(PASSED, FAILED);
  }

  @Test
  void aForeignWriteBetweenTwoOfOneHolderFails() {
    check.wrote("a", 7, 5, true);
    assertThat(verdicts()).containsExactly(PASSED, FAILED);
  }

  private List<CheckResult.Status> verdicts() {
    return check.results().stream().map(CheckResult::status).toList();
  }
}
