package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the replica {@code a} takes for committed that JRaft has just started. */
class CommittedAtStartTest {
  @ParameterizedTest(name = "from {1} to {0}")
  @CsvSource({"a, '', true", "b, '', false", "a, abc, false", "abc, '', true"})
  void onlyTheSingleVoterKnowsByItselfWhatIsCommitted(
      String voters, String oldVoters, boolean stays) {
    LeaderFixture replica = LeaderFixture.plain(voters, oldVoters);
    assertThat(replica.committed()).isEqualTo(LeaderFixture.COMMITTED);
    CommittedAtStart.correct(replica.node);
    assertThat(replica.committed()).isEqualTo(stays ? LeaderFixture.COMMITTED : 0);
  }
}
