package io.raftwood.cluster.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.MemberState;
import io.raftwood.cluster.NodeRecord;
import io.raftwood.cluster.formation.InitialPlacement;
import io.raftwood.fixtures.Formations;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Nodes are digits. The map wants data-0 and the meta group on n1 to n3. */
class MetaSeatsTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "an added node only learns,                     1234,   123,   123,   0, 123",
    "also beside a dead voter,                      134,    123,   123,   0, 123",
    "two make five if all are up,                   12345,  123,   123,   0, 12345",
    "but not beside a dead voter,                   1345,   123,   123,   0, 123",
    "a voter of a data group gets a seat,           1234,   123,   124,   0, 1234",
    "but is not made necessary,                     134,    123,   134,   0, 123",
    "two of them make five beside a dead voter,     1345,   123,   145,   0, 12345",
    "an heir takes the seat of a draining node,     134,    123,   134,   2, 134",
    "a spare does not,                              134,    123,   13,    2, 123",
    "an even number is filled up with a live node,  12346,  1234,  123,   0, 12346",
    "a seat that was not taken in time is withdrawn, 12,    12,    12,    0, 12",
    "a voter that is down keeps its seat,           12456,  12345, 12456, 0, 12345",
  })
  void seats(
      String rule, String live, String voting, String dataVoters, int draining, String expected) {
    ClusterMap formed = InitialPlacement.of(Formations.of(3, 1));
    List<NodeRecord> nodes =
        IntStream.rangeClosed(1, 6)
            .mapToObj(n ->
                Formations.node(n).with(n == draining ? MemberState.DRAINING : MemberState.ACTIVE))
            .toList();
    ClusterMap map = new ClusterMap(formed.clusterId(), 1, nodes, formed.groups());

    assertThat(new MetaSeats(map, names(live), names(voting), names(dataVoters)).voters())
        .containsExactlyInAnyOrderElementsOf(names(expected));
  }

  private static Set<String> names(String digits) {
    return digits.chars().mapToObj(digit -> "n" + (char) digit).collect(Collectors.toSet());
  }
}
