package io.raftwood.admin;

import io.raftwood.slot.RoutingKey;
import java.util.List;

/**
 * The replication lag of the nodes, which hustdb calls synchronisation. Based on their reports,
 * which arrive twice a second. Thread-safe; served from memory without blocking.
 */
public interface SyncStatus {
  /**
   * The HTTP addresses of the nodes that vote in the group of {@code key} and have not been heard
   * of lately, or are further behind than configured; in preference order, empty when all is well.
   */
  List<String> lagging(RoutingKey key);

  /** The backlog counts of each node; empty while the cluster map is not known. */
  List<Count> counts();

  /**
   * A node's backlog, and how much of it was delivered, since this process began to track it.
   *
   * @param http the node's HTTP address
   * @param owed log entries of data groups that were committed while the node lagged behind
   * @param delivered how many of these it has applied since
   */
  record Count(String http, long owed, long delivered) {}
}
