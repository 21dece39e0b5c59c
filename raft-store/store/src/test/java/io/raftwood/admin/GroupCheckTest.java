package io.raftwood.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupCheckTest {
  /** The hashes of the nodes 0, 1, ...; a dash for none. The first nodes vote. */
  @ParameterizedTest
  @CsvSource({
    "aaa, 3, 0, true",
    "baa, 3, 0, false",
    "aab, 3, 0, true",
    "aa-, 3, 0, true",
    "ab-, 3, 0,",
    "abc, 3, 0,",
    "-aa, 3, 0,",
    "ab, 2, 0,",
    "a, 1, 0, true",
    "aab-b, 3, 4, false",
    "ab-bb, 3, 0,"
  })
  void onlyAMajorityOfVotersDecides(String hashes, int voters, String node, Boolean agrees) {
    List<GroupCheck.ReplicaHash> replicas =
        IntStream.range(0, hashes.length())
            .mapToObj(i ->
                new GroupCheck.ReplicaHash(
                    "" + i, Optional.of("" + hashes.charAt(i)).filter(h -> !h.equals("-")), 0, ""))
            .toList();
    List<String> voting = IntStream.range(0, voters).mapToObj(String::valueOf).toList();
    assertThat(new GroupCheck("g", 1, replicas).agreesWithMajority(node, voting))
        .isEqualTo(Optional.ofNullable(agrees));
  }
}
