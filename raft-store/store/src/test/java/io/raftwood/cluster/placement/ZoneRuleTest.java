package io.raftwood.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.Alarm;
import io.raftwood.admin.ClusterHealth;
import io.raftwood.admin.GroupHealth;
import io.raftwood.admin.ZoneHealth;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.ClusterMapCodec;
import io.raftwood.cluster.GroupPreference;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A letter is the zone of the node at its position. */
class ZoneRuleTest {
  private static final int ZONES = 3;

  @Test
  void everyAssignmentOfThreeZonesIsRepairedWithTheFewestMoves() {
    int assignments = 0;
    for (int nodes = 3; nodes <= 9; nodes++) {
      // The names of the zones do not matter, so the first node is always in a.
      for (int code = 0; code < Math.pow(ZONES, nodes - 1); code++) {
        String digits = Integer.toString(code + (int) Math.pow(ZONES, nodes), ZONES).substring(1);
        if (digits.chars().distinct().count() == ZONES) {
          assertRepaired(map(digits.replace('0', 'a').replace('1', 'b').replace('2', 'c'), 2));
          assignments++;
        }
      }
    }
    assertThat(assignments).isGreaterThan(8_000);
  }

  private static void assertRepaired(ClusterMap map) {
    ZoneRule rule = new ZoneRule(map);
    Set<String> all = names(map);
    for (GroupRecord group : new PlacementRules(map).placed(planner(map).repairZones().groups())) {
      List<String> before = map.group(group.name()).orElseThrow().voters();
      if (group.name().equals(ClusterMap.META_GROUP)) {
        List<String> seats = new MetaSeats(map, all, Set.copyOf(before), all).voters();
        assertThat(rule.breach("meta", seats)).as(map.nodes()::toString).isEmpty();
        assertThat(new MetaSeats(map, all, Set.copyOf(seats), all).voters())
            .hasSameElementsAs(seats);
        long pairs = rule.zones().stream().filter(zone -> rule.count(all, zone) >= 2).count();
        assertThat(seats).hasSize(pairs >= 2 ? 5 : 3);
      } else {
        assertThat(rule.breach(group.name(), group.voters())).as(map.nodes()::toString).isEmpty();
        assertThat(group.voters().stream().filter(node -> !before.contains(node)))
            .hasSize(rule.excess(before));
      }
    }
  }

  @Test
  void theHeirOfADrainedNodeIsInItsZone() {
    assertThat(planner(map("abcabc", 1)).drain("n3", false).groups())
        .contains(new GroupPreference("data-0", List.of("n1", "n2", "n6")));
  }

  @Test
  void aTableKeepsTheVoterOfTheThirdZone() {
    assertThat(planner(map("abca", 1)).lead(Map.of("data-0", List.of("n4", "n2"))).groups())
        .containsExactly(new GroupPreference("data-0", List.of("n4", "n2", "n3")));
  }

  @Test
  void metaDoesNotShrinkOntoAVoterThatIsDown() {
    ClusterMap map = map("aaabc", 1);

    assertThat(new MetaSeats(map, Set.of("n1", "n2", "n3", "n4"), names(map), names(map)).voters())
        .hasSize(5);
  }

  @Test
  void spreadingKeepsTheRuleAlthoughZonesDifferInSize() {
    ClusterMap map = map("aaaaabc", 6);

    assertThat(new PlacementRules(map).placed(planner(map).spread().groups()))
        .filteredOn(group -> !group.name().equals(ClusterMap.META_GROUP))
        .allMatch(group -> group.voters().containsAll(List.of("n6", "n7")));
  }

  @Test
  void leadersAreSpreadWithinThePreferredZoneAndTheNextOneFollows() {
    ClusterMap formed = map("abcabc", 6);
    ClusterMap map = formed.withLeaderZones(List.of("c", "a"));
    ZoneRule rule = new ZoneRule(map);

    assertThat(new PlacementRules(map).placed(planner(map).balanceLeaders().groups()))
        .filteredOn(group -> !group.name().equals(ClusterMap.META_GROUP))
        .extracting(group -> group.voters().stream().map(rule::zoneOf).toList())
        .containsOnly(List.of("c", "a", "b"));
  }

  @Test
  void aMapKeepsItsZonesInItsBytes() {
    ClusterMap map = map("abc", 1).withLeaderZones(List.of("b"));

    assertThat(ClusterMapCodec.decode(ClusterMapCodec.encode(map))).isEqualTo(map);
  }

  @Test
  void healthNamesWhatForbidsTheLossOfAZone() {
    assertThat(summary("abc", Map.of())).isEqualTo("One zone may fail.");
    assertThat(summary("aabc", Map.of())).endsWith("zone a has 2 of the 3 voters of data-0.");
    assertThat(summary("abc", Map.of("n1", "is down")))
        .endsWith("data-0 needs zone b while n1 cannot serve.");
    assertThat(new ZoneHealth(map("aabc", 1)).alarms())
        .extracting(Alarm::name)
        .contains("zone:data-0");
    assertThat(new ZoneHealth(map("aab", 1)).alarms()).isEmpty();
    assertThat(
            new ZoneHealth(InitialPlacement.of(Formations.of(3, 1)))
                .summary(new ClusterHealth(List.of())))
        .isEmpty();
  }

  private static String summary(String zones, Map<String, String> lacking) {
    GroupHealth group =
        new GroupHealth("data-0", Optional.of("n2"), List.of("n1", "n2", "n3"), lacking);
    return new ZoneHealth(map(zones, 1)).summary(new ClusterHealth(List.of(group))).orElseThrow();
  }

  private static ClusterMap map(String zones, int groups) {
    ClusterMap formed = InitialPlacement.of(Formations.of(zones.length(), groups));
    return formed.with(
        IntStream.range(0, zones.length())
            .mapToObj(at -> formed.nodes().get(at).withZone(zones.substring(at, at + 1)))
            .toList(),
        formed.groups());
  }

  private static PlacementPlanner planner(ClusterMap map) {
    return new PlacementPlanner(map, names(map));
  }

  private static Set<String> names(ClusterMap map) {
    return map.nodes().stream().map(NodeRecord::name).collect(Collectors.toSet());
  }
}
