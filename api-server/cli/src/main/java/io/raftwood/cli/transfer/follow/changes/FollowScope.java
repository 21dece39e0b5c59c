package io.raftwood.cli.transfer.follow.changes;

import io.raftwood.redis.GlobPattern;
import java.util.Map;

/**
 * What is followed.
 *
 * @param databases the cluster's database for each of the source's
 * @param crossGroupWrites whether a transaction may be divided among groups
 */
public record FollowScope(
    Map<Integer, Integer> databases, GlobPattern pattern, boolean crossGroupWrites) {
  /** Either one database is followed, or all. */
  boolean hasAllDatabases() {
    return databases.size() > 1;
  }
}
