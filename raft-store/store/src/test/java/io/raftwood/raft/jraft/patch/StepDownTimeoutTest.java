package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.option.NodeOptions;
import org.junit.jupiter.api.Test;

class StepDownTimeoutTest {
  @Test
  void aLeaderResignsAfterTwoTimeoutsOfSilenceNotAfterLessThanOne() {
    assertThat(patience(new StepDownTimeout())).isEqualTo(4000);
    assertThat(patience(new NodeOptions())).isEqualTo(1800);
  }

  private static int patience(NodeOptions options) {
    options.setElectionTimeoutMs(2000);
    return options.getLeaderLeaseTimeoutMs();
  }
}
