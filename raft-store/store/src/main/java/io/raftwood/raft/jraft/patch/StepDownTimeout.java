package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.option.NodeOptions;
import io.raftwood.raft.TestFault;

/**
 * JRaft 1.4.1 has a leader resign that has not heard of a majority for nine tenths of an election
 * timeout, which a busy machine may take to reply while it writes a large value. Here it has two
 * timeouts. Nothing depends on it: reads ask a majority, and a new leader needs no resignation.
 */
public class StepDownTimeout extends NodeOptions {
  private static final int TIMEOUTS = 2;

  /** Long enough for the fault suite to detect the reads that such a leader should not serve. */
  private static final int TIMEOUTS_OF_CONTROL = 12;

  @Override
  public int getLeaderLeaseTimeoutMs() {
    int timeouts = TestFault.READS_BY_NEW_VOTERS.active() ? TIMEOUTS_OF_CONTROL : TIMEOUTS;
    return timeouts * getElectionTimeoutMs();
  }
}
