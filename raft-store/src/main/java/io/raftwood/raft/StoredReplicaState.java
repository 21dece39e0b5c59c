package io.raftwood.raft;

import java.util.List;

/**
 * What the disk of a stopped node holds of a replica: how far its log goes, or its state if that
 * goes further.
 *
 * @param group the group's name
 * @param lastTerm the term of the last entry
 * @param lastIndex the log index of the last entry, or of the snapshot where the log is empty
 *     behind it
 * @param voters who votes in the last configuration in the log
 * @param formerVoters who also has to agree while that configuration is a joint one; else empty
 */
public record StoredReplicaState(
    String group, long lastTerm, long lastIndex, List<PeerId> voters, List<PeerId> formerVoters) {
  public StoredReplicaState {
    voters = List.copyOf(voters);
    formerVoters = List.copyOf(formerVoters);
  }

  /** The same with a state that has come to {@code index}, an entry of {@code term}. */
  public StoredReplicaState reaching(long term, long index) {
    boolean further = term > lastTerm || term == lastTerm && index > lastIndex;
    return further ? new StoredReplicaState(group, term, index, voters, formerVoters) : this;
  }

  /** Whether those of {@code present} could elect a leader of this log's last configuration. */
  public boolean electable(List<PeerId> present) {
    return majority(voters, present) && (formerVoters.isEmpty() || majority(formerVoters, present));
  }

  private static boolean majority(List<PeerId> of, List<PeerId> present) {
    return 2 * of.stream().filter(present::contains).count() > of.size();
  }
}
