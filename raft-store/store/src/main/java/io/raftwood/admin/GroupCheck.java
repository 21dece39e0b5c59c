package io.raftwood.admin;

import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The state hashes of one group at one log index.
 *
 * @param group the group's name
 * @param index the barrier's log index
 * @param replicas one for each replica
 */
public record GroupCheck(String group, long index, List<ReplicaHash> replicas) {
  public GroupCheck {
    replicas = List.copyOf(replicas);
  }

  /** Whether no hash is missing, and all are equal. */
  public boolean equal() {
    return replicas.stream().noneMatch(ReplicaHash::isMissing)
        && replicas.stream().flatMap(replica -> replica.hash().stream()).distinct().count() == 1;
  }

  /**
   * Whether the replica on {@code node} is equal to a majority of {@code voters}; empty if it has
   * no hash, or no majority has one in common.
   */
  public Optional<Boolean> agreesWithMajority(String node, Collection<String> voters) {
    List<String> hashes = voters.stream().flatMap(voter -> hashOf(voter).stream()).toList();
    return hashes.stream()
        .filter(hash -> 2 * Collections.frequency(hashes, hash) > voters.size())
        .findAny()
        .flatMap(majority -> hashOf(node).map(majority::equals));
  }

  private Optional<String> hashOf(String node) {
    return replicas.stream()
        .filter(replica -> replica.node().equals(node))
        .findAny()
        .flatMap(ReplicaHash::hash);
  }

  /**
   * One replica's reply.
   *
   * @param node the node's name
   * @param hash hexadecimal, absent when there is none
   * @param rows number of rows hashed
   * @param detail why there is no hash: {@code unreachable}, {@code retry: ...}
   */
  public record ReplicaHash(String node, Optional<String> hash, long rows, String detail) {
    private static final String OF_STANDBY = "standby, ";

    /** This reply as that of a standby, whose silence fails no check. */
    public ReplicaHash ofStandby() {
      return hash.isPresent() ? this : new ReplicaHash(node, hash, rows, OF_STANDBY + detail);
    }

    /** Whether the check is incomplete without this replica's hash. */
    public boolean isMissing() {
      return hash.isEmpty() && !detail.startsWith(OF_STANDBY);
    }
  }
}
