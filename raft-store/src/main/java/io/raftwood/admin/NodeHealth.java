package io.raftwood.admin;

import java.time.Duration;

/**
 * What is known of one node.
 *
 * @param node its name
 * @param ageMillis how old the knowledge is; 0 for the node that answers
 * @param figures what it last said
 */
public record NodeHealth(String node, long ageMillis, NodeStats figures) {
  /**
   * How old a report may be that is taken for how things are. Nodes report every 500 ms, and go on
   * without an answer after two seconds: one lost message does not make a node look gone.
   */
  public static final Duration CURRENT = Duration.ofSeconds(3);

  /** Whether the node reports: else it is down, as far as can be seen from here. */
  public boolean up() {
    return ageMillis <= CURRENT.toMillis();
  }
}
