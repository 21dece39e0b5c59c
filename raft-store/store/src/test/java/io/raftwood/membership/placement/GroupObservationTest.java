package io.raftwood.membership.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.raftwood.raft.PeerId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class GroupObservationTest {
  private static final PeerId A = new PeerId("a", 1, 0);
  private static final PeerId B = new PeerId("b", 1, 0);
  private static final PeerId C = new PeerId("c", 1, 0);
  private static final List<PeerId> VOTERS = List.of(A, B, C);
  private static final Map<PeerId, Long> CAUGHT_UP = Map.of(A, 9L, B, 9L, C, 9L);

  @Test
  void theSuccessorIsTheFirstOtherVoterThatIsFit() {
    assertThat(successor(CAUGHT_UP, Set.of(), Set.of())).contains(B);
    assertThat(successor(CAUGHT_UP, Set.of(B), Set.of(C))).contains(C);
    assertThat(successor(CAUGHT_UP, Set.of(), Set.of(B))).contains(C);
    assertThat(successor(Map.of(A, 9L, B, 8L, C, 9L), Set.of(), Set.of())).contains(C);
  }

  @Test
  void aVoterThatIsDownIsNoSuccessor() {
    assertThat(successor(Map.of(A, 9L, C, 1L), Set.of(C), Set.of(C))).contains(C);
    assertThat(successor(Map.of(A, 9L), Set.of(), Set.of())).isEmpty();
  }

  private static Optional<PeerId> successor(
      Map<PeerId, Long> applied, Set<PeerId> full, Set<PeerId> warming) {
    return new GroupObservation(new GroupPlacement(VOTERS, List.of()), A, 9, applied, full, warming)
        .successor(A, VOTERS);
  }
}
