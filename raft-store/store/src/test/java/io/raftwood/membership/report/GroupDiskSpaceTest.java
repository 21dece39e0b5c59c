package io.raftwood.membership.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.admin.NodeStats;
import io.raftwood.cluster.ClusterMap;
import io.raftwood.cluster.GroupRecord;
import io.raftwood.fixtures.Formations;
import io.raftwood.membership.meta.ClusterDirectory;
import io.raftwood.raft.DiskSpace;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** As n1 sees it, which votes in data-0 with n2 and n3, and in data-2 with n2 to n5. */
class GroupDiskSpaceTest {
  private static final String CLUSTER = "c".repeat(32);

  private final ClusterDirectory directory = new ClusterDirectory();
  private long nanos = 1_000_000_000_000L;
  private final StatusBoard board = new StatusBoard(() -> nanos);
  private final GroupDiskSpace spaces = new GroupDiskSpace("n1", directory, board);

  @BeforeEach
  void begin() {
    directory.offer(
        new ClusterMap(
            CLUSTER,
            1,
            IntStream.rangeClosed(1, 5).mapToObj(Formations::node).toList(),
            List.of(
                new GroupRecord("data-0", 0, 300, List.of("n1", "n2", "n3"), List.of()),
                new GroupRecord("data-1", 300, 600, List.of("n2", "n3", "n4"), List.of()),
                new GroupRecord(
                    "data-2", 600, 1024, List.of("n5", "n4", "n3", "n2", "n1"), List.of()))));
  }

  @ParameterizedTest
  @CsvSource({
    // One follower without room is one that may fail: the others are a quorum.
    "AMPLE, AMPLE, AMPLE, AMPLE",
    "AMPLE, FULL, AMPLE, AMPLE",
    "SHORT, AMPLE, EXHAUSTED, SHORT",
    // Two are too many.
    "AMPLE, FULL, FULL, FULL",
    "AMPLE, FULL, EXHAUSTED, FULL",
    "AMPLE, SHORT, FULL, SHORT",
    "SHORT, EXHAUSTED, EXHAUSTED, EXHAUSTED",
    // The leader's own room counts in any case.
    "FULL, AMPLE, AMPLE, FULL",
    "EXHAUSTED, AMPLE, FULL, EXHAUSTED"
  })
  void aGroupHasTheRoomOfItsLeaderAndOfAQuorum(
      DiskSpace own, DiskSpace second, DiskSpace third, DiskSpace group) {
    report(2, second);
    report(3, third);
    spaces.look(own);
    assertThat(spaces.of("data-0")).isEqualTo(group);
  }

  @Test
  void ofFiveVotersTwoMayBeWithoutRoom() {
    for (int node = 2; node <= 5; node++) {
      report(node, node <= 3 ? DiskSpace.FULL : DiskSpace.AMPLE);
    }
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-2")).isEqualTo(DiskSpace.AMPLE);
    report(4, DiskSpace.FULL);
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-2")).isEqualTo(DiskSpace.FULL);
  }

  @Test
  void withASilentVoterTheOthersAreTheQuorum() {
    report(2, DiskSpace.FULL);
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.FULL);
    report(3, DiskSpace.AMPLE);
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.AMPLE);
    nanos += 4_000_000_000L;
    report(2, DiskSpace.FULL);
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.FULL);
  }

  @Test
  void silenceAloneIsNoWantOfRoom() {
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.AMPLE);
    report(2, DiskSpace.FULL);
    report(3, DiskSpace.FULL);
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.FULL);
    nanos += 4_000_000_000L;
    spaces.look(DiskSpace.AMPLE);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.AMPLE);
  }

  @Test
  void whatThisNodeDoesNotVoteInIsNotItsBusiness() {
    spaces.look(DiskSpace.EXHAUSTED);
    assertThat(spaces.of("data-0")).isEqualTo(DiskSpace.EXHAUSTED);
    assertThat(spaces.of("data-1")).isEqualTo(DiskSpace.AMPLE);
    assertThat(spaces.of("strange")).isEqualTo(DiskSpace.AMPLE);
  }

  private void report(int node, DiskSpace space) {
    board.accept(
        new NodeReport(
            CLUSTER,
            "n" + node,
            Formations.incarnation(node),
            1,
            List.of(),
            new NodeStats("", 1, 2, space)));
  }
}
