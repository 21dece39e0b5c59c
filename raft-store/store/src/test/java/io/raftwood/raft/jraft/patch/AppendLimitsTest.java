package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.option.RaftOptions;
import org.junit.jupiter.api.Test;

class AppendLimitsTest {
  private final AppendLimits limits = new AppendLimits();
  private final int usual = new RaftOptions().getMaxReplicatorInflightMsgs();

  @Test
  void manySmallMessagesMayBeUnderWay() {
    for (int i = 0; i < 100; i++) {
      assertThat(limits.sending(1000)).isLessThan(1000);
    }
    assertThat(limits.getMaxReplicatorInflightMsgs()).isEqualTo(usual);
  }

  @Test
  void largeOnesAreFewAndHaveMoreTime() {
    long large = 32L << 20;
    assertThat(limits.sending(large)).isGreaterThan(30_000);
    assertThat(limits.getMaxReplicatorInflightMsgs()).isEqualTo(1);
    limits.sent(large);
    assertThat(limits.getMaxReplicatorInflightMsgs()).isEqualTo(usual);
  }

  @Test
  void aBacklogToStandbysNeitherThrottlesTheVotersNorExcusesTheirLinks() {
    AppendLimits standbys = limits.forStandbys();
    long large = 1L << 40;

    standbys.sending(large);

    assertThat(standbys.getMaxReplicatorInflightMsgs()).isEqualTo(1);
    assertThat(limits.getMaxReplicatorInflightMsgs()).isEqualTo(usual);
    assertThat(AppendLimits.allowance().toDays()).isZero();
  }
}
