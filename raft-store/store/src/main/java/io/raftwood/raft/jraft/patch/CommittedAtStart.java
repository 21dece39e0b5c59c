package io.raftwood.raft.jraft.patch;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.core.BallotBox;
import com.alipay.sofa.jraft.core.NodeImpl;

/**
 * JRaft 1.4.1 takes the whole log of a replica that starts for committed if there is one new voter,
 * even if that is another replica, which then applies nothing until more is written, or if the old
 * voters count as well.
 */
final class CommittedAtStart {
  private static final PrivateField<ConfigurationEntry> CONFIGURATION =
      new PrivateField<>(NodeImpl.class, "conf");
  private static final PrivateField<BallotBox> COMMITTED =
      new PrivateField<>(NodeImpl.class, "ballotBox");
  private static final PrivateField<Long> INDEX =
      new PrivateField<>(BallotBox.class, "lastCommittedIndex");

  private CommittedAtStart() {}

  /** Has {@code node}, whose lock the caller holds, hear from its leader what is committed. */
  static void correct(NodeImpl node) {
    ConfigurationEntry configuration = CONFIGURATION.of(node);
    boolean alone =
        configuration.isStable() && configuration.getConf().contains(node.getServerId());
    if (configuration.getConf().size() == 1 && !alone) {
      INDEX.set(COMMITTED.of(node), node.getLastAppliedLogIndex());
    }
  }
}
