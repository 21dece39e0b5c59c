package io.raftwood.raft.jraft.patch;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import io.raftwood.fixtures.Await;
import io.raftwood.fixtures.InProcessCluster;
import org.junit.jupiter.api.Test;

/** How long a voter waits before it looks again, or stands again. */
class ElectionTimerTest {
  private static final int TIMEOUT = 100;

  private final NodeImpl node = new NodeImpl("data-0", null);
  private final RepeatedTimer looks = timer("electionTimer");
  private final RepeatedTimer elections = timer("voteTimer");
  private final NodeOptions options = new NodeOptions();

  private RepeatedTimer timer(String field) {
    RepeatedTimer timer =
        new RepeatedTimer(field, TIMEOUT) {
          @Override
          protected void onTrigger() {
            // It is never started.
          }
        };
    new PrivateField<RepeatedTimer>(NodeImpl.class, field).set(node, timer);
    return timer;
  }

  /** One look that finds the leader alive, the next, and one election without a winner. */
  @Test
  void twoTimeoutsAreEnoughForASecondElection() {
    int random = ElectionTimer.randomMillis(TIMEOUT);
    assertThat(worstFailover(random)).as("JRaft as it is").isGreaterThan(2 * TIMEOUT);
    options.setElectionTimeoutMs(TIMEOUT);
    new ElectionTimer(node, options).look(true);
    assertThat(worstFailover(random)).isLessThan(2 * TIMEOUT);
  }

  private int worstFailover(int random) {
    return TIMEOUT + looks.getTimeoutMs() + random + elections.getTimeoutMs() + random;
  }

  @Test
  void whoHasHadNoLeaderForLongTriesLessOftenUntilThereIsOne() {
    options.setElectionTimeoutMs(TIMEOUT);
    ElectionTimer pace = new ElectionTimer(node, options);
    Await.until(
        InProcessCluster.PATIENCE,
        () -> "still in a hurry",
        () -> {
          pace.look(false);
          return looks.getTimeoutMs() == TIMEOUT && elections.getTimeoutMs() == TIMEOUT;
        });
    pace.look(true);
    assertThat(looks.getTimeoutMs()).isLessThan(TIMEOUT);
    assertThat(elections.getTimeoutMs()).isLessThan(TIMEOUT);
  }
}
