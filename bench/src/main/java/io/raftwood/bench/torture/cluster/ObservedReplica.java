package io.raftwood.bench.torture.cluster;

/**
 * A node's report of a replica.
 *
 * @param role in capitals, as the node reports it
 */
public record ObservedReplica(
    String node, String group, String role, long term, long appliedIndex) {
  public boolean leads() {
    return role.equals("LEADER");
  }
}
