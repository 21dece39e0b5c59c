package io.raftwood.bench.torture.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.bytes.Bytes;
import io.raftwood.slot.Slot;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

class LargePutsTest {
  @Test
  void everyKeyBelongsToTheGroupThatIsMeant() {
    ObservedPlacement low = PlacementsTest.group("data-0", 0, 512);
    ObservedPlacement high = PlacementsTest.group("data-1", 512, 1024);
    Set<String> keys = new HashSet<>();
    for (int number = 0; number < 3; number++) {
      assertThat(Slot.of(Bytes.utf8(LargePuts.key(low, number)))).isLessThan(512);
      assertThat(Slot.of(Bytes.utf8(LargePuts.key(high, number)))).isGreaterThanOrEqualTo(512);
      keys.add(LargePuts.key(low, number));
      keys.add(LargePuts.key(high, number));
    }
    assertThat(keys).hasSize(6);
  }
}
