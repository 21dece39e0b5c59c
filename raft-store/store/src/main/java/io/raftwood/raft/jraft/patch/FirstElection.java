package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.core.NodeImpl;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.option.NodeOptions;
import java.util.List;

/**
 * JRaft 1.4.1 lets a new group wait an election timeout for a leader that it never had, and can
 * prefer a voter only by priorities, which slow every failover. Here the first voter of a new group
 * stands at once, and the other founders wait one election timeout longer, once. So the first voter
 * usually leads from the beginning, and the first clients meet no hand-over to it.
 */
final class FirstElection {
  private static final PrivateField<Long> TERM = new PrivateField<>(NodeImpl.class, "currTerm");
  private static final PrivateField<Long> SILENT_SINCE =
      new PrivateField<>(NodeImpl.class, "lastLeaderTimestamp");

  private FirstElection() {}

  /** For {@code node}, which has just started with {@code options}; under its write lock. */
  static void leaveToFirstVoter(NodeImpl node, NodeOptions options) {
    List<PeerId> founders = options.getInitialConf().getPeers();
    if (TERM.of(node) == 0 && founders.indexOf(node.getServerId()) > 0) {
      SILENT_SINCE.set(node, SILENT_SINCE.of(node) + options.getElectionTimeoutMs());
    } else if (standsAtOnce(node, options)) {
      SILENT_SINCE.set(node, SILENT_SINCE.of(node) - options.getElectionTimeoutMs());
    }
  }

  /**
   * Whether {@code node} is the first founder of its group and has never acknowledged a leader: it
   * would have stored that leader's term first, so no lease rests on it. A node that has lost its
   * disk comes back as another peer, which is no founder.
   */
  static boolean standsAtOnce(NodeImpl node, NodeOptions options) {
    return TERM.of(node) == 0
        && options.getInitialConf().getPeers().indexOf(node.getServerId()) == 0;
  }
}
