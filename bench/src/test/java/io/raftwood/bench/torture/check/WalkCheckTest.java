package io.raftwood.bench.torture.check;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WalkCheckTest {
  @Test
  void whatChangesDuringAWalkMayComeOrNot() {
    assertThat(violation("lasting")).isEmpty();
    assertThat(violation("added", "lasting", "removed")).isEmpty();
  }

  @Test
  void missingRepeatedAndUnknownNamesAreNoticed() {
    assertThat(violation("added")).contains("lasting is missing");
    assertThat(violation("lasting", "lasting")).contains("lasting comes twice");
    assertThat(violation("lasting", "other")).contains("other should not exist");
  }

  private static Optional<String> violation(String... shown) {
    WalkCheck walk = new WalkCheck(List.of("lasting", "removed"));
    walk.changed(List.of("added", "removed"));
    walk.page(List.of(shown));
    return walk.violation();
  }
}
