package io.raftwood.admin;

import java.time.Duration;

/**
 * The last known status of one node.
 *
 * @param node its name
 * @param ageMillis how old the knowledge is; 0 for the node that responds
 * @param figures what it last said
 */
public record NodeHealth(String node, long ageMillis, NodeStats figures) {
  /**
   * The maximum age of a report that counts as current. Nodes report every 500 ms with a timeout of
   * two seconds, so one lost message does not make a node look down.
   */
  public static final Duration CURRENT = Duration.ofSeconds(3);

  /** Whether the node reports: else it is down, as far as can be seen from here. */
  public boolean up() {
    return ageMillis <= CURRENT.toMillis();
  }
}
