package io.raftwood.raft.jraft.patch;

import static io.raftwood.raft.jraft.patch.LeaderFixture.mended;
import static io.raftwood.raft.jraft.patch.LeaderFixture.plain;
import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Who must answer before the leader {@code a} may answer a read. */
class ReadConfirmationTest {
  /**
   * {@code few} could not keep others from electing a leader; plain JRaft takes them for enough.
   */
  @ParameterizedTest(name = "from {1} to {0}")
  @CsvSource({
    "abd, abc, d, b",
    "a, abc, '', b",
    "ade, abc, de, ce",
    "d, abc, '', dbc",
    "bcd, '', b, bd",
    "bc, '', b, bc",
  })
  void aMajorityOfTheNewAndOfTheOldVotersConfirmsARead(
      String voters, String oldVoters, String few, String enough) {
    char reader = voters.charAt(0);
    assertThat(mended(voters, oldVoters).followedBy(few).confirmsFor(reader)).isFalse();
    assertThat(mended(voters, oldVoters).followedBy(enough).confirmsFor(reader)).isTrue();
    assertThat(plain(voters, oldVoters).followedBy(few).confirmsFor(reader)).isTrue();
  }

  @ParameterizedTest(name = "from {1} to {0}")
  @CsvSource({"abd, abc, d, b", "a, abc, '', b", "ade, abc, de, ce", "bcd, '', b, bd"})
  void theSameMajoritiesConfirmAReadThatWakesNoThread(
      String voters, String oldVoters, String few, String enough) {
    char reader = voters.charAt(0);
    LeaderFixture leader = mended(voters, oldVoters).followedBy(few);
    assertThat(leader.confirmsFor(reader)).isFalse();
    assertThat(leader.confirmsAtOnceFor(reader)).contains(false);
    assertThat(leader.followedBy(enough).confirmsAtOnceFor(reader)).contains(true);
  }

  @Test
  void whatNeedsTheLogOrAReplicatorIsLeftToAThreadThatMayWait() {
    LeaderFixture leader = mended("abc", "").followedBy("bc");
    assertThat(leader.confirmsAtOnceFor('a')).as("is anything committed in the term?").isEmpty();
    assertThat(leader.confirmsFor('b')).isTrue();
    assertThat(leader.confirmsAtOnceFor('a')).contains(true);
    assertThat(leader.confirmsAtOnceFor('b')).contains(true);
    assertThat(leader.confirmsAtOnceFor('x')).isEmpty();

    leader.commits();
    assertThat(leader.confirmsAtOnceFor('a')).contains(true);
    assertThat(leader.confirmsAtOnceFor('b')).as("it must be told of the commit").isEmpty();

    leader.electedAgain();
    assertThat(leader.confirmsAtOnceFor('a')).isEmpty();
  }

  @Test
  void aNetworkThreadDoesNotWaitForTheLeadersLock() {
    LeaderFixture leader = mended("abc", "").followedBy("bc");
    assertThat(leader.confirmsFor('b')).isTrue();
    Lock lock = new PrivateField<Lock>(NodeImpl.class, "writeLock").of(leader.node);
    lock.lock();
    try {
      assertThat(
              CompletableFuture.supplyAsync(
                      () -> leader.confirmsAtOnceFor('b'), Thread.ofPlatform().daemon()::start)
                  .join())
          .isEmpty();
    } finally {
      lock.unlock();
    }
    assertThat(leader.confirmsAtOnceFor('b')).contains(true);
  }

  @Test
  void aVoterWithoutAConnectionIsNotAskedAtOnceAndConfirmsNothing() {
    LeaderFixture leader = mended("abcde", "").followedBy("bcde");
    assertThat(leader.confirmsFor('b')).isTrue();
    assertThat(leader.unconnected("cd").confirmsAtOnceFor('a')).contains(true);
    assertThat(leader.unconnected("e").confirmsAtOnceFor('a')).contains(false);
    assertThat(leader.confirmsAtOnceFor('b')).isEmpty();
    assertThat(leader.unconnected("b").confirmsAtOnceFor('a')).isEmpty();
  }

  @Test
  void aLeaderThatIsTheOnlyVoterAsksNobody() {
    LeaderFixture leader = mended("a", "");
    assertThat(leader.confirmsFor('a')).isTrue();
    assertThat(leader.asked).isEmpty();
  }

  @Test
  void whoFollowsConfirmsWhateverItHasInItsLogAndWhoKnowsAnotherTermDoesNot() {
    LeaderFixture leader = mended("abc", "");
    leader.replies('b', 6, false);
    assertThat(leader.confirmsFor('a')).isFalse();
    leader.replies('c', 5, false);
    assertThat(leader.confirmsFor('a')).isTrue();
  }

  /** In a group of three, the leader and the follower that asks are a majority. */
  @Test
  void aVoterConfirmsItsOwnReadByAskingAndIsToldOfEachCommitOnce() {
    LeaderFixture leader = mended("abc", "");
    assertThat(leader.confirmsFor('b')).isTrue();
    assertThat(leader.confirmsFor('b')).isTrue();
    assertThat(leader.asked).singleElement().matches(peer -> peer.getPort() == 'b');
    assertThat(leader.confirmsFor('a')).as("the question counts once only").isFalse();
  }

  @Test
  void theVoterThatAsksCountsOnceAndOnlyWhereItVotes() {
    assertThat(mended("abcde", "").followedBy("b").confirmsFor('b')).isFalse();
    assertThat(mended("abcde", "").followedBy("c").confirmsFor('b')).isTrue();
    assertThat(mended("abd", "abc").followedBy("d").confirmsFor('d')).isFalse();
    assertThat(mended("abd", "abc").followedBy("c").confirmsFor('c')).isFalse();
    assertThat(mended("abd", "abc").confirmsFor('b')).isTrue();
  }

  /** Else it would wait for the next regular heartbeat before it knows of the newest commit. */
  @Test
  void aLearnerThatReadsGetsAHeartbeatWhichConfirmsNothing() {
    LeaderFixture leader = mended("abc", "").withLearner('l').followedBy("l");
    assertThat(leader.confirmsFor('a')).isFalse();
    assertThat(leader.asked).noneMatch(peer -> peer.getPort() == 'l');
    assertThat(leader.confirmsFor('l')).isFalse();
    assertThat(leader.asked).anyMatch(peer -> peer.getPort() == 'l');
    assertThat(leader.followedBy("b").confirmsFor('l')).isTrue();
  }

  /** It may be the only other one that is up. */
  @Test
  void aVoterThatIsFarBehindConfirms() {
    assertThat(mended("abc", "").followedBy("b").farBehind("b").confirmsFor('a')).isTrue();
    assertThat(plain("abc", "").followedBy("b").farBehind("b").confirmsFor('a')).isFalse();
  }

  @Test
  void aLeaderAnswersNothingBeforeItHasCommittedInItsTermNorToStrangers() {
    assertThat(mended("abc", "").followedBy("bc").newlyElected().confirmsFor('a')).isFalse();
    assertThat(mended("a", "").newlyElected().confirmsFor('a')).isFalse();
    assertThat(mended("abc", "").followedBy("bc").confirmsFor('x')).isFalse();
  }
}
