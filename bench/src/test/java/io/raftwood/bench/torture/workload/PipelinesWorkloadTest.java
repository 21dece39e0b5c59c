package io.raftwood.bench.torture.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

/** Which replies to a backward read of the chain are in order. */
class PipelinesWorkloadTest {
  private static final Object NIL = List.of();
  private static final Object ERROR = new RedisConnection.Refusal("TRYAGAIN nothing was done");

  @Test
  void theChainMayEndAnywhereAndErrorsProveNothing() {
    assertThat(PipelinesWorkload.violation(List.of(NIL, 0L, "1", 1L))).isEmpty();
    assertThat(PipelinesWorkload.violation(List.of(ERROR, NIL, "1", ERROR))).isEmpty();
  }

  @Test
  void aKeyMustNotBeAbsentAfterANewerOneWasFound() {
    assertThat(PipelinesWorkload.violation(List.of("1", ERROR, 0L, "1")))
        .contains("read 3 took effect before an earlier one");
    assertThat(PipelinesWorkload.violation(List.of(1L, NIL, "1"))).isPresent();
  }

  @Test
  void theAcknowledgedKeyMustBeFound() {
    assertThat(PipelinesWorkload.violation(List.of(NIL, NIL)))
        .contains("an acknowledged key is missing");
  }
}
