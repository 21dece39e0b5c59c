package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.core.State;
import com.alipay.sofa.jraft.util.RepeatedTimer;
import io.raftwood.raft.TestFault;

/**
 * JRaft 1.4.1 starts no election timer for a learner that was restarted, nor when it becomes a
 * voter: it never stands for election.
 */
final class PromotedLearner {
  private static final PrivateField<RepeatedTimer> TIMER =
      new PrivateField<>(NodeImpl.class, "electionTimer");

  private PromotedLearner() {}

  /** Starts the timer of {@code voter} if it does not run; a leader or candidate needs none. */
  static void wake(NodeImpl voter) {
    if (voter.getNodeState() == State.STATE_FOLLOWER
        && !TestFault.PROMOTED_LEARNER_PASSIVE.active()) {
      TIMER.of(voter).start();
    }
  }
}
