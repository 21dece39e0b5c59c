package io.raftwood.membership.join;

import java.util.Map;

/** The last log indexes on a node's disk, read before its replicas start. */
@FunctionalInterface
public interface LogPositions {
  /**
   * The last log index on disk of every group that has a log or a snapshot here; the snapshot's
   * index where the log is empty behind it.
   */
  Map<String, Long> lastLogIndexes();
}
