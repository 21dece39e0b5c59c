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

  /** Whether every replica replied and all hashes are equal. */
  public boolean equal() {
    return replicas.stream().allMatch(replica -> replica.hash().isPresent())
        && replicas.stream().map(ReplicaHash::hash).distinct().count() == 1;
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
  public record ReplicaHash(String node, Optional<String> hash, long rows, String detail) {}
}
