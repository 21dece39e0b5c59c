package io.raftwood.bench.torture.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class PlacementsTest {
  static ObservedPlacement group(String name, int first, int end, String... voters) {
    return new ObservedPlacement(
        name, first, end, true, List.of(voters), List.of(voters), List.of());
  }

  @Test
  void aChildInheritsTheFirstVotersOfItsParentAndAnOlderMapChangesNothing() {
    Placements placements = new Placements(List.of(), node -> true);
    ObservedPlacement high = group("data-1", 512, 1024, "n3", "n4");
    List<ObservedPlacement> before = List.of(group("data-0", 0, 512, "n1", "n2"), high);
    List<ObservedPlacement> after =
        List.of(group("data-0", 0, 9, "n1"), group("data-2", 9, 512, "n1"), high);
    placements.remember(before);
    List.of(before, after, before).forEach(placements::noteSplits);
    assertThat(placements.dataGroups()).isEqualTo(after);
    assertThat(placements.firstVoters("data-2")).containsExactly("n1", "n2");
  }

  @Test
  void aSlotWithoutAnOwnerOrWithTwoIsNoticed() {
    for (int end = 511; end <= 513; end++) {
      List<ObservedPlacement> groups = List.of(group("data-0", 0, end), group("data-1", 512, 1024));
      assertThat(ObservedPlacement.coverEachSlotOnce(groups)).isEqualTo(end == 512);
    }
  }
}
