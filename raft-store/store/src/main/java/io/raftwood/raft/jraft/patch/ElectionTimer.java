package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.option.NodeOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.util.RepeatedTimer;

/**
 * JRaft 1.4.1 looks whether the leader lives only once in an election timeout, and waits as long
 * again after an election that nobody won: a failover can take three times the timeout. Here a
 * voter looks more often; what counts as silence is the same.
 */
final class ElectionTimer {
  private static final PrivateField<RepeatedTimer> LOOKS =
      new PrivateField<>(NodeImpl.class, "electionTimer");
  private static final PrivateField<RepeatedTimer> ELECTIONS =
      new PrivateField<>(NodeImpl.class, "voteTimer");

  /** Between the attempts of a voter that only waits for the other founders to start. */
  private static final int HURRIED_MILLIS = 20;

  private final NodeImpl node;
  private final RaftOptions raft;
  private final int timeoutMillis;
  private final long patienceNanos;
  private long ledNanos = System.nanoTime();
  private boolean slow;
  private boolean hurried;

  /** For {@code node}, which has started with {@code options}. */
  ElectionTimer(NodeImpl node, NodeOptions options) {
    this.node = node;
    raft = options.getRaftOptions();
    timeoutMillis = options.getElectionTimeoutMs();
    patienceNanos = 2_000_000L * timeoutMillis;
    hurried = FirstElection.standsAtOnce(node, options);
    set();
  }

  /** What JRaft adds at random to each wait, so that two voters rarely stand at once. */
  static int randomMillis(int electionTimeoutMillis) {
    return electionTimeoutMillis / 5;
  }

  /** How long a candidate waits for votes before it tries again. */
  static int electionMillis(int electionTimeoutMillis) {
    return electionTimeoutMillis / 5 * 2;
  }

  /**
   * Goes on at JRaft's pace when there has been no leader for long: votes may need more time, or
   * there is no majority, and each attempt connects to peers that are down. Called now and then.
   */
  void look(boolean led) {
    long now = System.nanoTime();
    if (led) {
      ledNanos = now;
    }
    boolean nowSlow = now - ledNanos > patienceNanos;
    if (nowSlow != slow || hurried && led) {
      hurried = false;
      slow = nowSlow;
      set();
    }
  }

  private void set() {
    int lookMillis = slow ? timeoutMillis : timeoutMillis / 20;
    raft.setMaxElectionDelayMs(hurried ? HURRIED_MILLIS : randomMillis(timeoutMillis));
    LOOKS.of(node).reset(hurried ? HURRIED_MILLIS : lookMillis);
    ELECTIONS.of(node).reset(slow ? timeoutMillis : electionMillis(timeoutMillis));
  }
}
