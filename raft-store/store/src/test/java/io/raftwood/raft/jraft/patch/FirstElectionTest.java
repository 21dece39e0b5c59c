package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who waits more, or less, than an election timeout before it stands for election. */
class FirstElectionTest {
  private static final int TIMEOUT = 100;
  private static final PeerId FIRST = new PeerId("127.0.0.1", 2);
  private static final PeerId SECOND = new PeerId("127.0.0.1", 1);

  @Test
  void inANewGroupTheFirstVoterStandsAtOnceAndTheOthersWaitLonger() {
    assertThat(addedWait(FIRST, 0)).isEqualTo(-TIMEOUT);
    assertThat(addedWait(SECOND, 0)).isEqualTo(TIMEOUT);
  }

  @Test
  void afterARestartAllWaitOneTimeout() {
    assertThat(addedWait(FIRST, 1)).isZero();
    assertThat(addedWait(SECOND, 1)).isZero();
  }

  /** It comes back as a new incarnation, which is told of no founders. */
  @Test
  void aWipedFirstVoterDoesNotStandAtOnce() {
    assertThat(addedWait(FIRST, 0, List.of())).isZero();
  }

  private static long addedWait(PeerId self, long term) {
    return addedWait(self, term, List.of(FIRST, SECOND));
  }

  private static long addedWait(PeerId self, long term, List<PeerId> founders) {
    NodeImpl node = new NodeImpl("data-0", self);
    new PrivateField<Long>(NodeImpl.class, "currTerm").set(node, term);
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(TIMEOUT);
    options.setInitialConf(new Configuration(founders));
    PrivateField<Long> silentSince = new PrivateField<>(NodeImpl.class, "lastLeaderTimestamp");
    long before = silentSince.of(node);
    FirstElection.leaveToFirstVoter(node, options);
    return silentSince.of(node) - before;
  }
}
