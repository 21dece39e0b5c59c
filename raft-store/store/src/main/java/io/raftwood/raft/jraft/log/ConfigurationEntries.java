package io.raftwood.raft.jraft.log;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.entity.RaftOutter.SnapshotMeta;
import java.util.List;

/** Converts JRaft's snapshot metadata to configuration entries. */
public final class ConfigurationEntries {
  private ConfigurationEntries() {}

  /** The configuration at the index of a snapshot. */
  public static ConfigurationEntry ofSnapshot(SnapshotMeta meta) {
    return new ConfigurationEntry(
        new LogId(meta.getLastIncludedIndex(), meta.getLastIncludedTerm()),
        configuration(meta.getPeersList(), meta.getLearnersList()),
        configuration(meta.getOldPeersList(), meta.getOldLearnersList()));
  }

  private static Configuration configuration(List<String> voters, List<String> learners) {
    return new Configuration(parsed(voters), parsed(learners));
  }

  private static List<PeerId> parsed(List<String> peers) {
    return peers.stream().map(PeerId::parsePeer).toList();
  }
}
