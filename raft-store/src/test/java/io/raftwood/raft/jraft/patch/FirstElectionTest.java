package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Who waits longer than an election timeout before it stands for election. */
class FirstElectionTest {
  private static final int TIMEOUT = 100;
  private static final PeerId FIRST = new PeerId("127.0.0.1", 2);
  private static final PeerId SECOND = new PeerId("127.0.0.1", 1);

  @Test
  void inANewGroupAllButTheFirstVoterWait() {
    assertThat(addedWait(FIRST, 0)).isZero();
    assertThat(addedWait(SECOND, 0)).isEqualTo(TIMEOUT);
  }

  @Test
  void afterARestartNobodyWaits() {
    assertThat(addedWait(SECOND, 1)).isZero();
  }

  private static long addedWait(PeerId self, long term) {
    NodeImpl node = new NodeImpl("data-0", self);
    new PrivateField<Long>(NodeImpl.class, "currTerm").set(node, term);
    NodeOptions options = new NodeOptions();
    options.setElectionTimeoutMs(TIMEOUT);
    options.setInitialConf(new Configuration(List.of(FIRST, SECOND)));
    PrivateField<Long> silentSince = new PrivateField<>(NodeImpl.class, "lastLeaderTimestamp");
    long before = silentSince.of(node);
    FirstElection.leaveToFirstVoter(node, options);
    return silentSince.of(node) - before;
  }
}
