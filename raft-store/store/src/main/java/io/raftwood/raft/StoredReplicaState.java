package io.raftwood.raft;

import java.util.List;

/**
 * A stopped replica's progress on disk: the end of its log, or its applied state if that is newer.
 *
 * @param group the group's name
 * @param lastTerm the term of the last entry
 * @param lastIndex the log index of the last entry, or of the snapshot where the log is empty
 *     behind it
 * @param voters the voters of the last configuration in the log
 * @param formerVoters the old voters if that configuration is joint; else empty
 */
public record StoredReplicaState(
    String group, long lastTerm, long lastIndex, List<PeerId> voters, List<PeerId> formerVoters) {
  public StoredReplicaState {
    voters = List.copyOf(voters);
    formerVoters = List.copyOf(formerVoters);
  }

  /** This state, advanced to {@code term} and {@code index} if those are newer. */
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
