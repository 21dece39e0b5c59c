package io.raftwood.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.PeerId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

class HousekeepingTest {
  @Test
  void replicasTakeTheirSnapshotsInTurnHoweverEachListsTheVoters() {
    List<PeerId> voters =
        List.of(
            new PeerId("10.0.0.2", 9082, 0),
            new PeerId("10.0.0.1", 9082, 1),
            new PeerId("10.0.0.3", 9082, 0),
            new PeerId("10.0.0.3", 9083, 0));
    List<PeerId> reversed = new ArrayList<>(voters);
    Collections.reverse(reversed);
    assertThat(voters)
        .extracting(voter -> Housekeeping.turn(voter, reversed))
        .containsExactly(0.25, 0.0, 0.5, 0.75);
    assertThat(voters)
        .extracting(voter -> Housekeeping.turn(voter, voters))
        .containsExactly(0.25, 0.0, 0.5, 0.75);
  }

  @Test
  void whoDoesNotVoteWaitsForAWholeTurn() {
    PeerId learner = new PeerId("10.0.0.9", 9082, 0);
    assertThat(Housekeeping.turn(learner, List.of(new PeerId("10.0.0.1", 9082, 0)))).isZero();
    assertThat(Housekeeping.turn(learner, List.of())).isZero();
  }
}
